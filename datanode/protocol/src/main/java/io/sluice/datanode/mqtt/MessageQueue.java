package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.util.concurrent.EventExecutor;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.WriteGroup;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Writes the messages of one connection in order. One batch is with a worker at a time, and the
 * messages that arrive meanwhile, or during the {@link SyncWindow}, form the next batch. After a
 * temporary failure, the queue retries from the first message that failed. Event loop only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Timers that are never cancelled.
final class MessageQueue implements SyncWindow.Writer {
  /** The size of a batch, and of the waiting messages at which the connection is no longer read. */
  private static final int BATCH_BYTES = 32 << 10;

  private static final long RETRY_MS_FIRST = 100;
  private static final long RETRY_MS_MAX = 2_000;

  private final MqttContext context;
  private final EventExecutor loop;
  private final MessageWriter writer;
  private final MqttMetrics.Messages counters;
  private final Owner owner;
  private final Deque<Message> waiting = new ArrayDeque<>();
  private final SyncWindow.Member window;
  private final WearWatch.Publisher publisher;

  /** The last of the waiting messages, from the first that has not reserved a timestamp. */
  private final Deque<Message> unreserved = new ArrayDeque<>();

  private int waitingBytes;
  private boolean busy;
  private boolean abandoned;

  /** Set by {@link #close}; runs once. */
  private Runnable whenDrained;

  /** Zero unless the first waiting message has failed. */
  private long retryMs;

  private long failingSinceMs;

  /** The connection that the messages came from. */
  interface Owner {
    WearWatch.Publisher publisher();

    /**
     * Reports, in the order of arrival, that a message is durable or can never be stored.
     *
     * @param last whether no later message has been received
     */
    void completed(Message message, MessageOutcome outcome, boolean last);

    /** Reports that messages were completed or have left the queue. */
    void progressed();

    /** Returns whether to retry a message that has been failing for the given time. */
    boolean retries(long failingMs);

    /** Reports that the remaining messages were discarded without an acknowledgement. */
    void abandoned(WriteOutcome cause);
  }

  MessageQueue(
      MqttContext context, MessageWriter writer, MqttMetrics.Messages counters, Owner owner) {
    this.context = context;
    this.loop = context.threads().loop();
    this.writer = writer;
    this.counters = counters;
    this.owner = owner;
    this.publisher = owner.publisher();
    this.window = context.window().join(this, publisher.address());
  }

  void add(Message message) {
    if (message.qos != MqttQoS.AT_MOST_ONCE) {
      window.arrived();
    }
    waiting.add(message);
    unreserved.add(message);
    waitingBytes += message.sizeBytes();
    proceed();
  }

  boolean isFull() {
    return waitingBytes >= BATCH_BYTES;
  }

  /** Writes the remaining messages, and then runs {@code action}. */
  void close(Runnable action) {
    whenDrained = action;
    proceed();
  }

  private void proceed() {
    if (busy) {
      return;
    }
    while (abandoned && !waiting.isEmpty()) {
      take().frame.release().run();
      counters.abandoned().increment();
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

  long readPauseMs() {
    return window.readPauseMs();
  }

  private void scheduleWrite() {
    if (isFull() || retryMs > 0 || whenDrained != null) {
      window.writeNow();
    } else {
      window.writeSoon();
    }
    // Otherwise a later message of another connection could get an earlier timestamp.
    while (!busy
        && !unreserved.isEmpty()
        && unreserved.peek().arrival.reserve(unreserved.peek().topic)) {
      unreserved.remove();
    }
  }

  private Message take() {
    Message message = waiting.remove();
    if (message.equals(unreserved.peek())) {
      unreserved.remove();
    }
    waitingBytes -= message.sizeBytes();
    return message;
  }

  @Override
  public void forcedSync() {
    context.wear().forcedSync(publisher);
  }

  @Override
  public void write(Optional<WriteGroup> group) {
    List<Message> batch = new ArrayList<>();
    int bytes = 0;
    do {
      bytes += waiting.element().sizeBytes();
      batch.add(take());
    } while (!waiting.isEmpty() && bytes + waiting.element().sizeBytes() <= BATCH_BYTES);
    busy = true;
    MqttThreads threads = context.threads();
    threads.call(
        bytes > BATCH_BYTES ? threads.largeWrites() : threads.writes(),
        () -> group.isEmpty() ? writer.write(batch) : group.get().run(() -> writer.write(batch)),
        outcomes -> written(batch, outcomes));
  }

  private void written(List<Message> batch, List<MessageOutcome> outcomes) {
    long delayMs = 0;
    for (Message message : batch) {
      delayMs = Math.max(delayMs, message.arrival.delayMs());
    }
    if (delayMs == 0) {
      complete(batch, outcomes);
    } else {
      loop.schedule(() -> complete(batch, outcomes), delayMs, TimeUnit.MILLISECONDS);
    }
  }

  private void complete(List<Message> batch, List<MessageOutcome> outcomes) {
    int done = 0;
    while (done < batch.size() && MessageWriter.isFinal(outcomes.get(done).write())) {
      Message message = batch.get(done);
      MessageOutcome outcome = outcomes.get(done++);
      message.frame.release().run();
      if (message.qos != MqttQoS.AT_MOST_ONCE) {
        window.acknowledged();
      }
      if (!message.silence) {
        counterOf(outcome).increment();
      }
      owner.completed(message, outcome, done == batch.size() && waiting.isEmpty());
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
      retryOrAbandon(outcomes.get(done).write());
    }
  }

  private Counter counterOf(MessageOutcome outcome) {
    if (outcome.ignored()) {
      return counters.ignored();
    }
    return outcome.write().done() ? counters.stored() : counters.rejected();
  }

  private void retryOrAbandon(WriteOutcome failure) {
    long nowMs = context.clock().nowMs();
    if (retryMs == 0) {
      failingSinceMs = nowMs;
    }
    if (failure.code() == StatusCode.NOT_LOGGED_IN || !owner.retries(nowMs - failingSinceMs)) {
      abandoned = true;
      owner.abandoned(failure);
      resume();
      return;
    }
    counters.retries().increment();
    retryMs = Math.min(RETRY_MS_MAX, Math.max(RETRY_MS_FIRST, 2 * retryMs));
    loop.schedule(this::resume, retryMs, TimeUnit.MILLISECONDS);
    owner.progressed();
  }

  private void resume() {
    busy = false;
    proceed();
    owner.progressed();
  }
}
