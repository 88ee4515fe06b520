package io.sluice.tools.storm.model;

import java.util.Locale;

/** One end of the pipe. */
public enum Side {
  EDGE,
  CLOUD;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
