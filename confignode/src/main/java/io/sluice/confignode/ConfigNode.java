package io.sluice.confignode;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.config.HostPort;
import io.sluice.common.credential.Verifier;
import io.sluice.common.net.FreePorts;
import io.sluice.common.net.InternalServer;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.node.NodeFault;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.NodeFolder.NodeIdentity;
import io.sluice.confignode.core.command.NodeCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.statement.MilestoneListener;
import io.sluice.confignode.raft.Decider;
import io.sluice.confignode.raft.Descent;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.RaftOptions;
import io.sluice.confignode.service.ConfigNodeHandler;
import io.sluice.confignode.service.Variables;
import io.sluice.confignode.thrift.ImageConverter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.thrift.TProcessor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ConfigNode's composition root. Start once, close once, both on one thread. */
public final class ConfigNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigNode.class);
  private static final int POLL_MS = 20;

  /** For which a restarted member waits to hear of a leader before it is said to be started. */
  private static final long LEADER_MS_MAX = 10_000;

  private final ConfigNodeOptions options;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final MeterRegistry registry;
  private final MilestoneListener milestones;
  private final List<AutoCloseable> opened = new ArrayList<>();
  private NodeIdentity identity;
  private InternalServer server;
  private MetadataGroup group;
  private volatile TProcessor processor;
  private final long processId = new SecureRandom().nextLong();
  private ConfigNodeHandler handler;
  private List<HostPort> dataNodeSeeds = List.of();
  private volatile NodeFault refused = line -> close();
  private volatile boolean rejected;
  private NodeConfiguration configuration = NodeConfiguration.NONE;
  private volatile boolean closed;

  public ConfigNode(ConfigNodeOptions options, MeterRegistry registry) {
    this(options, registry, reached -> {}, MonotonicClock.SYSTEM, WallClock.SYSTEM);
  }

  /**
   * With clocks of the caller's own.
   *
   * @param registry stays the caller's
   * @param milestones hears how far pipe statements come, while this node leads
   */
  public ConfigNode(
      ConfigNodeOptions options,
      MeterRegistry registry,
      MilestoneListener milestones,
      MonotonicClock clock,
      WallClock wallClock) {
    this.milestones = milestones;
    this.registry = registry;
    this.options = options;
    this.clock = clock;
    this.wallClock = wallClock;
  }

  /** Before {@link #start}: what LOAD CONFIGURATION reads again here. */
  void configuredBy(NodeConfiguration files) {
    configuration = files;
  }

  /** Before {@link #start}: the ConfigNodes that a DataNode in the same home would use. */
  void alsoLookAt(List<HostPort> nodes) {
    dataNodeSeeds = nodes;
  }

  MetadataGroup group() {
    return group;
  }

  /**
   * Returns when this node takes part: as initial member when it leads, as a new member when it was
   * added, after a restart when it knows a leader or has waited long enough for the others.
   *
   * @throws IOException in one readable line; everything is closed again
   */
  public void start() throws IOException, InterruptedException {
    boolean started = false;
    try {
      startAll();
      started = true;
    } finally {
      if (!started) {
        close();
      }
    }
  }

  private void startAll() throws IOException, InterruptedException {
    NodeFolder folder = open(new NodeFolder(options.folder()));
    folder.discardIfTentative();
    Optional<NodeIdentity> known = folder.identity();
    NodeFolder.requireCluster(options.folder(), options.clusterName());
    if (known.isPresent()) {
      folder.requireLog(known.get().clusterId());
    } else {
      folder.requireUnused();
    }
    Optional<Verifier> newRootPassword = folder.passwordReset().read();
    server =
        open(
            new InternalServer(
                "confignode-internal",
                options.host(),
                options.internalPort(),
                options.tls(),
                (in, out) -> processor.process(in, out)));
    int raftPort = raftPort(known);
    List<HostPort> seeds =
        known.isEmpty() && foundsCluster()
            ? Founding.existing(otherConfigNodes(), options.tls())
            : options.seeds();
    boolean initialMember = known.isEmpty() && seeds.isEmpty();
    // No cluster can know a port that was chosen just now.
    Optional<Founding> founding =
        initialMember && options.internalPort() != 0
            ? Optional.of(new Founding())
            : Optional.empty();
    founding.ifPresent(listener -> serve(listener.service()));
    identity =
        known.isPresent()
            ? known.get()
            : initialMember
                ? new NodeIdentity(UUID.randomUUID(), options.clusterName(), 0, raftPort)
                : join(seeds, raftPort);
    if (identity.raftPort() != raftPort) {
      identity =
          new NodeIdentity(
              identity.clusterId(), identity.clusterName(), identity.nodeId(), raftPort);
    }
    if (founding.isPresent()) {
      folder.markTentative(identity.clusterId());
    }
    if (!Optional.of(identity).equals(known)) {
      folder.write(identity);
    }
    Leading leading = startGroup(folder, raftPort);
    if (founding.isPresent()) {
      awaitMembership(leading);
      completeFounding(founding.get(), folder);
    }
    serve(handler);
    Runnable watch = () -> watch(known.isPresent());
    Lane addresses = Lane.serial("confignode-addresses");
    if (known.isPresent()) {
      // A leader that does not know yet where this member is now cannot reach it.
      addresses.execute(watch);
      awaitLeader();
    } else {
      awaitMembership(initialMember ? leading : null);
      addresses.execute(watch);
    }
    folder.markLog(identity.clusterId());
    if (newRootPassword.isPresent()) {
      open(new PasswordReset(
              folder.passwordReset(), newRootPassword.get(), internal(), options.tls()))
          .start(leaderNodeId().isPresent() ? LEADER_MS_MAX : 0);
    }
    LOG.info(
        "ConfigNode {} of cluster {} ({}) is up on {}:{}",
        identity.nodeId(),
        identity.clusterName(),
        identity.clusterId(),
        options.host(),
        server.port());
  }

  private void serve(ConfigNodeService.Iface service) {
    boolean first = processor == null;
    processor = new ConfigNodeService.Processor<>(service);
    if (first) {
      server.start();
    }
  }

  private List<HostPort> otherConfigNodes() {
    return Stream.of(options.seeds(), dataNodeSeeds)
        .flatMap(List::stream)
        .filter(node -> !node.equals(internal()))
        .distinct()
        .toList();
  }

  private void completeFounding(Founding founding, NodeFolder folder)
      throws IOException, InterruptedException {
    if (founding.isExpectedByOthers(server)) {
      close();
      folder.discardIfTentative();
      throw new IOException(
          ("%s has no metadata, but the nodes of a running cluster expect a ConfigNode at %s, so no second cluster is created."
                  + " Mount or restore the directory. If it is lost, run REMOVE CONFIGNODE, and name another ConfigNode in cn_target_config_node_list."
                  + " To create a new cluster, stop the old nodes first, and give all new ones the same secret. See docs/operate/recovery.md.")
              .formatted(options.folder(), internal()));
    }
    folder.confirm(identity.clusterId());
    founding.complete(handler);
  }

  private boolean foundsCluster() {
    return options.seeds().isEmpty()
        || options.seeds().get(0).equals(new HostPort(options.host(), server.port()));
  }

  /** The port of the options, else the one kept, else a free one; checked to be free. */
  private int raftPort(Optional<NodeIdentity> known) throws IOException {
    int wanted =
        options.raftPort() != 0
            ? options.raftPort()
            : known.isPresent() ? known.get().raftPort() : FreePorts.reserve();
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(InetAddress.getByName(options.host()), wanted));
      return wanted;
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on " + options.host() + ":" + wanted + ": " + e.getMessage(), e);
    }
  }

  private NodeIdentity join(List<HostPort> seeds, int raftPort)
      throws IOException, InterruptedException {
    ConfigNodeMember self = member(NodeCommand.NO_ID, raftPort);
    try (Joining joining = new Joining(options.tls(), clock)) {
      Joining.Joined joined =
          joining.register(
              seeds,
              options.clusterName(),
              ImageConverter.location(self),
              null,
              processId,
              options.tuning().joinTimeoutMs());
      configuration.inherit(joined.settings());
      return new NodeIdentity(joined.clusterId(), options.clusterName(), joined.nodeId(), raftPort);
    } catch (StatusException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private ConfigNodeMember member(int id, int raftPort) {
    return new ConfigNodeMember(
        id, new HostPort(options.host(), server.port()), new HostPort(options.host(), raftPort));
  }

  private Leading startGroup(NodeFolder folder, int raftPort) throws IOException {
    ConfigNodeOptions.Tuning tuning = options.tuning();
    Leading leading =
        open(
            new Leading(
                options,
                configuration,
                registry,
                milestones,
                clock,
                wallClock,
                member(identity.nodeId(), raftPort)));
    group =
        new MetadataGroup(
            new RaftOptions(
                folder.raftFolder(),
                options.host(),
                raftPort,
                tuning.electionTimeoutMsMin(),
                tuning.electionTimeoutMsMax(),
                tuning.snapshotEntries(),
                tuning.logSegmentBytes(),
                options.tls()),
            identity.clusterId(),
            identity.nodeId(),
            identity.nodeId() == 0,
            leading);
    open(group);
    Decider decider = open(new Decider(group, wallClock, tuning.statementTimeoutMs()));
    leading.attach(identity.clusterId(), group, decider);
    handler =
        new ConfigNodeHandler(
            new ConfigNodeHandler.Self(member(identity.nodeId(), raftPort), processId),
            group,
            leading::duties,
            new Variables(options.dataReplicationFactor(), options.diskSpaceWarningThreshold()),
            configuration,
            new Descent(options.folder()));
    ConfigNodeMeters.register(registry, group, leading);
    decider.start();
    group.start();
    return leading;
  }

  private void awaitLeader() throws InterruptedException {
    if (!Backoff.within(clock, LEADER_MS_MAX, POLL_MS)
        .await(() -> closed || rejected || group.members().leaderNodeId().isPresent())) {
      LOG.warn("no majority of the ConfigNodes is up: waiting for them");
    }
  }

  /**
   * @param initial member whose cluster this node founds; null otherwise
   */
  private void awaitMembership(Leading initialMember) throws IOException, InterruptedException {
    BooleanSupplier takesPart =
        initialMember != null
            ? () -> initialMember.duties().isPresent()
            : () ->
                group.image().nodes().configNodes().containsKey(identity.nodeId())
                    && group.members().votes();
    if (!Backoff.within(clock, options.tuning().joinTimeoutMs(), POLL_MS).await(takesPart)) {
      throw new IOException(
          "ConfigNode "
              + identity.nodeId()
              + " was registered but did not become a member in "
              + options.tuning().joinTimeoutMs()
              + " ms: start it again once the others are up");
    }
  }

  /** Keeps this node's place in the cluster; see {@link NodeAddresses}. */
  private void watch(boolean restarted) {
    NodeAddresses nodeAddresses =
        new NodeAddresses(
            options,
            member(identity.nodeId(), identity.raftPort()),
            identity.clusterId(),
            processId,
            group,
            clock);
    try {
      nodeAddresses.keep(restarted, () -> closed);
    } catch (RegistrationRefusedException e) {
      LOG.error("this ConfigNode is not part of the cluster: {}", e.getMessage());
      rejected = true;
      refused.refused(e.getMessage(), e.removed);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Told once, with a line for the operator, when the cluster does not take this node (any more):
   * it was removed, or another process is this node. By default the node is closed. Set before
   * {@link #start()}.
   */
  public void whenRefused(NodeFault end) {
    refused = end;
  }

  /** Where the Thrift service listens. */
  public HostPort internal() {
    return new HostPort(options.host(), server.port());
  }

  public int nodeId() {
    return identity.nodeId();
  }

  public UUID clusterId() {
    return identity.clusterId();
  }

  /** What this member has replayed so far. */
  public ClusterImage image() {
    return group.image();
  }

  /** Node id of the leader as last heard of. */
  public OptionalInt leaderNodeId() {
    return group.members().leaderNodeId();
  }

  private <T extends AutoCloseable> T open(T part) {
    opened.add(part);
    return part;
  }

  /** In reverse order of opening. */
  @Override
  public void close() {
    closed = true;
    for (int i = opened.size() - 1; i >= 0; i--) {
      try {
        opened.get(i).close();
      } catch (Exception e) {
        LOG.warn("closing {} failed", opened.get(i).getClass().getSimpleName(), e);
      }
    }
    opened.clear();
  }
}
