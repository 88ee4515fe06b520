package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.ingest.WriteQueue;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The queue of one MQTT connection. It counts the messages, and reserves their timestamps. */
final class MessageQueue extends WriteQueue<Message, MessageOutcome> {
  private final MqttContext context;
  private final MessageWriter writer;
  private final MqttMetrics.Messages counters;
  private final Owner owner;
  private final WearWatch.Publisher publisher;

  /** The last of the waiting messages, from the first that has not reserved a timestamp. */
  private final Deque<Message> unreserved = new ArrayDeque<>();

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
    super(context.threads(), owner.publisher().address(), context.clock());
    this.context = context;
    this.writer = writer;
    this.counters = counters;
    this.owner = owner;
    this.publisher = owner.publisher();
  }

  @Override
  public void add(Message message) {
    unreserved.add(message);
    super.add(message);
  }

  @Override
  protected void deferred() {
    // Otherwise a later message of another connection could get an earlier timestamp.
    while (!unreserved.isEmpty() && unreserved.peek().arrival.reserve(unreserved.peek().topic)) {
      unreserved.remove();
    }
  }

  @Override
  protected void taken(Message message) {
    if (message.equals(unreserved.peek())) {
      unreserved.remove();
    }
  }

  @Override
  public void forcedSync() {
    context.wear().forcedSync(publisher);
  }

  @Override
  protected List<MessageOutcome> store(List<Message> batch) {
    return writer.write(batch);
  }

  @Override
  protected void completed(Message message, MessageOutcome outcome, boolean last) {
    message.frame.release().run();
    if (!message.silence) {
      counterOf(outcome).increment();
    }
    owner.completed(message, outcome, last);
  }

  private Counter counterOf(MessageOutcome outcome) {
    if (outcome.ignored()) {
      return counters.ignored();
    }
    return outcome.write().done() ? counters.stored() : counters.rejected();
  }

  @Override
  protected boolean retries(WriteOutcome failure, long failingMs) {
    if (failure.code() == StatusCode.NOT_LOGGED_IN || !owner.retries(failingMs)) {
      owner.abandoned(failure);
      return false;
    }
    counters.retries().increment();
    return true;
  }

  @Override
  protected void discarded(Message message) {
    message.frame.release().run();
    counters.abandoned().increment();
  }

  @Override
  protected void progressed() {
    owner.progressed();
  }
}
