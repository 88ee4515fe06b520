package io.sluice.datanode.replication;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.group.SharedRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regions in shared logs that cannot be opened here, but at another node. Only a whole log can be
 * copied, so that this node's replica of it is reported as failed: the ConfigNodes have it made
 * anew, once the others have let it go. While no other node has the regions either, their
 * neighbours go on here without them.
 */
final class LostRegions {
  private static final Logger LOG = LoggerFactory.getLogger(LostRegions.class);
  private static final long CHECK_MS = 5_000;

  /** The next leader may have lost them too, and the lead come back here. */
  private static final long LEAD_AGAIN_MS = 600_000;

  private final HostedReplicas replicas;
  private final PeerReplicas peers;
  private final LeadTransfer transfer;
  private final BiConsumer<UUID, String> report;

  /** When this node may hand over the lead of a log again. */
  private final Map<UUID, Long> leadsUntilMs = new HashMap<>();

  private long checkAtMs = Long.MIN_VALUE;

  /** Has another member lead. Blocks. */
  @FunctionalInterface
  interface LeadTransfer {
    void to(UUID log, int node) throws StatusException;
  }

  /**
   * @param report takes a log whose replica here is to be made anew, and why
   */
  LostRegions(
      HostedReplicas replicas,
      PeerReplicas peers,
      LeadTransfer transfer,
      BiConsumer<UUID, String> report) {
    this.replicas = replicas;
    this.peers = peers;
    this.transfer = transfer;
    this.report = report;
  }

  /**
   * Now and then, on one thread.
   *
   * @param executor one at a time
   */
  void tick(long nowMs, Executor executor) {
    if (nowMs < checkAtMs) {
      return;
    }
    checkAtMs = nowMs + CHECK_MS;
    for (ReplicatedLog log : replicas.running()) {
      if (!lost(log).isEmpty() && !log.others().isEmpty()) {
        executor.execute(() -> check(log, nowMs));
      }
    }
  }

  private static Set<UUID> lost(ReplicatedLog log) {
    return log.sharing().map(SharedRegions::unopened).orElse(Set.of());
  }

  private void check(ReplicatedLog log, long nowMs) {
    Set<UUID> lost = lost(log);
    if (lost.isEmpty() || replicas.running(log.id()) != log) {
      return;
    }
    OptionalInt leader = log.leads() ? handOver(log, nowMs) : log.leader();
    if (leader.isEmpty()) {
      return;
    }
    try {
      Optional<UUID> there =
          peers.sharing(log.id(), leader.getAsInt()).stream()
              .map(PeerReplicas.SharedRegion::id)
              .filter(lost::contains)
              .findFirst();
      there.ifPresent(
          id ->
              report.accept(
                  log.id(), "region " + id + ": " + log.sharing().orElseThrow().failed().get(id)));
    } catch (IOException e) {
      LOG.info("{}: who else has regions {} is asked again later: {}", log, lost, e.toString());
    }
  }

  /** The first other member that takes the lead; empty when none does, or none is to for now. */
  private OptionalInt handOver(ReplicatedLog log, long nowMs) {
    if (nowMs < leadsUntilMs.getOrDefault(log.id(), Long.MIN_VALUE)) {
      return OptionalInt.empty();
    }
    for (int node : log.others()) {
      try {
        transfer.to(log.id(), node);
        leadsUntilMs.put(log.id(), nowMs + LEAD_AGAIN_MS);
        return OptionalInt.of(node);
      } catch (StatusException e) {
        LOG.info("{}: DataNode {} does not lead it: {}", log, node, e.getMessage());
      }
    }
    return OptionalInt.empty();
  }
}
