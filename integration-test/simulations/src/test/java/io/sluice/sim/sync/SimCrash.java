package io.sluice.sim.sync;

/**
 * Thrown to abort what a machine was doing when it died. The product catches exceptions and errors
 * and goes on, which a dead machine must not; so this is neither, and methods throw it undeclared.
 */
final class SimCrash extends Throwable {
  private static final long serialVersionUID = 1L;

  private SimCrash() {
    super("the machine died", null, false, false);
  }

  /** Does not return. */
  static void now() {
    SimCrash.<RuntimeException>sneak(new SimCrash());
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void sneak(Throwable thrown) throws T {
    throw (T) thrown;
  }
}
