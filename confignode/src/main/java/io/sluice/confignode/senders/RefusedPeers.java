package io.sluice.confignode.senders;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.confignode.core.metadata.Sender;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The peers that were refused recently before they had authenticated. Their number is limited and
 * they are not stored. Such a refusal can explain why a known sender is absent, but it never
 * changes the row of a sender that is connected. Not thread-safe.
 */
final class RefusedPeers {
  static final int PEERS_MAX = 100;

  /** A refused sender tries again at least every ten minutes. */
  static final long KEPT_MS = 1_200_000;

  private static final SenderPipe UNKNOWN_PIPE = new SenderPipe("", "", "", 0, 0, "", 0);

  private final Map<List<?>, Attempt> attempts = new LastUsed<>(PEERS_MAX);

  private record Attempt(RefusedPeer refused, ClockReading at) {
    Optional<SenderPipe> claim(String pipe) {
      return Optional.ofNullable(refused.getClaimed())
          .filter(claim -> pipe.isEmpty() || claim.getName().equals(pipe));
    }
  }

  /**
   * Records a refusal in the rows that it explains, or else lists the peer separately.
   *
   * @param atAddress the rows whose senders last connected from the peer's address
   */
  void add(RefusedPeer refused, ClockReading at, List<TrackedSender> atAddress) {
    if (atAddress.stream()
        .anyMatch(row -> matches(refused, row) && row.connectedAfter(at.monotonicMs()))) {
      // The acceptance that has ended this refusal was applied first.
      return;
    }
    boolean explained = false;
    for (TrackedSender row : atAddress) {
      boolean wasRefused = row.state() == Sender.State.REFUSED;
      if (matches(refused, row) && (wasRefused || (row.disconnected() && isDistinctive(refused)))) {
        explained = true;
        if (row.disconnected()) {
          row.refused(refused.getCause(), at.monotonicMs());
        }
      }
    }
    List<?> key = List.of(refused.getPeer(), Optional.ofNullable(refused.getClaimed()));
    if (explained) {
      attempts.remove(key);
    } else {
      attempts.put(key, new Attempt(refused, at));
    }
  }

  /** An address and a user name alone are not enough, because many senders can share them. */
  private static boolean isDistinctive(RefusedPeer refused) {
    return refused.isSetClaimed()
        || refused.isByAddress()
        || !refused.getPeer().getCertificate().isEmpty();
  }

  private static boolean matches(RefusedPeer refused, TrackedSender row) {
    SenderPeer peer = refused.getPeer();
    if (!peer.getAddress().equals(row.peer().address())) {
      return false;
    }
    if (refused.isSetClaimed()) {
      return refused.getClaimed().getName().equals(row.profile().pipe())
          && refused.getClaimed().getClusterId().equals(row.profile().clusterId().toString());
    }
    return refused.isByAddress()
        || (peer.getCertificate().equals(row.peer().certificate())
            && (peer.getUser().isEmpty() || peer.getUser().equals(row.peer().user())));
  }

  /** Forgets the refusals of a sender that has just been accepted. */
  void accepted(TrackedSender row) {
    attempts.values().removeIf(attempt -> matches(attempt.refused(), row));
  }

  /**
   * Returns the cluster IDs that peers have claimed under a name; {@code pipe} is empty for all
   * pipes.
   */
  Stream<UUID> clustersNamed(String name, String pipe) {
    return attempts.values().stream()
        .flatMap(attempt -> attempt.claim(pipe).stream())
        .filter(claim -> claim.getClusterName().equals(name))
        .map(claim -> UUID.fromString(claim.getClusterId()));
  }

  /** Forgets the peers that have claimed a cluster ID, and returns whether there were any. */
  boolean forget(String clusterId, String pipe) {
    return attempts
        .values()
        .removeIf(
            attempt ->
                attempt
                    .claim(pipe)
                    .filter(claim -> claim.getClusterId().equalsIgnoreCase(clusterId))
                    .isPresent());
  }

  void advance(long nowMs) {
    attempts.values().removeIf(attempt -> nowMs - attempt.at().monotonicMs() > KEPT_MS);
  }

  List<SenderInfo> list() {
    return attempts.values().stream().map(RefusedPeers::info).toList();
  }

  private static SenderInfo info(Attempt attempt) {
    RefusedPeer refused = attempt.refused();
    return new SenderInfo(
        refused.isSetClaimed() ? refused.getClaimed() : UNKNOWN_PIPE,
        refused.getPeer(),
        SenderState.REFUSED,
        refused.getCause(),
        attempt.at().epochMs());
  }
}
