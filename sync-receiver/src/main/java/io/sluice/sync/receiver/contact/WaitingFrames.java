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
final class WaitingFrames<F extends Frame> {
  /** Stands for whichever DataNode of a sender asks first. */
  static final int ANY_NODE = -1;

  private static final int SENDERS_MAX = 20_000;

  private final Map<List<?>, Waiting<F>> bySender = new LastUsed<>(SENDERS_MAX);

  private record Waiting<F>(F frame, long expiresAtMs) {}

  /** The frame expires if the sender misses its heartbeats, because it can become outdated. */
  synchronized void put(SenderContact contact, int node, F frame, long nowMs) {
    var interval = new HeartbeatInterval(contact.getPipe().getHeartbeatIntervalSeconds());
    bySender.put(key(contact, node), new Waiting<>(frame, nowMs + interval.timeoutMs()));
  }

  synchronized Optional<F> take(SenderContact contact, int node, long nowMs) {
    return Optional.ofNullable(bySender.remove(key(contact, node)))
        .filter(waiting -> nowMs <= waiting.expiresAtMs())
        .map(Waiting::frame);
  }

  private static List<?> key(SenderContact contact, int node) {
    return List.of(contact.getPipe(), contact.getPeer().getUser(), node);
  }
}
