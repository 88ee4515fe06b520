package io.sluice.common;

/** Chooses between the short and the full run of a simulation. See {@code docs/testing.md}. */
public final class SimulationSize {
  private SimulationSize() {}

  /** Returns the system property if it is set, and otherwise the value for this kind of run. */
  public static int of(String property, int shortRun, int fullRun) {
    return Integer.getInteger(property, Boolean.getBoolean("sluice.full") ? fullRun : shortRun);
  }
}
