package io.sluice.sync.sender.port;

/**
 * The data of a region that the receiver does not have yet.
 *
 * @param files sealed
 * @param bytes on disk here; what is sent may be less
 * @param oldestAtMs epoch milliseconds at which the oldest of the files was written; 0 when there
 *     is none
 * @param unsealedRows in no file yet, and not at the receiver
 */
public record Backlog(long files, long bytes, long oldestAtMs, long unsealedRows) {
  public static final Backlog NONE = new Backlog(0, 0, 0, 0);
}
