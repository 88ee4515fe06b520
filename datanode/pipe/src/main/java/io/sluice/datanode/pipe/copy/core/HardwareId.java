package io.sluice.datanode.pipe.copy.core;

/** A number that the manufacturer has given to a part of a machine. */
public record HardwareId(Part part, String value) {
  /** The names are stored. */
  public enum Part {
    BOARD,
    NETWORK,
    DISK
  }
}
