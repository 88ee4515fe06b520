package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.RegionCompleteness;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Stores a sender's report of how far it is complete, as far as this cluster can confirm it (ADR
 * 127). Used on the session's lane.
 */
record CompletenessHandler(SessionHost host, SenderIdentity identity, UUID cluster, long pipe) {
  /** Stores the report of every database, and then throws the last failure. */
  void store(Completeness report) throws TargetUnavailableException {
    TargetUnavailableException failure = null;
    for (List<RegionCompleteness> regions :
        report.regions().stream()
            .collect(Collectors.groupingBy(one -> List.of(one.database(), one.slots())))
            .values()) {
      try {
        store(report, regions);
      } catch (TargetUnavailableException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void store(Completeness report, List<RegionCompleteness> regions)
      throws TargetUnavailableException {
    String sent = regions.get(0).database();
    Optional<String> database =
        identity.lacking(sent, SenderUsers.Act.WRITE) == null
            ? host.cluster().existingDatabase(sent)
            : Optional.empty();
    List<TargetRegion> targets =
        database.isEmpty() ? List.of() : host.cluster().targets(database.get());
    List<RegionCompleteness> confirmed = new ArrayList<>();
    for (RegionCompleteness region : regions) {
      if (!targets.isEmpty() && confirms(targets.get(0), region)) {
        confirmed.add(region);
      }
    }
    if (!confirmed.isEmpty()) {
      host.cluster()
          .storeHorizon(
              database.orElseThrow(),
              cluster,
              new Completeness(report.clockMs(), report.selection(), confirmed));
    }
  }

  /** After a restore or a deleted database, an idle sender believes that more has arrived. */
  private boolean confirms(TargetRegion home, RegionCompleteness region)
      throws TargetUnavailableException {
    TargetRegion.Memory stored = home.recall(new Source(cluster, region.region()));
    SourceCheckpoint checkpoint = stored.checkpoint();
    return identity.owner().owns(stored.history())
        && (checkpoint == null
            ? region.checkpoint() == 0
            : checkpoint.pipeNumber() == pipe && checkpoint.position() >= region.checkpoint());
  }
}
