package io.sluice.confignode.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.DiskReserve;
import io.sluice.common.raft.GroupClosing;
import io.sluice.common.raft.NamedRpcType;
import io.sluice.common.raft.RaftTransport;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.common.raft.log.LiveLog.Position;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.raft.log.VoteAndMembers;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.format.Proposal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's member of the metadata's Raft group. Thread-safe. */
public final class MetadataGroup implements AutoCloseable {
  /** Told when this member begins or ceases to lead; on Ratis's threads, must return soon. */
  public interface LeadershipListener {
    void leads(long term);

    void ceased();
  }

  private static final Logger LOG = LoggerFactory.getLogger(MetadataGroup.class);

  private final RaftGroupId groupId;
  private final RaftOptions options;
  private final RaftPeer self;
  private final boolean initialMember;
  private final LeadershipListener leadership;
  private final RaftTransport transport;
  private final Lane supervision = Lane.serial("metadata-supervisor");
  private final MetadataMembers members;
  private final MetadataPeers peers;
  private final MovedPeers moved;
  private final MetadataProposals proposals;
  private volatile Member member;
  private volatile long leadingTerm = NOT_LEADING;
  private volatile boolean closed;

  private static final long NOT_LEADING = -1;

  /** The running member; another after a failure. */
  private record Member(RaftServer server, MetadataStateMachine machine, GroupClosing closing) {}

  /**
   * Does not start it.
   *
   * @param groupUuid the cluster's id
   * @param nodeId of this ConfigNode
   * @param initial member whether to begin a new group with this one member, if the folder has
   *     none; else this member waits to be added by the leader
   * @throws IOException when the folder cannot be used or its content is corrupt
   */
  public MetadataGroup(
      RaftOptions options,
      UUID groupUuid,
      int nodeId,
      boolean initialMember,
      LeadershipListener leadership)
      throws IOException {
    this.groupId = RaftGroupId.valueOf(groupUuid);
    this.options = options;
    this.initialMember = initialMember;
    this.leadership = leadership;
    this.self =
        RaftPeer.newBuilder()
            .setId(MetadataMembers.peerId(nodeId))
            .setAddress(options.host() + ":" + options.port())
            .build();
    this.proposals = new MetadataProposals(this::server, groupId, self.getId());
    this.members = new MetadataMembers(this::server, groupId, self.getId(), proposals);
    this.moved = new MovedPeers(groupUuid, this::image, options.tls());
    this.transport = new RaftTransport(this::address, options.tls());

    this.member = newMember();
    this.peers = new MetadataPeers(groupUuid, nodeId, this::image, moved, options.tls());
  }

  /** Whether {@code folder} has a log segment or a snapshot of the group. */
  public static boolean isStoredIn(Path folder, UUID groupUuid) throws IOException {
    Path groupFolder = folder.resolve(groupUuid.toString());
    return !Segment.of(groupFolder).isEmpty()
        || MetadataStateMachine.snapshotEnd(groupFolder).index() >= 0;
  }

  /** Where the facts say that a member is; they are of the disk's state while it starts. */
  private Optional<HostPort> address(RaftPeerId peer) {
    return member == null
        ? Optional.empty()
        : moved.find(MetadataMembers.nodeId(peer)).map(ConfigNodeMember::raft);
  }

  private Member newMember() throws IOException {
    Path groupFolder = options.folder().resolve(groupId.getUuid().toString());
    Position snapshot = MetadataStateMachine.snapshotEnd(groupFolder);
    if (!LogRecovery.recover(groupFolder, snapshot.index())) {
      LogRecovery.dropUpTo(groupFolder, snapshot.index());
    }
    new VoteAndMembers(groupFolder).restore(snapshot.term());
    Events events = new Events();
    MetadataStateMachine machine = new MetadataStateMachine(events);
    events.machine = machine;
    RaftProperties properties = RaftSettings.of(options);
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(self.getId())
            .setGroup(initialMember ? RaftGroup.valueOf(groupId, self) : RaftGroup.valueOf(groupId))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setParameters(NamedRpcType.use(properties, transport))
            .setProperties(properties)
            .setStateMachine(machine)
            .build();
    return new Member(server, machine, new GroupClosing(server, groupId, server));
  }

  /**
   * Returns when this member takes part; it need not know a leader yet.
   *
   * @throws IOException in one readable line when the log cannot be read
   */
  public void start() throws IOException {
    try {
      startMember();
      supervise();
    } catch (IOException | RuntimeException e) {
      Throwable root = e;
      while (root.getCause() != null) {
        root = root.getCause();
      }
      throw new IOException(
          "the metadata's Raft log in "
              + options.folder()
              + " cannot be used ("
              + root.getMessage()
              + "). Restore this node's directories from a backup.",
          e);
    }
  }

  private void startMember() throws IOException {
    member.server().start();
    if (members.others()) {
      RaftSettings.electAmongOthers(member.server().getProperties());
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The task never throws.
  private void supervise() {
    DiskReserve reserve =
        new DiskReserve(options.folder().toAbsolutePath().getParent(), DiskReserve.NODE_BYTES);
    var supervisor =
        new MetadataSupervisor(new Supervised(), reserve, options.electionTimeoutMsMax());
    supervision.repeat(
        0,
        MetadataSupervisor.OBSERVE_EVERY_MS,
        () -> {
          long nowMs = MonotonicClock.SYSTEM.nowMs();
          peers.tick(nowMs);
          supervisor.observe(peers.isCutOff(), nowMs);
        });
  }

  private final class Supervised implements MetadataSupervisor.Log {
    /** Also replaces connections to peers that do not answer. */
    @Override
    public RaftStatus status() {
      Member running = member;
      if (running.machine().hasStopped()) {
        return RaftStatus.CLOSED;
      }
      transport.replaceSilentConnections(running.server(), MonotonicClock.SYSTEM.nowMs());
      return transport.status(running.server(), groupId);
    }

    @Override
    public void stop() throws IOException {
      closeMember();
    }

    @Override
    public void reopen() throws IOException {
      synchronized (MetadataGroup.this) {
        if (!closed) {
          member = newMember();

          startMember();
          LOG.warn("The metadata log was out of service and has been opened again");
        }
      }
    }

    @Override
    public Set<Integer> followers() throws IOException {
      return members.followerSilenceMs().keySet();
    }

    @Override
    public void transferLeadership(int node) throws IOException {
      members.transferLeadership(node);
    }
  }

  private synchronized void closeMember() throws IOException {
    member.closing().run();
  }

  private RaftServer server() {
    return member.server();
  }

  /** Who takes part, and who leads. */
  public MetadataMembers members() {
    return members;
  }

  public MovedPeers moved() {
    return moved;
  }

  public MetadataPeers peers() {
    return peers;
  }

  /** Returns why this member does not count for a working quorum. */
  public Optional<String> unreadiness() {
    if (peers.isCutOff()) {
      return Optional.of("the other ConfigNodes cannot connect to this one");
    } else if (members.leaderNodeId().isEmpty()) {
      return Optional.of("no ConfigNode leads");
    }
    return members.votes()
        ? Optional.empty()
        : Optional.of("the voting ConfigNodes are being changed");
  }

  /** Transfers the leadership before a stop, if the others can continue without this member. */
  public void handOver() {
    try {
      Map<Integer, Long> silenceMs = members.followerSilenceMs();
      List<Integer> heirs =
          silenceMs.keySet().stream()
              .filter(node -> silenceMs.get(node) < options.electionTimeoutMsMin())
              .sorted(Comparator.comparing(silenceMs::get))
              .toList();
      if (2 * heirs.size() > silenceMs.size() + 1) {
        members.transferLeadership(heirs.get(0));
      }
    } catch (IOException e) {
      LOG.info(
          "The other ConfigNodes elect a leader after this one has stopped: {}", e.getMessage());
    }
  }

  /** What this member proposes while it leads. */
  MetadataProposals proposals() {
    return proposals;
  }

  /** For tests of what follows a failure. */
  RaftServer.Division division() throws IOException {
    return member.server().getDivision(groupId);
  }

  /** The image as of the last applied entry. */
  public ClusterImage image() {
    return member.machine().image();
  }

  /**
   * The image with every change that any leader acknowledged before this call. A deposed leader
   * that has not noticed its successor yet has an older {@link #image}.
   *
   * @throws NotLeadingException if no quorum confirms this member's leadership
   */
  public ClusterImage currentImage() throws NotLeadingException, InterruptedException {
    if (!isCurrent()) {
      throw new NotLeadingException();
    }
    return image();
  }

  /**
   * Whether this member has applied every entry that was committed before this call. False unless a
   * quorum confirms its leadership within an election timeout.
   */
  boolean isCurrent() throws InterruptedException {
    try {
      transport
          .readBarrier()
          .await(server().getDivision(groupId))
          .get(options.electionTimeoutMsMax(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException | ExecutionException | IOException e) {
      LOG.debug("Could not confirm leadership with a quorum", e);
      return false;
    }
  }

  /** The term this member leads in, if it leads and is ready to. */
  public OptionalLong leadingTerm() {
    long term = leadingTerm;
    return term == NOT_LEADING ? OptionalLong.empty() : OptionalLong.of(term);
  }

  @Override
  public void close() throws IOException {
    closed = true;
    supervision.shutdown();
    leadingTerm = NOT_LEADING;
    try {
      closeMember();
    } finally {
      peers.close();
      moved.close();
      transport.close();
    }
  }

  /** Runs on Ratis's threads. */
  private final class Events implements MetadataStateMachine.Listener {
    private MetadataStateMachine machine;

    @Override
    public void reached(Proposal proposal, boolean took) {
      proposals.reached(proposal, took);
    }

    @Override
    public void termReached(long term) {
      proposals.termReached(term);
    }

    @Override
    public void leaderReady() {
      try {
        long term = machine.getServer().join().getDivision(groupId).getInfo().getCurrentTerm();
        leadingTerm = term;
        leadership.leads(term);
      } catch (IOException e) {
        LOG.error("this ConfigNode was elected but its metadata group is gone", e);
      }
    }

    @Override
    public void leaderLost() {
      if (leadingTerm != NOT_LEADING) {
        leadingTerm = NOT_LEADING;
        leadership.ceased();
      }
    }

    @Override
    public void stopped() {
      leaderLost();
      proposals.logStopped();
    }
  }
}
