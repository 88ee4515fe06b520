package io.sluice.confignode;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.controller.NodeHealth;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.service.ReplicaConverter;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;

/** What a ConfigNode shows of itself and, while it leads, of the cluster. */
final class ConfigNodeMeters {
  private ConfigNodeMeters() {}

  static void register(MeterRegistry registry, MetadataGroup group, Leading leading) {
    Gauge.builder("sluice.metadata.leads", () -> leading.duties().isPresent() ? 1 : 0)
        .description("1 while this ConfigNode leads")
        .register(registry);
    Gauge.builder("sluice.metadata.revision", () -> group.image().revision())
        .description("log entries that took effect, as replayed here")
        .register(registry);
    Gauge.builder("sluice.cluster.feature.level", () -> group.image().featureLevel())
        .description("the cluster feature level")
        .register(registry);
    Gauge.builder(
            "sluice.cluster.backup.age.seconds", () -> backupAgeSeconds(group.image().backups()))
        .description("since the last complete scheduled backup began")
        .register(registry);
    Map.<String, ToLongFunction<BackupUsage>>of(
            "requests", BackupUsage::requests,
            "uploaded.bytes", BackupUsage::uploadedBytes,
            "downloaded.bytes", BackupUsage::downloadedBytes,
            "checked.bytes", BackupUsage::checkedBytes)
        .forEach(
            (name, figure) ->
                Gauge.builder(
                        "sluice.cluster.backup.month." + name,
                        () -> figure.applyAsLong(monthUsage(group.image().backups())))
                    .description("of the backups in the calendar month, as of the last one")
                    .register(registry));
    Gauge.builder("sluice.pipe.busy", () -> leading.duties().map(LeaderTasks::pipesBusy).orElse(0))
        .description("pipes with a statement under way or waiting; 0 on those that do not lead")
        .register(registry);
    for (NodeStatus status : NodeStatus.values()) {
      Gauge.builder("sluice.cluster.datanodes", () -> dataNodes(group, leading, status))
          .description("DataNodes by status, as the leader sees them; 0 on others")
          .tag("status", status.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    Gauge.builder(
            "sluice.cluster.regions.without.leader",
            () -> asLeader(group, leading, ReplicaConverter::withoutLeader))
        .description("regions that no replica leads, as the leader sees them; 0 on others")
        .register(registry);
    Gauge.builder(
            "sluice.cluster.replicas.down", () -> asLeader(group, leading, ReplicaConverter::down))
        .description("replicas that take no part, as the leader sees them; 0 on others")
        .register(registry);
    Gauge.builder("sluice.cluster.region.changes", () -> group.image().databases().changes().size())
        .description("regions whose replicas are being changed")
        .register(registry);
    for (Pipe.Status status : Pipe.Status.values()) {
      Gauge.builder("sluice.cluster.pipes", () -> pipes(group, status))
          .description("pipes by status")
          .tag("status", status.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  private static long dataNodes(MetadataGroup group, Leading leading, NodeStatus status) {
    return leading
        .duties()
        .map(
            duties ->
                group.image().nodes().dataNodes().keySet().stream()
                    .filter(node -> duties.health().status(node) == status)
                    .count())
        .orElse(0L);
  }

  private static long asLeader(
      MetadataGroup group, Leading leading, ToLongBiFunction<ClusterImage, NodeHealth> count) {
    return leading
        .duties()
        .map(duties -> count.applyAsLong(group.image(), duties.health()))
        .orElse(0L);
  }

  private static long pipes(MetadataGroup group, Pipe.Status status) {
    return group.image().pipes().pipes().values().stream()
        .filter(pipe -> pipe.status() == status)
        .count();
  }

  private static double backupAgeSeconds(BackupsImage backups) {
    return backups.isScheduled()
        ? (WallClock.SYSTEM.nowMs() - backups.unprotectedSinceMs()) / 1e3
        : Double.NaN;
  }

  private static BackupUsage monthUsage(BackupsImage backups) {
    return backups.last().map(last -> last.cost().month()).orElse(BackupUsage.NONE);
  }
}
