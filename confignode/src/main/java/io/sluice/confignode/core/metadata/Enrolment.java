package io.sluice.confignode.core.metadata;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.HeartbeatInterval;
import java.util.UUID;

/**
 * A box that has joined. It ends when the user of the same name is dropped.
 *
 * @param key SHA-256 of the box's public key, in hexadecimal
 * @param tokenHash of the token with which the box may repeat its join
 */
public record Enrolment(String name, UUID clusterId, String key, SecretBytes tokenHash) {
  /** Returns this enrolment such that the box cannot reset its password by repeating its join. */
  public Enrolment withoutToken() {
    return new Enrolment(
        name, clusterId, key, SecretBytes.of(new byte[tokenHash.toArray().length]));
  }

  /** Returns the row that stands for the box until its pipe connects. */
  public Sender asSender(long nowMs) {
    return new Sender(
        new Sender.Profile(
            clusterId,
            name,
            BoxName.PIPE,
            0,
            0,
            BoxName.prefix(name),
            HeartbeatInterval.DEFAULT.seconds()),
        new Sender.Peer("", name, BoxName.subject(name), ""),
        Pipe.Status.RUNNING,
        Sender.State.BEHIND,
        "the edge has joined, but its pipe has not connected yet",
        new Sender.Activity(nowMs, nowMs, 0, null),
        false);
  }
}
