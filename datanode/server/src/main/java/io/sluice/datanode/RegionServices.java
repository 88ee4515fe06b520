package io.sluice.datanode;

import io.micrometer.core.instrument.Gauge;
import io.sluice.common.config.Parameters;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.thread.RateLimiter;
import io.sluice.common.time.NanoClock;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.Expiry;
import io.sluice.datanode.catalog.NodeAnnouncement;
import io.sluice.datanode.catalog.RevertedTtls;
import io.sluice.datanode.internal.client.ThriftPeers;
import io.sluice.datanode.membership.ClockWatch;
import io.sluice.datanode.membership.ClusterMembership;
import io.sluice.datanode.quota.SpaceQuotas;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.routing.CatalogRegions;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.routing.LoggedBytes;
import io.sluice.datanode.routing.ParallelCalls;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.repair.CorruptFileReplacement;
import io.sluice.storage.repair.Repairs;
import io.sluice.storage.rollup.Rollups;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileDialect;
import io.sluice.storage.tsfile.write.TsFileSealer;
import io.sluice.storage.upkeep.RollupUpkeep;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The third stage of a DataNode's start: opens the replicas on this node, and routes requests to
 * the leader of any region in the cluster.
 */
final class RegionServices {
  final ThriftPeers peers;
  final NodeAnnouncement announcement;
  final SealedFileReader files;
  final RegionHost host;
  final DiskSpace disk;
  final RegionRoutes.Local local;
  final RegionRoutes routes;
  final ClockWatch clockWatch;
  final Expiry expiry;
  final RevertedTtls revertedTtls;

  /** All regions of the cluster. */
  final CatalogRegions all;

  /** Blocks until the regions that have a single replica have replayed their logs. */
  RegionServices(NodeEnvironment node, ClusterServices cluster, Resources resources)
      throws IOException {
    CatalogCache catalog = cluster.catalog;
    peers =
        resources.add(
            new ThriftPeers(
                cluster.nodeId(), catalog, ThriftPeers.Options.DEFAULT, node.tls, node.clock));
    announcement = peers.announcement(node.settings.folder(Parameters.DN_SYSTEM_DIR));
    announcement.announce();
    files = resources.add(new SealedFileReader(node.options.caches()));
    Supplier<TsFileDialect> dialect = () -> TsFileDialect.storedBy(catalog.features().current());
    FileTools tools =
        new FileTools(
            new TsFileSealer(SealOptions.DEFAULT, dialect),
            new TsFileMerger(SealOptions.DEFAULT, dialect),
            files::forget,
            new ScheduledBackupFiles(NodeConfiguration.of(node.reconfiguration)));
    host =
        resources.add(
            RegionHost.open(
                node.options.regions(cluster.joined, node.tls),
                tools,
                peers,
                catalog.features()::current));
    host.schemaMemory().setLimit(node.settings.get(Parameters.DN_SCHEMA_BYTES_MAX));
    node.reconfiguration.onReload(
        (fresh, dryRun) -> {
          if (!dryRun) {
            host.schemaMemory().setLimit(fresh.get(Parameters.DN_SCHEMA_BYTES_MAX));
          }
        });
    var copyRate =
        new RateLimiter(
            () -> node.reconfiguration.running().get(Parameters.MIGRATION_BYTES_PER_SECOND),
            NanoClock.SYSTEM);
    peers.limitImagesTo(copyRate);
    host.balanceDisks(
        node.settings.get(Parameters.DISK_FREE_MIN),
        () -> node.reconfiguration.running().get(Parameters.BALANCER_ENABLED),
        copyRate);
    host.findSharedBy(region -> catalog.index().sharedLog(region));
    resources.add(new SealAtStop(host, SealAtStop.WAIT_MAX));
    expectRegions(cluster.joined, host);
    resources.add(
        new RestoreCleanup(node.settings.folder(Parameters.DN_SYSTEM_DIR), host, catalog::index));

    var rollups = new Rollups(node.settings.precision());
    RegionReader reader = new MergingRegionReader(files, rollups, ReadOptions.DEFAULT);
    CorruptFileReplacement replacement =
        new CorruptFileReplacement(
            new ChunkCutter(SealOptions.DEFAULT), tools.merger(), node.settings.precision());
    disk = node.options.diskSpace(node.clock);
    disk.keepRoomFor(new UnsealedRows(host));
    host.handOverWhile(disk::full);
    maintain(rollups, node, resources);
    new DiskMeters(disk, node.settings.folders(Parameters.DN_DATA_DIR))
        .bindTo(node.metrics.registry());
    local =
        new RegionRoutes.Local(
            cluster.nodeId(),
            host,
            reader,
            new LoggedBytes(),
            disk,
            resources.add(new Repairs(replacement, node.clock)));
    routes =
        resources.add(
            new RegionRoutes(local, catalog, RegionRoutes.Options.DEFAULT, node.tls, node.clock));

    clockWatch =
        resources
            .add(node.options.clockWatch(node.clock, cluster.joined.clockAheadMs()))
            .lookingBy(node.checks);
    expiry = new Expiry(catalog::index, clockWatch.time());
    revertedTtls =
        new RevertedTtls(node.settings.folder(Parameters.DN_SYSTEM_DIR), catalog::catalog);
    resources.add(revertedTtls::update);
    all =
        new CatalogRegions(
            catalog,
            cluster.freshness,
            peers.catalogs(),
            announcement,
            cluster.configNode,
            routes::to,
            expiry,
            resources.add(new ParallelCalls()));
    SpaceQuotas quotas = resources.add(new SpaceQuotas(all));
    host.limitSpaceTo(quotas);
    quotas.start();
  }

  private void maintain(Rollups rollups, NodeEnvironment node, Resources resources) {
    RollupUpkeep upkeep =
        resources.add(
            new RollupUpkeep(
                rollups,
                host::all,
                () -> !disk.isShort() && host.fullDisks().isEmpty(),
                node.clock));
    Gauge.builder("sluice.rollup.bytes", rollups::lengthBytes).register(node.metrics.registry());
    Gauge.builder("sluice.rollup.waiting.bytes", upkeep::waitingBytes)
        .register(node.metrics.registry());
    upkeep.start();
  }

  /**
   * Tells the host which regions the cluster expects here, so that one whose folder has disappeared
   * counts as failed. Regions in shared logs are created at their first use, so only their logs are
   * expected.
   */
  private static void expectRegions(ClusterMembership.Joined joined, RegionHost host) {
    joined.sharedLogs().forEach(host::expect);
    for (RegionInfo region : joined.catalog().getRegions()) {
      boolean madeHere =
          !region.isSetLog()
              && region.getReplicas().contains(joined.nodeId())
              && region.isSetUnmade()
              && !region.getUnmade().contains(joined.nodeId());
      if (madeHere) {
        host.expect(UUID.fromString(region.getUuid()));
      }
    }
  }
}
