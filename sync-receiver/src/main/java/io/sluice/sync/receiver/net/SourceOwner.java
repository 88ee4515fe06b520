package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.CloneMessages;
import io.sluice.common.sync.SourceHistory;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.port.SenderUsers;

/**
 * Keeps a sender from using the source of another user (ADR 56). A sender without a user is not
 * restricted, because it may change every database that it can reach anyway.
 *
 * @param user of the sender; empty for none
 */
record SourceOwner(SenderUsers users, String user) {
  /** Whether the source is this user's, or nobody's who can still write to it. */
  boolean owns(SourceHistory history) {
    String owner = history.user();
    return user.isEmpty()
        || owner.isEmpty()
        || owner.equals(user)
        || users.verifier(owner).isEmpty()
        || !mayWrite(owner, history);
  }

  /** Also accepts the owner's own node after ALTER PIPESINK has given it another user. */
  boolean accepts(SourceState state, Claimant claimant) {
    return owns(state.history()) || (state.recognizes(claimant) && mayWrite(user, state.history()));
  }

  private boolean mayWrite(String name, SourceHistory history) {
    return users.lacks(name, history.database(), SenderUsers.Act.WRITE).isEmpty();
  }

  /** Returns the text of a refusal. It does not name the owner, whom a stranger must not learn. */
  String refusal() {
    return "user '"
        + user
        + "' is refused: another user sends with this cluster ID. If both are the same sender, drop"
        + " the former user at the receiver, or give the sink that user again."
        + CloneMessages.REMEDY;
  }
}
