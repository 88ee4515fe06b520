package io.sluice.tools.storm.model;

/**
 * What a client of the cloud has made of a point, and whether a resend may change that.
 *
 * @param version NONE for a deletion
 * @param disturbed whether a fault has occurred since the pipe last caught up
 */
record CloudEdit(WriteVersion version, Standing standing, boolean disturbed) {

  enum Standing {
    /**
     * The edit has replaced the edge's present value, which returns only if the cloud cannot
     * recognize it as a repeat.
     */
    PROTECTED,
    /**
     * The pipe is sending a newer value. After a fault, one that equals the edited value counts as
     * a repeat.
     */
    CHALLENGED,
    /** It is unknown whether the edge's value has arrived, so either may win. */
    UNDECIDABLE
  }

  CloudEdit with(Standing next) {
    return new CloudEdit(version, next, disturbed);
  }

  CloudEdit disturbed(boolean now) {
    return new CloudEdit(version, standing, now);
  }

  /** Returns whether the edit can outlast the edge's present value. */
  boolean mayWin() {
    return standing != Standing.CHALLENGED || disturbed;
  }

  /**
   * Returns the edit after the pipe has caught up, or null if the edge has replaced it for certain.
   */
  CloudEdit settled() {
    if (standing != Standing.CHALLENGED) {
      return disturbed(false);
    }
    return disturbed ? with(Standing.UNDECIDABLE) : null;
  }
}
