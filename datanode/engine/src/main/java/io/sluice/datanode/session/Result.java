package io.sluice.datanode.session;

/** The result of a successful statement: a {@link Cursor} if it returns rows. */
public sealed interface Result permits Result.Done, Cursor {
  /** Returns a remark for the user, which is usually empty. */
  String note();

  /**
   * The result of a statement that returns no rows.
   *
   * @param note a message for the client; usually empty
   */
  record Done(String note) implements Result {}
}
