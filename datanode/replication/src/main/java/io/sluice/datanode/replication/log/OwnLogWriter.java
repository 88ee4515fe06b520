package io.sluice.datanode.replication.log;

import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.datanode.replication.raft.EntryEncoder;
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
import java.util.function.BiFunction;
import org.apache.ratis.protocol.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** For the one region of a log that carries no other: an entry of the region is one of the log. */
public final class OwnLogWriter implements LogWriter {
  private static final Logger LOG = LoggerFactory.getLogger(OwnLogWriter.class);

  private final UUID id;
  private final BiFunction<Message, WritePart, CompletableFuture<Message>> log;
  private final Executor answers;

  /** Held by one alone while it appends an entry in parts. */
  private final ReadWriteLock order = new ReentrantReadWriteLock();

  private final AtomicLong unsealedBytes = new AtomicLong();

  /**
   * @param log appends a message; its result always completes
   * @param answers runs what depends on an entry's outcome
   */
  public OwnLogWriter(
      UUID id, BiFunction<Message, WritePart, CompletableFuture<Message>> log, Executor answers) {
    this.id = id;
    this.log = log;
    this.answers = answers;
  }

  /** The epoch is the first entry of a term, and no writer is admitted before it is applied. */
  @Override
  public CompletableFuture<ApplyResult> beginEpoch() {
    return CompletableFuture.completedFuture(new ApplyResult.Applied(0));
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
        CompletableFuture<ApplyResult> next =
            log.apply(message, named ? part : null).handle(this::outcome);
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
  private ApplyResult outcome(Message reply, Throwable failure) {
    if (reply instanceof ResultMessage message) {
      return message.result();
    }
    LOG.debug("Region {}: an entry was not taken", id, failure);
    return LogWriter.notLed(id);
  }
}
