package io.sluice.datanode.replication;

import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.group.SharedRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regions in shared logs that cannot be opened here, but at the leader. Only a whole log can be
 * copied, so this node's replica of it is reported as failed, and the ConfigNodes replace it. While
 * no other node has the regions either, their neighbours continue here without them.
 */
record LostRegions(
    HostedReplicas replicas, ReplicaLifecycle lifecycle, PeerReplicas peers, DataDisks disks) {
  private static final Logger LOG = LoggerFactory.getLogger(LostRegions.class);

  /** Blocks while it asks the leaders. */
  void check() {
    for (ReplicatedLog log : replicas.running()) {
      Set<UUID> lost = log.sharing().map(SharedRegions::lost).orElse(Set.of());
      OptionalInt leader = log.leader();
      try {
        if (!lost.isEmpty() && leader.isPresent() && log.others().contains(leader.getAsInt())) {
          check(log, lost, leader.getAsInt());
        }
      } catch (IOException e) {
        LOG.debug("{}: cannot ask the leader for regions {} now", log, lost, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void check(ReplicatedLog log, Set<UUID> lost, int leader)
      throws IOException, InterruptedException {

    Optional<UUID> there =
        peers.sharing(log.id(), leader).regions().stream()
            .map(PeerReplicas.SharedRegion::id)
            .filter(lost::contains)
            .findFirst();
    String reason = there.map(log.sharing().orElseThrow().failed()::get).orElse(null);
    if (reason != null) {
      // A new replica would not open on a full or failing disk either.
      if (!disks.hasReplacement(disks.of(log.id()))) {
        disks.of(log.id()).probe();
      }

      lifecycle.reportFailed(log.id(), "region " + there.get() + ": " + reason);
    }
  }
}
