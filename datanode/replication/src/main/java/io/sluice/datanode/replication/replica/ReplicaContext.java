package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.storage.region.replica.FirstEntries;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What all replicas of a node share. */
public record ReplicaContext(
    HostRuntime runtime,
    RegionTicks ticks,
    Proposals.Limits limits,
    SchemaAdmission schema,
    SealPace sealPace,
    Supplier<SpaceLimits> quotas,
    PeerReplicas peers,
    CorruptFileRegister corrupt,
    Compaction.Tools merging,
    Supplier<ClusterFeatures> features,
    FirstEntries firstEntries) {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaContext.class);

  /** Runs a task on an executor of the runtime; not at all once the host closes them. */
  public static void execute(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("The host is closing", e);
    }
  }
}
