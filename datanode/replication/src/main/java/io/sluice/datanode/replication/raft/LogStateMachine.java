package io.sluice.datanode.replication.raft;

import io.sluice.common.raft.log.LogFolderSync;
import io.sluice.common.raft.log.VoteAndMembers;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * Connects Ratis to a {@link RaftGroup.Host}. The snapshot is the host's manifest. Ratis neither
 * sends nor installs it: a member that needs it copies it, and is then opened again.
 */
final class LogStateMachine extends BaseStateMachine {
  /**
   * Ratis does not count the vote of a member whose log is empty: it might have forgotten entries.
   * Of two members the other one has every committed entry, and could never be elected then.
   */
  private static final SnapshotInfo BEFORE_THE_FIRST =
      new DurableSnapshot(TermIndex.valueOf(1, RegionImage.NOTHING));

  private final RaftGroup.Host host;
  private final boolean oneOfTwo;
  private final Runnable opensLog;
  private final Runnable largeEntry;
  private LogFolderSync names;
  private VoteAndMembers stored;
  private volatile RaftServer.Division member;

  /** Whether an entry could not be applied, so that no later one may be. */
  private volatile boolean ended;

  private volatile boolean leads;

  /**
   * @param oneOfTwo whether the member was created as one of two
   * @param opensLog run on the thread that opens the log next
   * @param largeEntry run if an entry does not fit into the log's buffer
   */
  LogStateMachine(RaftGroup.Host host, boolean oneOfTwo, Runnable opensLog, Runnable largeEntry) {
    this.host = host;
    this.oneOfTwo = oneOfTwo;
    this.opensLog = opensLog;
    this.largeEntry = largeEntry;
    TermIndex durable = host.durable();
    if (durable.getIndex() != RegionImage.NOTHING) {
      setLastAppliedTermIndex(durable);
    }
  }

  @Override
  public void initialize(RaftServer raftServer, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    member = raftServer.getDivision(groupId);
    stored = new VoteAndMembers(storage.getStorageDir().getRoot().toPath());
    names = new LogFolderSync(storage.getStorageDir().getCurrentDir().toPath());
    getLifeCycle()
        .startAndTransition(
            () -> super.initialize(raftServer, groupId, storage), IOException.class);
    opensLog.run();
  }

  /** Returns the member, once Ratis has locked its directory. */
  Optional<RaftServer.Division> member() {
    return Optional.ofNullable(member);
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
    try {
      stored.keepMembers(term, index, members);
    } catch (IOException e) {
      ended = true;
      host.failed("its members cannot be stored", e);
    }
  }

  /** Before the log is fsynced. */
  @Override
  public CompletableFuture<Void> flush(long index) {
    return names.beforeFlush();
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setStateMachineContext(request.getMessage())
        .build();
  }

  /**
   * Never throws, because Ratis can spin forever if it sees a failure while it is being closed. It
   * counts the remaining entries as applied, but the next start continues from the manifest.
   */
  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto raftEntry = transaction.getLogEntry();
    TermIndex at = TermIndex.valueOf(raftEntry);
    if (!ended) {
      try {
        Message result =
            host.apply(
                at, raftEntry.getStateMachineLogEntry(), transaction.getStateMachineContext());
        updateLastAppliedTermIndex(at.getTerm(), at.getIndex());
        return CompletableFuture.completedFuture(result);
      } catch (IOException | RuntimeException | Error e) {
        ended = true;
        host.failed("log entry " + at.getIndex() + " cannot be applied", e);
      }
    }
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    if (ended) {
      return;
    }
    host.passed(TermIndex.valueOf(term, index));
    super.notifyTermIndexUpdated(term, index);
  }

  /** Not asked for: the log is told what is durable, and purged, by its host. */
  @Override
  public long takeSnapshot() {
    return RegionImage.NOTHING;
  }

  /** Who asks whether this replica leads needs no more than to have been answered. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex first) {
    RaftPeerId leader = RaftPeerId.valueOf(role.getFollowerInfo().getLeaderInfo().getId().getId());
    return host.needsImage(PeerNames.nodeId(leader), first).thenApply(notInstalled -> null);
  }

  /** A leader is asked only for the entry that precedes its log. */
  @Override
  public SnapshotInfo getLatestSnapshot() {
    TermIndex durable = host.beforeLog().filter(known -> leads).orElseGet(host::durable);
    if (durable.getIndex() == RegionImage.NOTHING) {
      return oneOfTwo ? BEFORE_THE_FIRST : null;
    }
    return new DurableSnapshot(durable);
  }

  /** Its files stay where they are: a snapshot is never shipped by Ratis. */
  private record DurableSnapshot(TermIndex at) implements SnapshotInfo {
    @Override
    public TermIndex getTermIndex() {
      return at;
    }

    @Override
    public List<FileInfo> getFiles() {
      return List.of();
    }
  }

  /** Also when Ratis closes the group by a fault of its own. */
  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    host.lost();
  }

  /** Called for each entry that was on its way. */
  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    if (entry != null && entry.getSerializedSize() > LogBuffers.SMALL_ENTRY_BYTES_MAX) {
      largeEntry.run();
      host.failed("a log entry of version 0.1.0 needs a larger buffer", cause);
    } else {
      host.failed("its log cannot be written", cause);
    }
  }

  @Override
  public void notifyLeaderReady() {
    // The entries that were not applied may need staged files, which a new leader deletes.
    if (!ended) {
      host.ready();
    }
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
    leads = self.getPeerId().equals(leader);
    if (!leads) {
      host.lost();
    }
  }
}
