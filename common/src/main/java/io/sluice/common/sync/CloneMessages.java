package io.sluice.common.sync;

/** The messages about two senders that have one identity. */
public final class CloneMessages {
  /** Begins each refusal. The manual tells operators to look for it. */
  public static final String PREFIX = "two senders with one cluster id: ";

  /** Ends each refusal. */
  public static final String REMEDY =
      " If one sender is a copy of another, stop the copy and run ./sluice new-identity on it.";

  private CloneMessages() {}
}
