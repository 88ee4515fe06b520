package io.sluice.sync.receiver.contact;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the ConfigNode's answer for a sender whose connection has closed, until its next heartbeat.
 * A busy receiver closes the connection after each heartbeat. Thread-safe.
 */
final class WaitingDirectives {
  private static final int SENDERS_MAX = 20_000;

  private final Map<List<?>, Waiting> bySender = new LastUsed<>(SENDERS_MAX);

  private record Waiting(Frame.Directives frame, long expiresAtMs) {}

  /** The directives expire if the sender misses its heartbeats, because they can be withdrawn. */
  synchronized void put(SenderContact contact, Frame.Directives frame, long nowMs) {
    var interval = new HeartbeatInterval(contact.getPipe().getHeartbeatIntervalSeconds());
    bySender.put(key(contact), new Waiting(frame, nowMs + interval.timeoutMs()));
  }

  synchronized Optional<Frame.Directives> take(SenderContact contact, long nowMs) {
    return Optional.ofNullable(bySender.remove(key(contact)))
        .filter(waiting -> nowMs <= waiting.expiresAtMs())
        .map(Waiting::frame);
  }

  private static List<?> key(SenderContact contact) {
    return List.of(contact.getPipe(), contact.getPeer().getUser());
  }
}
