package io.sluice.common.config;

/** The mode in which a node gives up peak speed for less memory and CPU time at a low load. */
public final class SmallBox {
  /** Whether the launcher has started this process in that mode. */
  public static final boolean ENABLED = Boolean.getBoolean("sluice.smallBox");

  /** If this file exists in its home, the launcher starts a standalone node in that mode. */
  public static final String MARKER = "run/small-box";

  private SmallBox() {}
}
