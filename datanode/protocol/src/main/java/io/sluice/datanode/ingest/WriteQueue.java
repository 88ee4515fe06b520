package io.sluice.datanode.ingest;

import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.WriteGroup;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Writes the messages of one source in order, and reports each one when it is durable. One batch is
 * with a worker at a time, and the messages that arrive meanwhile, or during the {@link
 * SyncWindow}, form the next batch. After a temporary failure, the queue retries from the first
 * message that failed. Event loop only, except for {@link #store}.
 *
 * @param <M> a message
 * @param <R> what has become of a message
 */
@SuppressWarnings("FutureReturnValueIgnored") // Timers that are never cancelled.
public abstract class WriteQueue<M extends WriteQueue.Entry, R extends WriteQueue.Result>
    implements SyncWindow.Writer {
  /** The size of a batch, and of the waiting messages at which the source must pause. */
  private static final int BATCH_BYTES = 32 << 10;

  private static final RetryDelay RETRY = new RetryDelay(100, 2_000);

  private final IngestThreads threads;
  private final MonotonicClock clock;
  private final Deque<M> waiting = new ArrayDeque<>();
  private final SyncWindow.Member window;
  private int waitingBytes;
  private boolean busy;
  private boolean abandoned;

  /** Set by {@link #close}; runs once. */
  private Runnable whenDrained;

  /** Zero unless the first waiting message has failed. */
  private long retryMs;

  private long failingSinceMs;

  /** What the queue must know of a message. */
  public interface Entry {
    int sizeBytes();

    /** Returns whether its source may send nothing more until it is acknowledged. */
    boolean blocksSource();

    /** Returns for how long its acknowledgement must wait after the write. */
    default long delayMs() {
      return 0;
    }
  }

  /** What the queue must know of the outcome of a message. */
  public interface Result {
    WriteOutcome write();
  }

  protected WriteQueue(IngestThreads threads, String address, MonotonicClock clock) {
    this.threads = threads;
    this.clock = clock;
    this.window = threads.window().join(this, address);
  }

  /** Returns whether a message is stored or can never be stored. */
  public static boolean isFinal(WriteOutcome outcome) {
    return !outcome.worthRetrying() && outcome.code() != StatusCode.NOT_LOGGED_IN;
  }

  /**
   * Returns the outcome of a message from those of its rows. A row that is worth a retry outweighs
   * one that was rejected.
   */
  public static WriteOutcome worst(List<WriteOutcome> rows) {
    WriteOutcome worst = WriteOutcome.DONE;
    for (WriteOutcome row : rows) {
      if (!isFinal(row)) {
        return row;
      }
      if (worst.done()) {
        worst = row;
      }
    }
    return worst;
  }

  /** Writes a batch on a worker. The results may end with the first one that is not final. */
  protected abstract List<R> store(List<M> batch);

  /**
   * Reports, in the order of arrival, that a message is durable or can never be stored.
   *
   * @param last whether no later message has been received
   */
  protected abstract void completed(M message, R result, boolean last);

  /** Returns whether to try again. If not, all remaining and later messages are discarded. */
  protected abstract boolean retries(WriteOutcome failure, long failingMs);

  /** Reports a message that must not be acknowledged. */
  protected abstract void discarded(M message);

  /** Reports that a message no longer waits. */
  protected void taken(M message) {}

  /** Reports that the messages wait for the window. */
  protected void deferred() {}

  /** Reports that messages were completed or have left the queue. */
  protected void progressed() {}

  /** Returns whether the source cannot afford to wait for the window. */
  protected boolean isUrgent() {
    return false;
  }

  public void add(M message) {
    if (message.blocksSource()) {
      window.arrived();
    }
    waiting.add(message);
    waitingBytes += message.sizeBytes();
    proceed();
  }

  public final boolean isFull() {
    return waitingBytes >= BATCH_BYTES;
  }

  /** Returns for how long the source may stay unread. */
  public final long readPauseMs() {
    return window.readPauseMs();
  }

  /** Writes the remaining messages, and then runs {@code action}. */
  public final void close(Runnable action) {
    whenDrained = action;
    proceed();
  }

  private void proceed() {
    if (busy) {
      return;
    }
    while (abandoned && !waiting.isEmpty()) {
      discarded(take());
    }
    if (!waiting.isEmpty()) {
      scheduleWrite();
    } else if (whenDrained != null) {
      Runnable action = whenDrained;
      whenDrained = null;
      window.leaveHost();
      action.run();
    }
  }

  private void scheduleWrite() {
    if (isFull() || isUrgent() || retryMs > 0 || whenDrained != null) {
      window.writeNow();
    } else {
      window.writeSoon();
    }
    if (!busy) {
      deferred();
    }
  }

  private M take() {
    M message = waiting.remove();
    waitingBytes -= message.sizeBytes();
    taken(message);
    return message;
  }

  @Override
  public final void write(Optional<WriteGroup> group) {
    List<M> batch = new ArrayList<>();
    int bytes = 0;
    do {
      bytes += waiting.element().sizeBytes();
      batch.add(take());
    } while (!waiting.isEmpty() && bytes + waiting.element().sizeBytes() <= BATCH_BYTES);
    busy = true;
    threads.call(
        bytes > BATCH_BYTES ? threads.largeWrites() : threads.writes(),
        () -> group.isEmpty() ? store(batch) : group.get().run(() -> store(batch)),
        results -> written(batch, results));
  }

  private void written(List<M> batch, List<R> results) {
    long delayMs = 0;
    for (M message : batch) {
      delayMs = Math.max(delayMs, message.delayMs());
    }
    if (delayMs == 0) {
      complete(batch, results);
    } else {
      threads.loop().schedule(() -> complete(batch, results), delayMs, TimeUnit.MILLISECONDS);
    }
  }

  private void complete(List<M> batch, List<R> results) {
    int done = 0;
    while (done < batch.size() && isFinal(results.get(done).write())) {
      M message = batch.get(done);
      R result = results.get(done++);
      if (message.blocksSource()) {
        window.acknowledged();
      }
      completed(message, result, done == batch.size() && waiting.isEmpty());
      retryMs = 0;
    }
    // Later messages are written again too, so that the last value of a point still wins.
    for (int i = batch.size() - 1; i >= done; i--) {
      waiting.addFirst(batch.get(i));
      waitingBytes += batch.get(i).sizeBytes();
    }
    if (done == batch.size()) {
      resume();
    } else {
      retryOrAbandon(results.get(done).write());
    }
  }

  private void retryOrAbandon(WriteOutcome failure) {
    long nowMs = clock.nowMs();
    if (retryMs == 0) {
      failingSinceMs = nowMs;
    }
    if (!retries(failure, nowMs - failingSinceMs)) {
      abandoned = true;
      resume();
      return;
    }
    retryMs = RETRY.following(retryMs);
    threads.loop().schedule(this::resume, retryMs, TimeUnit.MILLISECONDS);
    progressed();
  }

  private void resume() {
    busy = false;
    proceed();
    progressed();
  }
}
