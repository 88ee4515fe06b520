package io.sluice.datanode.replication.log;

import io.sluice.common.sync.Route;
import io.sluice.common.thread.WriteGroup;
import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.EntryBatch;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.store.RegionStore;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.ratis.protocol.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers what is written to a shared log: entries that come while others are on their way to disk
 * go there together. They keep the order in which they came. Thread-safe.
 */
public final class BatchWriter {
  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);

  /** Log entries on their way; while they are, others gather. */
  private static final int IN_FLIGHT_MAX = 2;

  /**
   * The limit while entries cannot be joined, such as the parts of a large entry or the rows of
   * several senders for one region. They gain nothing by waiting, and Raft syncs them together.
   */
  private static final int UNJOINED_IN_FLIGHT_MAX = 16;

  /** Entries whose proposers one thread answers, one after the other. */
  private static final int ANSWERED_TOGETHER_MAX = 64;

  private final Function<Message, CompletableFuture<Message>> log;
  private final Executor answers;
  private final BooleanSupplier mayCompress;

  /** Guards the queue and the count, for moments. */
  private final Object lock = new Object();

  private final Queue<Waiting> queue = new ArrayDeque<>();

  /** Batches on their way. */
  private int inFlight;

  /** Entries of the batch that was handed over last. */
  private int lastSize;

  /** Whether that batch could not take the whole queue. */
  private boolean leftBehind;

  /** Held while a batch is handed over, so that they stay in order. */
  private final ReentrantLock turn = new ReentrantLock();

  private record Waiting(
      SharedBatch.Entry entry, CompletableFuture<ApplyResult> result, Optional<WriteGroup> group) {
    Waiting(SharedBatch.Entry entry) {
      this(entry, new CompletableFuture<>(), WriteGroup.current());
    }

    /**
     * Only entries that bring points may stand at one index of the log: a region's ranges end
     * between two.
     */
    boolean alone() {
      EncodedEntry proposed = entry.proposed();
      return proposed == null
          || proposed.entry() == null
          || !RegionStore.Insert.is(proposed.entry());
    }

    /** Returns the route of an entry that is not {@link #alone}. */
    Route route() {
      return RegionStore.Insert.routeOf(entry.proposed().entry());
    }
  }

  /**
   * @param log appends a message; its result always completes
   * @param answers runs what depends on an entry's outcome
   * @param mayCompress whether all nodes can read a compressed batch
   */
  public BatchWriter(
      Function<Message, CompletableFuture<Message>> log,
      Executor answers,
      BooleanSupplier mayCompress) {
    this.mayCompress = mayCompress;
    this.log = log;
    this.answers = answers;
  }

  /** An entry without content: once it is applied, all before its term is. */
  public CompletableFuture<ApplyResult> appendNothing() {
    return log.apply(new SharedBatch(List.of(), /* compressed= */ false))
        .handle(
            (reply, failure) ->
                reply instanceof SharedBatch.Results
                    ? new ApplyResult.Applied(0)
                    : LogWriter.notLed(new UUID(0, 0)));
  }

  /** See {@link LogWriter#append}. */
  CompletableFuture<ApplyResult> append(UUID region, EntryEncoder.Prepared entry, WritePart part) {
    List<Waiting> parts = new ArrayList<>(1);
    for (int i = 0; i < entry.messages().size(); i++) {
      EncodedEntry message = entry.messages().get(i);
      boolean named = part != null && i == entry.messages().size() - 1;
      ByteBuffer bytes = message.getContent().asReadOnlyByteBuffer();
      EntryBatch.Item item =
          new EntryBatch.Item(
              region,
              EntryBatch.Kind.ENTRY,
              named ? part.writer() : null,
              named ? part.callId() : 0,
              bytes);
      parts.add(new Waiting(new SharedBatch.Entry(item, message)));
    }
    append(parts);
    CompletableFuture<ApplyResult> all = parts.get(0).result();
    for (Waiting next : parts.subList(1, parts.size())) {
      all = all.thenCombine(next.result(), LogWriter::together);
    }
    return all;
  }

  /** An item that is no region's entry. */
  public CompletableFuture<ApplyResult> append(EntryBatch.Item item) {
    Waiting alone = new Waiting(new SharedBatch.Entry(item, null));
    append(List.of(alone));
    return alone.result();
  }

  private void append(List<Waiting> entries) {
    synchronized (lock) {
      queue.addAll(entries);
    }
    Waiting first = entries.get(0);
    if (first.group().isEmpty() || first.alone()) {
      handOver();
    } else {
      first.group().get().whenDue(this::handOver);
    }
  }

  /** The thread that has the turn also hands over what comes meanwhile. */
  private void handOver() {
    // Raft may answer at once, while the batch is handed over.
    boolean more = !turn.isHeldByCurrentThread();
    while (more && turn.tryLock()) {
      try {
        for (List<Waiting> batch = next(); !batch.isEmpty(); batch = next()) {
          write(batch);
        }
      } finally {
        turn.unlock();
      }
      more = due();
    }
  }

  private boolean due() {
    synchronized (lock) {
      return ready();
    }
  }

  /**
   * A batch costs Raft and the disk the same whatever its size: beside one that is on its way
   * another goes only when it is as large.
   */
  private boolean ready() {
    if (leftBehind) {
      return inFlight < UNJOINED_IN_FLIGHT_MAX;
    }
    return inFlight == 0
        ? !queue.isEmpty()
        : inFlight < IN_FLIGHT_MAX && queue.size() >= Math.max(1, lastSize);
  }

  /** Empty when nothing is to be written now. */
  private List<Waiting> next() {
    List<Waiting> batch = new ArrayList<>();
    synchronized (lock) {
      if (!ready()) {
        return batch;
      }
      int bytes = 0;
      Map<UUID, Route> routes = new HashMap<>();
      for (Waiting next = queue.peek(); next != null; next = queue.peek()) {
        bytes += next.entry().item().lengthBytes();
        if (!batch.isEmpty() && (next.alone() || bytes > EntryEncoder.BATCH_BYTES_MAX)) {
          break;
        }
        if (!next.alone() && !joins(next, routes)) {
          break;
        }
        batch.add(queue.remove());
        if (next.alone()) {
          break;
        }
      }
      lastSize = batch.size();
      leftBehind = !queue.isEmpty();
      inFlight++;
    }
    return batch;
  }

  /** A region's rows at one index have one route, because each route's file needs its own end. */
  private static boolean joins(Waiting next, Map<UUID, Route> routes) {
    Route route = next.route();
    return routes.computeIfAbsent(next.entry().item().region(), region -> route).equals(route);
  }

  private void write(List<Waiting> batch) {
    // Only the members of a group have time for the compression.
    boolean compressed =
        batch.stream().allMatch(entry -> entry.group().isPresent()) && mayCompress.getAsBoolean();
    log.apply(new SharedBatch(batch.stream().map(Waiting::entry).toList(), compressed))
        .whenComplete(
            (reply, failure) -> {
              synchronized (lock) {
                inFlight--;
              }
              handOver();
              answerLater(batch, reply, failure);
            });
  }

  /** Not by the thread that applies the log, which has more to do. */
  private void answerLater(List<Waiting> batch, Message reply, Throwable failure) {
    for (int from = 0; from < batch.size(); from += ANSWERED_TOGETHER_MAX) {
      int first = from;
      int end = Math.min(batch.size(), from + ANSWERED_TOGETHER_MAX);
      try {
        answers.execute(() -> answer(batch, first, end, reply, failure));
      } catch (RejectedExecutionException e) {
        LOG.debug("The host is closing", e);
        answer(batch, first, end, reply, failure);
      }
    }
  }

  /** Applied means: committed, and applied here. Whatever else Raft says leaves it open. */
  private static void answer(
      List<Waiting> batch, int from, int end, Message reply, Throwable failure) {
    if (failure != null) {
      LOG.debug("a batch was not taken", failure);
    }
    for (int i = from; i < end; i++) {
      Waiting entry = batch.get(i);
      entry
          .result()
          .complete(
              reply instanceof SharedBatch.Results results
                  ? results.all().get(i)
                  : LogWriter.notLed(entry.entry().item().region()));
    }
  }
}
