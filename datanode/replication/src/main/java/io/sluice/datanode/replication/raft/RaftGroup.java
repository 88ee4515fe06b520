package io.sluice.datanode.replication.raft;

import io.sluice.common.raft.core.RaftStatus;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.image.WritePart;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * This node's member of one Raft group. It is started once and closed once; a log that is opened
 * again gets a new instance. Thread-safe.
 */
public interface RaftGroup extends Closeable {
  /** The longest time after which a member without a leader asks for votes. */
  long ELECTION_TIMEOUT_MS = 2_000;

  /** What a member drives. It is called on Raft's threads, and only {@link #apply} may block. */
  interface Host {
    /** Returns the last entry whose effects are durable without the log. */
    TermIndex durable();

    /** Returns the entry that precedes the first one of the log, if it is known. */
    Optional<TermIndex> beforeLog();

    /**
     * Applies the committed entry at the next index.
     *
     * @param proposed the message as this process submitted it; null if another one did
     * @return the answer to the proposer
     * @throws IOException if it could not; no later entry is applied then
     */
    Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed)
        throws IOException;

    /** Passes an entry that Raft has written for itself. */
    void passed(TermIndex at);

    /** This member leads, and has applied everything before its term. */
    void ready();

    /** This member does not lead. */
    void lost();

    /** The log cannot be written, or an entry cannot be applied. The member must be closed. */
    void failed(String what, Throwable cause);

    /**
     * The leader's log begins with {@code first}, and this member may lack earlier entries. It
     * accepts no entries until the result completes.
     *
     * @return never completes if an image has arrived, because the member is then closed
     */
    CompletableFuture<Void> needsImage(int leader, TermIndex first);
  }

  /**
   * Starts the member.
   *
   * @param initialMembers count until the log names members; empty for one that waits to be added
   * @param create whether to create an empty log instead of opening the existing one
   */
  void start(Host host, List<RegionMember> initialMembers, boolean create) throws IOException;

  RaftStatus status();

  /** Returns the members according to this log; empty while it waits to be added or is closed. */
  List<RegionMember> members();

  /** Returns the old members during a change, whose majority is needed too; otherwise none. */
  List<Integer> formerMembers();

  /** Returns the node that leads, as last heard of. */
  OptionalInt leader();

  /** Returns what every other member is known to have committed; Long.MAX_VALUE without others. */
  long slowestCommit() throws IOException;

  /** Returns the highest commit index that this member has heard of. */
  long highestCommit();

  /**
   * Appends a message. The messages of one thread keep their order.
   *
   * @param part the write that the entry belongs to, or null
   * @return the answer of {@link Host#apply}. After a failure the entry may still be committed
   */
  CompletableFuture<Message> submit(Message message, WritePart part);

  /** Completes normally if a quorum confirms this leader and it has applied all earlier writes. */
  CompletableFuture<Void> confirmLeader();

  /** Returns an entry, or throws if the log does not have it. */
  LogEntryProto entry(long index) throws IOException;

  /** Returns the term of an entry, or nothing if the log does not have it. */
  OptionalLong term(long index) throws IOException;

  /**
   * Tells Raft how far the manifest has come, and purges the log.
   *
   * @param purgeIndex whole segments up to it are deleted
   */
  void followManifest(long durableIndex, long purgeIndex) throws IOException;

  /** Changes the members. Returns when the new ones have caught up and the change is committed. */
  void setMembers(List<RegionMember> wanted) throws IOException;

  /** Returns when the other member leads. Fails soon if it has not caught up. */
  void transferLeader(int toNode) throws IOException;

  /** Stops the member, if it runs. Its log stays on disk. */
  @Override
  void close() throws IOException;
}
