package io.sluice.datanode.replication.log;

import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.datanode.replication.raft.RaftGroupServer;
import io.sluice.datanode.replication.raft.ResultMessage;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.image.WritePart;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** For the one region of a log that carries no other: an entry of the region is one of the log. */
public final class OwnLogWriter implements LogWriter {
  private static final Logger LOG = LoggerFactory.getLogger(OwnLogWriter.class);

  private final UUID id;
  private final Supplier<RaftGroupServer> raft;
  private final Executor answers;

  /** Held by one alone while it appends an entry in parts. */
  private final ReadWriteLock order = new ReentrantReadWriteLock();

  private final AtomicLong unsealedBytes = new AtomicLong();

  /**
   * @param answers runs what depends on an entry's outcome
   */
  public OwnLogWriter(UUID id, Supplier<RaftGroupServer> raft, Executor answers) {
    this.id = id;
    this.raft = raft;
    this.answers = answers;
  }

  /** Ratis has appended a message when it returns: nobody's comes between the parts of an entry. */
  @Override
  public CompletableFuture<ApplyResult> append(EntryEncoder.Prepared entry, WritePart part) {
    unsealedBytes.addAndGet(entry.bytes());
    Lock turn = entry.messages().size() == 1 ? order.readLock() : order.writeLock();
    turn.lock();
    try {
      CompletableFuture<ApplyResult> all = null;
      for (int i = 0; i < entry.messages().size(); i++) {
        EncodedEntry message = entry.messages().get(i);
        // The entry is applied with its last message, which says what write it belongs to.
        boolean named = part != null && i == entry.messages().size() - 1;
        RaftGroupServer server = raft.get();
        CompletableFuture<ApplyResult> next =
            (named ? server.submit(id, message, part) : server.submit(id, message))
                .handle(this::outcome);
        all = all == null ? next : all.thenCombine(next, LogWriter::together);
      }
      return all.thenApplyAsync(result -> result, answers);
    } finally {
      turn.unlock();
    }
  }

  @Override
  public long unsealedBytes() {
    return unsealedBytes.get();
  }

  @Override
  public void sealed() {
    unsealedBytes.set(0);
  }

  /** Applied means: committed, and applied here. Whatever else Raft says leaves it open. */
  private ApplyResult outcome(RaftClientReply reply, Throwable failure) {
    if (failure == null
        && reply.isSuccess()
        && reply.getMessage() instanceof ResultMessage message) {
      return message.result();
    }
    Object cause = failure != null ? failure : reply.getException();
    LOG.debug("Region {}: an entry was not taken: {}", id, cause);
    return LogWriter.notLed(id);
  }
}
