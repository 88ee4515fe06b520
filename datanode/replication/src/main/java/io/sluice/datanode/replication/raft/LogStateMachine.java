package io.sluice.datanode.replication.raft;

import io.sluice.common.raft.log.LogFolderSync;
import io.sluice.common.status.StatusCode;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replicated log as Ratis drives it. The snapshot is what is durable of the regions it carries;
 * what a peer needs of it the peer fetches itself. An entry is answered when it is in memory, never
 * later, since writers wait. An entry that this node cannot carry out is thrown: that closes the
 * log's server, and the entry is tried again at the next start.
 */
public final class LogStateMachine extends BaseStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(LogStateMachine.class);

  /**
   * Ratis does not count the vote of a member whose log is empty: it might have forgotten entries.
   * Of two members the other one has every committed entry, and could never be elected then.
   */
  private static final SnapshotInfo BEFORE_THE_FIRST =
      new DurableSnapshot(TermIndex.valueOf(1, RegionImage.NOTHING));

  private final Host host;
  private LogFolderSync names;
  private volatile boolean oneOfTwo;

  /** An entry could not be applied since the log is closing: nothing behind it is either. */
  private volatile boolean ended;

  /** The log behind it. Called on Ratis's threads: only {@link #reopen} may block. */
  public interface Host {
    /** The last entry that nothing needs of the log any more. */
    TermIndex durable();

    /** Has the members that the log was made with. */
    Path folder();

    /**
     * Carries out the entry at the next index.
     *
     * @param proposed what this process proposed it as; null for another's, and after a restart
     * @return what became of it, for the proposer
     * @throws IOException when it could not; nothing has changed
     */
    Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
        throws IOException;

    /** There is no entry of a region at that index. */
    void passed(TermIndex at);

    /** Opens everything as it is on disk, a peer's image that arrived put in place. */
    void reopen() throws IOException;

    /** Whether threads that wait in a region were released, so that the log's server can end. */
    boolean closing();

    /** This replica leads and has applied everything before its term. */
    void ready();

    void lost();

    /** This thread opens the log next. */
    void opensLog() throws IOException;

    /** An entry came that the log's buffer does not hold: the next one is to. */
    void largeEntry();

    /** Nothing can be written to the log any more, and what waits for it waits for ever. */
    void logFailed();

    /**
     * The leader's log begins with {@code first}: fetches its image.
     *
     * @return completes with what arrived whole, null when the log here goes on to there anyway
     */
    CompletableFuture<TermIndex> becomeLike(int leader, TermIndex first);

    /** Raft has seen what {@link #becomeLike} completed with. */
    void answerTaken();
  }

  /**
   * @param host named in log lines by its {@code toString}
   */
  public LogStateMachine(Host host) {
    this.host = host;
    goOn();
  }

  private void goOn() {
    TermIndex durable = host.durable();
    if (durable.getIndex() != RegionImage.NOTHING) {
      setLastAppliedTermIndex(durable);
    }
    ended = false;
  }

  @Override
  public void initialize(RaftServer raftServer, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    names = new LogFolderSync(storage.getStorageDir().getCurrentDir().toPath());
    oneOfTwo = InitialMembers.of(host.folder()).size() == 2;
    getLifeCycle()
        .startAndTransition(
            () -> super.initialize(raftServer, groupId, storage), IOException.class);
    host.opensLog();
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

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto raftEntry = transaction.getLogEntry();
    TermIndex at = TermIndex.valueOf(raftEntry);
    if (ended) {
      return notApplied();
    }
    try {
      Message result =
          host.apply(at, raftEntry.getStateMachineLogEntry(), transaction.getStateMachineContext());
      updateLastAppliedTermIndex(at.getTerm(), at.getIndex());
      return CompletableFuture.completedFuture(result);
    } catch (IOException e) {
      if (host.closing()) {
        return end(at.getIndex(), e);
      }
      stop(at.getIndex());
      throw new UncheckedIOException(e);
    } catch (RuntimeException | Error e) {
      stop(at.getIndex());
      throw e;
    }
  }

  /**
   * Ratis's updater must not see a failure while it is being stopped: it would spin for ever. It
   * counts the entries from here on as applied, but nobody ever hears of it: the next start goes on
   * from the manifest.
   */
  private CompletableFuture<Message> end(long index, IOException why) {
    ended = true;
    host.lost();
    LOG.info(
        "{} is closing; log entry {} is applied when it opens again: {}",
        host,
        index,
        why.toString());
    return notApplied();
  }

  private static CompletableFuture<Message> notApplied() {
    return CompletableFuture.completedFuture(
        new ResultMessage(
            new ApplyResult.Unavailable(StatusCode.REGION_NOT_HERE, "the region is closing")));
  }

  /** Ratis logs what is thrown and closes the log's server; this says which one it was. */
  private void stop(long index) {
    LOG.error("{} stops: log entry {} cannot be applied", host, index);
    host.lost();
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
    return host.becomeLike(PeerNames.nodeId(leader), first);
  }

  @Override
  public void notifySnapshotInstalled(
      InstallSnapshotResult result, long snapshotIndex, RaftPeer peer) {
    host.answerTaken();
  }

  /** Ratis asks for this before {@link #reinitialize}. */
  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() throws IOException {
    getLifeCycle()
        .startAndTransition(
            () -> {
              host.reopen();
              goOn();
            },
            IOException.class);
  }

  @Override
  public SnapshotInfo getLatestSnapshot() {
    TermIndex durable = host.durable();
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

  /** Told again for each entry that was on its way. */
  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    if (entry != null && entry.getSerializedSize() > LogBuffers.SMALL_ENTRY_BYTES_MAX) {
      LOG.info(
          "{}: a log entry of version 0.1.0 is larger than its buffer, which grows: {}",
          host,
          cause.toString());
      host.largeEntry();
    } else {
      LOG.error("{} stops: its log cannot be written; repair its disk", host, cause);
    }
    host.logFailed();
  }

  @Override
  public void notifyLeaderReady() {
    if (ended) {
      return; // staged files that a leader needs no more are needed still by what was not applied
    }
    host.ready();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    if (!member.getPeerId().equals(leader)) {
      host.lost();
    }
  }
}
