package io.sluice.datanode;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.feature.Feature;
import io.sluice.common.metrics.MetricsEndpoint;
import io.sluice.common.net.InternalServer;
import io.sluice.common.net.NodeTls;
import io.sluice.common.node.ClusterCertificates;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.node.NodeFault;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.node.SeenConfigNodes;
import io.sluice.common.rpc.ConfigNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.ThreadPool;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.CertificateWatch;
import io.sluice.datanode.access.CatalogUsers;
import io.sluice.datanode.access.SendingUsers;
import io.sluice.datanode.access.Users;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.CatalogFreshness;
import io.sluice.datanode.catalog.Expiry;
import io.sluice.datanode.catalog.SureExpiry;
import io.sluice.datanode.continuous.StartedRuns;
import io.sluice.datanode.internal.client.ClusterTasks;
import io.sluice.datanode.internal.client.ReceivingCluster;
import io.sluice.datanode.internal.client.ScrubbedCluster;
import io.sluice.datanode.internal.client.ThriftPeers;
import io.sluice.datanode.internal.server.InternalService;
import io.sluice.datanode.membership.ClockWatch;
import io.sluice.datanode.membership.ClusterMembership;
import io.sluice.datanode.membership.IdentityWatch;
import io.sluice.datanode.membership.LeaderConfigNode;
import io.sluice.datanode.pipe.PipeService;
import io.sluice.datanode.pipe.TsFileTools;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.routing.CatalogRegions;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.routing.LoggedBytes;
import io.sluice.datanode.routing.ParallelCalls;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.datanode.rpc.ClientServer;
import io.sluice.datanode.rpc.ProtocolSwitch;
import io.sluice.datanode.rpc.call.ClientCalls;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.running.RunningQueries;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.verify.PipeVerifier;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.repair.CorruptFileReplacement;
import io.sluice.storage.repair.Repairs;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DataNode's composition root: makes every long-lived object, in the order in which they need
 * each other, and closes them in reverse. Start and close once.
 */
public final class DataNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DataNode.class);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  private DataNode() {}

  /**
   * Starts a DataNode; returns when it serves clients.
   *
   * @param others certificates for connections to other nodes; closed with this node
   */
  static DataNode start(
      Settings settings,
      ClusterCertificates others,
      Reconfiguration reconfiguration,
      NodeFault fault)
      throws IOException, StatusException, InterruptedException {
    DataNode node = new DataNode();
    boolean started = false;
    try {
      node.open(settings, others, reconfiguration, fault);
      started = true;
      return node;
    } finally {
      if (!started) {
        node.close();
      }
    }
  }

  private void open(
      Settings settings,
      ClusterCertificates others,
      Reconfiguration reconfiguration,
      NodeFault fault)
      throws IOException, StatusException, InterruptedException {
    NodeTls tls = closing(others).tls();
    NodeOptions options = new NodeOptions(settings);
    options.requireFreePorts();
    ConnectionLimits connections = options.connections();
    if (connections.reducedFor() > 0) {
      LOG.warn(
          "this process may have {} files open: at most {} clients and {} senders are taken, fewer"
              + " than configured; see Open files in docs/operations.md",
          connections.reducedFor(),
          connections.clients(),
          connections.senders());
    }
    // Invalid settings must be refused before this node registers with the cluster.
    NodeCertificates certificates = certificates(settings, reconfiguration);
    NodeOptions.senderRules(settings, certificates.identity());
    MonotonicClock clock = MonotonicClock.SYSTEM;
    MetricsEndpoint metrics =
        closing(
            new MetricsEndpoint(
                settings.get(Parameters.DN_INTERNAL_ADDRESS),
                settings.get(Parameters.DN_METRICS_PORT)));
    others.countDownIn(metrics.registry());
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("timer"));
    opened.push(timer::shutdownNow);
    ExecutorService background = ThreadPool.started(DaemonThreads.named("catalog"), 1);
    opened.push(background::shutdownNow);

    LeaderConfigNode configNode =
        closing(
            new LeaderConfigNode(
                options.configNodes(),
                new SeenConfigNodes(settings.folder(Parameters.DN_SYSTEM_DIR)),
                LeaderConfigNode.Options.DEFAULT,
                tls,
                clock));
    long processId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    ClusterMembership membership = new ClusterMembership(options.membership(processId), configNode);
    ClusterMembership.Joined joined = membership.join();
    IdentityWatch identity =
        closing(
            new IdentityWatch(
                membership::confirm, IdentityWatch.Options.DEFAULT, clock, fault::end));
    CatalogCache catalog =
        new CatalogCache(
            joined.catalog(),
            configNode,
            background,
            nodes ->
                configNode.configNodes(
                    nodes.stream().map(ConfigNodeLocation::getInternal).toList()),
            clock);
    ExecutorService refresher = ThreadPool.started(DaemonThreads.named("catalog-refresh"), 1);
    opened.push(refresher::shutdownNow);
    CatalogFreshness freshness = new CatalogFreshness(catalog::probe, refresher, clock);

    ThriftPeers peers =
        closing(new ThriftPeers(joined.nodeId(), catalog, ThriftPeers.Options.DEFAULT, tls, clock));
    SealedFileReader files = closing(new SealedFileReader(options.caches()));
    FileTools tools =
        new FileTools(
            new TsFileSealer(SealOptions.DEFAULT),
            new TsFileMerger(SealOptions.DEFAULT),
            files::forget);
    RegionHost host = closing(RegionHost.open(options.regions(joined, tls), tools, peers));
    host.limitFeaturesTo(catalog.features()::current);
    host.findSharedBy(region -> catalog.index().sharedLog(region));
    closing(new SealAtStop(host, SealAtStop.WAIT_MAX));
    expectRegions(joined, host);
    RegionReader reader = new MergingRegionReader(files, ReadOptions.DEFAULT);
    CorruptFileReplacement corruptFileReplacement =
        new CorruptFileReplacement(reader, new ChunkCutter(SealOptions.DEFAULT), tools.merger());
    DiskSpace disk = options.diskSpace(clock);
    disk.keepRoomFor(new UnsealedRows(host));
    RegionRoutes.Local here =
        new RegionRoutes.Local(
            joined.nodeId(),
            host,
            reader,
            new LoggedBytes(),
            disk,
            closing(new Repairs(corruptFileReplacement, clock)));
    RegionRoutes routes =
        closing(new RegionRoutes(here, catalog, RegionRoutes.Options.DEFAULT, tls, clock));

    ClockWatch watch = closing(options.clockWatch(clock)).lookingBy(timer);
    Expiry expiry = new Expiry(catalog::index, watch.time());
    ParallelCalls parts = closing(new ParallelCalls());
    CatalogRegions cluster =
        new CatalogRegions(catalog, freshness, configNode, routes::to, expiry, parts);
    Users users = new Users(new CatalogUsers(catalog), clock);
    SendingUsers senders =
        new SendingUsers(users, catalog, settings.get(Parameters.SYNC_REQUIRE_CREDENTIALS));
    PipeService pipes =
        closing(
            new PipeService(
                options.pipes(joined, certificates),
                host,
                cluster,
                configNode,
                new TsFileTools(
                    new ChunkCutter(SealOptions.DEFAULT),
                    here.reader(),
                    new TsFileSealer(SealOptions.DEFAULT)),
                senders,
                expiry,
                clock));
    host.mergeAsAllowedBy(pipes.floors());
    pipes.backlog().limit(NodeOptions.backlog(settings));
    pipes.backlog().dropOnlyIf(() -> cluster.features().supports(Feature.DROP_OLDEST));
    pipes.backlog().dropFor(disk::missingBytes);
    disk.limit(pipes.backlog());
    files.reportDamageTo(host::suspect);
    host.scrub(NodeOptions.scrub(settings));
    host.expireBy(new SureExpiry(expiry, catalog::confirmedMsAgo));
    reconfiguration.onReload(new PipeReload(pipes, senders, certificates));
    reconfiguration.onReload(
        (fresh, dryRun) -> {
          if (!dryRun) {
            host.scrub(NodeOptions.scrub(fresh));
          }
        });

    BackgroundTasks tasks = closing(new BackgroundTasks(joined.nodeId(), WallClock.SYSTEM));
    StatementExecutor statements =
        new StatementExecutor(
            new StatementExecutor.Ports(
                cluster,
                configNode,
                new ReceivingCluster(
                        joined.nodeId(), catalog, host, routes, pipes.receiver()::refuses)
                    ::pipes,
                new NamedReload(
                    NodeConfiguration.of(reconfiguration),
                    joined.nodeId(),
                    options.membership(processId).internal()),
                new PipeVerifier(pipes.receivers(), pipes.rowsFiles(), expiry, clock),
                new ScrubbedCluster(joined.nodeId(), catalog, host, routes, clock)::scrub,
                tasks,
                new ClusterTasks(joined.nodeId(), catalog, routes, tasks),
                new RunningQueries(joined.nodeId(), WallClock.SYSTEM)),
            StatementExecutor.Options.of(settings),
            WallClock.SYSTEM);
    QueryMemory memory = new QueryMemory(options.queries());
    InternalService service =
        closing(
            new InternalService(
                new InternalService.Identity(
                    joined.clusterId().toString(), joined.nodeId(), processId),
                new InternalService.Ports(
                    catalog,
                    here,
                    () -> {
                      identity.heard();
                      freshness.heartbeatReceived();
                    },
                    peers,
                    pipes.control(),
                    tasks,
                    closing(new StartedRuns(statements, memory, clock)),
                    NodeConfiguration.of(reconfiguration),
                    pipes.receiver()::refuses),
                InternalService.Options.DEFAULT,
                timer,
                clock));
    serveNodes(service, settings, tls);
    identity.start();
    ClientServer clients =
        closing(
            new ClientServer(
                options.clients(),
                new ClientCalls(statements, users, memory),
                new ProtocolSwitch.Sync(
                    Opening.MAGIC, channel -> pipes.receiver().install(channel.pipeline())),
                certificates::port,
                clock));
    certificates.lookingBy(timer);
    new NodeMeters(host, pipes, metrics.registry(), clock)
        .withCaches(files)
        .withScrub()
        .withPorts(clients)
        .withCertificate(
            new CertificateWatch(certificates::identity, WallClock.SYSTEM).lookingBy(timer))
        .withClock(watch.time())
        .refreshedFor(metrics);
    LOG.info(
        "DataNode {} serves clients on port {}",
        joined.nodeId(),
        settings.get(Parameters.DN_RPC_PORT));
  }

  private static NodeCertificates certificates(Settings settings, Reconfiguration reconfiguration)
      throws IOException {
    try {
      NodeCertificates read = NodeCertificates.open(settings);
      reconfiguration.onReload(read);
      return read;
    } catch (SettingsException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void serveNodes(InternalService service, Settings settings, NodeTls tls)
      throws IOException {
    closing(
            new InternalServer(
                "datanode-internal",
                settings.get(Parameters.DN_INTERNAL_ADDRESS),
                settings.get(Parameters.DN_INTERNAL_PORT),
                tls,
                new DataNodeService.Processor<>(service)))
        .start();
  }

  /**
   * Tells the host which regions the cluster expects here, so that one whose folder has disappeared
   * counts as failed. Regions in shared logs are created at their first use.
   */
  private static void expectRegions(ClusterMembership.Joined joined, RegionHost host) {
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

  private <T extends AutoCloseable> T closing(T part) {
    opened.push(part);
    return part;
  }

  /** Stops serving clients, then seals and closes the regions. */
  @Override
  public void close() {
    while (!opened.isEmpty()) {
      AutoCloseable part = opened.pop();
      try {
        part.close();
      } catch (Exception e) {
        LOG.error("could not close {} cleanly; what was acknowledged is in the log", part, e);
      }
    }
  }
}
