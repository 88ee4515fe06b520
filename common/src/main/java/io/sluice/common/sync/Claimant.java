package io.sluice.common.sync;

/**
 * A sender that feeds a source, or asks to. Copies of one cluster claim the same source, and differ
 * only in these properties.
 *
 * @param reach the index up to which the sender's log is known to exist
 * @param address of the sender, without the port
 */
public record Claimant(PipeId pipe, EpochHistory epochs, long reach, String address) {
  /** Returns the sender that wrote a checkpoint. */
  public static Claimant of(SourceCheckpoint checkpoint) {
    return new Claimant(
        new PipeId(checkpoint.pipeNumber(), checkpoint.pipe().createdAtMs()),
        checkpoint.epochs(),
        checkpoint.position(),
        checkpoint.pipe().senderAddress());
  }

  /** Whether this sender's log contains everything that is known of an earlier sender's log. */
  public boolean continues(Claimant earlier) {
    return reach >= earlier.reach && descendsFrom(earlier);
  }

  /**
   * Whether this sender's epochs agree with an earlier sender's log, however far its own log
   * reaches.
   */
  public boolean descendsFrom(Claimant earlier) {
    return (epochs.equals(earlier.epochs) || earlier.epochs.goesOnIn(epochs))
        && epochs.agreesUpTo(earlier.epochs, earlier.reach) >= earlier.reach;
  }

  /**
   * Whether this sender, rather than {@code rival}, is the one that was seen as {@code earlier}.
   */
  public boolean isSuccessorOf(Claimant earlier, Claimant rival) {
    if (!continues(earlier)) {
      return false;
    }
    if (!rival.descendsFrom(earlier)) {
      return true;
    }
    boolean sameAddress = address.equals(earlier.address);
    if (sameAddress != rival.address.equals(earlier.address)) {
      return sameAddress;
    }
    return pipe.equals(earlier.pipe) && !rival.pipe.equals(earlier.pipe);
  }
}
