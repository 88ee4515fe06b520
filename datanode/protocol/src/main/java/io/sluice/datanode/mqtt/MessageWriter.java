package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.memory.HeapBudget;
import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.datanode.ingest.RejectedValues;
import io.sluice.datanode.ingest.WriteQueue;
import io.sluice.datanode.mqtt.outage.Listening;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.sparkplug.SparkplugHost;
import io.sluice.datanode.mqtt.sparkplug.SparkplugReader;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugTopic;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.datanode.write.collision.Permit;
import io.sluice.datanode.write.collision.SentRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses batches of messages and writes their rows. It blocks, and serves one batch at a time. */
final class MessageWriter {
  private static final Logger LOG = LoggerFactory.getLogger(MessageWriter.class);
  private static final int TOPIC_CHARS_SHOWN = 100;

  private final SessionWriter writer;
  private final MqttContext context;
  private final WriteScope scope;
  private final Listening listening;
  private final Counter doubtful;

  /** Null for the connection of a client. */
  private final SparkplugHost sparkplug;

  /**
   * A message with its rows.
   *
   * @param payload null if the message is ignored
   * @param effect null unless the message is part of a batch of {@link SparkplugHost}
   */
  private record Parsed(
      Message message, Rule rule, Payload payload, SparkplugReader.Effect effect) {
    Sampling sampling() {
      if (effect != null) {
        return Sampling.onChange(Sampling.SetBy.SPARKPLUG);
      }
      return isPlain() ? rule.sampling() : Sampling.UNDECIDED;
    }

    /** Returns false for Sparkplug, and for IoTDB's format unless a rule sets its sampling. */
    boolean isPlain() {
      return effect == null && (!rows().iotdbJson() || rule.sampling().isDecided());
    }

    Payload rows() {
      return payload == null ? Payload.EMPTY : payload;
    }
  }

  MessageWriter(
      SessionWriter writer,
      MqttContext context,
      WriteScope scope,
      Listening listening,
      SparkplugHost sparkplug) {
    this.writer = writer;
    this.context = context;
    this.scope = scope;
    this.listening = listening;
    this.sparkplug = sparkplug;
    this.doubtful = context.metrics().doubtfulMessages();
  }

  /** Returns the outcomes in order. They end with the first message that must be written again. */
  List<MessageOutcome> write(List<Message> batch) {
    try (HeapBudget.Lease lease = context.sessions().decoding().lease()) {
      SparkplugHost.Batch edgeNodes = sparkplug == null ? null : sparkplug.batch();
      List<Parsed> parsed = new ArrayList<>(batch.size());
      for (Message message : batch) {
        parsed.add(parse(message, edgeNodes, lease));
      }
      List<WriteOutcome> written = writeAdmitted(parsed);
      int done = (int) written.stream().takeWhile(WriteQueue::isFinal).count();
      if (edgeNodes != null) {
        edgeNodes.commit(
            (int) parsed.stream().limit(done).filter(one -> one.effect() != null).count());
      }
      List<MessageOutcome> outcomes = new ArrayList<>(batch.size());
      for (int i = 0; i < done; i++) {
        outcomes.add(conclude(parsed.get(i), written.get(i)));
      }
      listening.save();
      if (done < batch.size()) {
        outcomes.add(MessageOutcome.failed(written.get(done)));
      }
      return List.copyOf(outcomes);
    } catch (IOException e) {
      String cause = "the state of Sparkplug cannot be saved: " + FileTrouble.textOf(e);
      context.log().warn("spBv1.0/#", cause);
      return List.of(
          MessageOutcome.failed(new WriteOutcome(StatusCode.INTERNAL_ERROR, cause, true)));
    } catch (StatusException e) {
      return List.of(MessageOutcome.failed(WriteOutcome.refused(e)));
    } catch (RuntimeException e) {
      LOG.error("Could not write {} MQTT messages", batch.size(), e);
      return List.of(
          MessageOutcome.failed(new WriteOutcome(StatusCode.INTERNAL_ERROR, e.toString(), true)));
    }
  }

  /** Writes the points that do not collide, and returns an outcome for each message. */
  private List<WriteOutcome> writeAdmitted(List<Parsed> parsed) throws StatusException {
    List<SentRow> sent = new ArrayList<>();
    for (Parsed one : parsed) {
      one.rows().setMessage(one.message().arrival.number);
      sent.addAll(one.rows().sent());
    }
    List<WriteOutcome> written = new ArrayList<>(parsed.size());
    try (Permit unused = writer.admit(SentRow.byDevice(sent))) {
      List<Payload> payloads = parsed.stream().map(one -> one.rows().admitted()).toList();
      for (int from = 0; from < parsed.size(); from = written.size()) {
        List<Payload> run = payloads.subList(from, endOfRun(parsed, payloads, from));
        written.addAll(writeTogether(run, parsed.get(from).sampling()));
      }
      for (int i = 0; i < parsed.size(); i++) {
        if (parsed.get(i).effect() != null && written.get(i).code() == StatusCode.METADATA_ERROR) {
          written.set(
              i, WriteQueue.worst(List.of(written.get(i), markRejectedValues(payloads.get(i)))));
        }
      }
    }
    return written;
  }

  /** Counts the rows that collide, and returns the outcome of the first. */
  private WriteOutcome reportCollisions(Payload payload) {
    WriteOutcome first = WriteOutcome.DONE;
    for (SentRow row : payload.sent()) {
      if (row.collides()) {
        WriteOutcome outcome = writer.reportCollision(row, context.parser().precision());
        first = first.done() ? outcome : first;
      }
    }
    return first;
  }

  /** The quality of a Sparkplug value is stored even if the value is not. */
  private WriteOutcome markRejectedValues(Payload payload) {
    try {
      List<TypedRow> qualities = new ArrayList<>();
      for (TypedRow row : payload.typed()) {
        qualities.add(RejectedValues.qualities(row, writer.unfitMeasurements(row)));
      }
      return WriteQueue.worst(writer.writeRowsConverting(qualities.size(), qualities::get));
    } catch (StatusException e) {
      return WriteOutcome.refused(e);
    }
  }

  /** Counts and logs what went wrong with a message that is not written again. */
  private MessageOutcome conclude(Parsed parsed, WriteOutcome written) {
    if (parsed.payload() == null) {
      return MessageOutcome.IGNORED;
    }
    Message message = parsed.message();
    Payload payload = parsed.payload();
    WriteOutcome collision = reportCollisions(payload);
    if (written.done() && collision.done() && payload.problem() == null) {
      context.retained().stored(message, parsed.rule().retained());
    }
    String notice = parsed.effect() == null ? null : parsed.effect().notice();
    if (notice != null) {
      context.metrics().unresolvedValues().increment(parsed.effect().unresolved());
    }
    boolean storedNothing =
        payload.rowCount() == 0
            || written.code() == StatusCode.NO_PERMISSION
            || (!written.done() && payload.valueCount() == 1);
    if (!storedNothing && parsed.isPlain()) {
      listening.stored(payload, message.qos != MqttQoS.AT_MOST_ONCE, !message.arrival.isAssigned());
    }
    for (String cause :
        Arrays.asList(
            payload.problem(),
            written.done() ? null : written.text(),
            collision.done() ? null : collision.text(),
            notice)) {
      if (cause != null) {
        context.log().warn(message.topic, cause);
      }
    }
    List<String> doubts =
        payload.noticesAt(context.wallClock().nowMs(), context.parser().precision());
    if (!doubts.isEmpty()) {
      doubtful.increment();
      payload
          .implausibleTime(context.wallClock().nowMs(), context.parser().precision())
          .ifPresent(writer::reportImplausibleTime);
      doubts.forEach(cause -> context.log().warn(message.topic, cause));
    }
    return new MessageOutcome(
        payload.problem() == null
            ? WriteQueue.worst(List.of(written, collision))
            : reject(message, payload.problem()),
        storedNothing || !message.arrival.isAssigned(),
        false);
  }

  /** Throws only if the message may fit into memory later. */
  private Parsed parse(Message message, SparkplugHost.Batch edgeNodes, HeapBudget.Lease lease)
      throws StatusException {
    boolean fromBroker = edgeNodes != null;
    if (fromBroker
        && SparkplugTopic.isSparkplug(message.topic)
        && (message.silence || scope.refusal(message.topic).isEmpty())) {
      // A retained birth may be older than the one that is in force.
      SparkplugReader.Effect effect = message.retained ? null : read(message, edgeNodes, lease);
      return new Parsed(message, Rule.DEFAULT, effect == null ? null : effect.payload(), effect);
    }
    Rule rule = context.rules().get().match(message.topic, message.payload);
    boolean ignored =
        rule.ignored() || context.retained().skips(message, rule.retained(), fromBroker);
    if (ignored
        && fromBroker
        && message.retained
        && !rule.ignored()
        && listening.isReconnecting()) {
      listening.retained(read(message, rule, lease));
    }
    return new Parsed(message, rule, ignored ? null : read(message, rule, lease), null);
  }

  private Payload read(Message message, Rule rule, HeapBudget.Lease lease) throws StatusException {
    Optional<String> refusal = scope.refusal(message.topic);
    if (refusal.isPresent()) {
      return Payload.malformed(refusal.get());
    } else if (SparkplugTopic.isSparkplug(message.topic)) {
      return Payload.malformed(
          "Sparkplug needs a broker. Publish to one, and subscribe to it with mqtt_broker_url");
    }
    String unreadable = oversized(message);
    if (unreadable == null) {
      unreadable = reserve(lease, PayloadParser.heapBytes(message.payload));
    }
    if (unreadable != null) {
      return Payload.malformed(unreadable);
    }
    return scope
        .parser()
        .parse(
            message.topic,
            message.payload,
            rule.mapping(),
            () -> message.arrival.time(message.topic));
  }

  private SparkplugReader.Effect read(
      Message message, SparkplugHost.Batch edgeNodes, HeapBudget.Lease lease)
      throws StatusException {
    boolean queued = message.qos != MqttQoS.AT_MOST_ONCE;
    return edgeNodes.read(
        new SparkplugReader.Delivery(
            message.topic,
            message.silence ? null : ByteBuffer.wrap(message.payload),
            oversized(message),
            queued,
            message.arrival::time),
        queued ? message.packetId : 0,
        queued ? 31 * message.topicHash() + message.payloadHash() : 0,
        bytes -> reserve(lease, bytes));
  }

  /** Returns the error for a message that has exceeded the size limit, or else null. */
  private String oversized(Message message) {
    int bytes = message.frame.oversizedBytes();
    return bytes > 0 ? Message.tooLarge(bytes, context.options().messageBytesMax()) : null;
  }

  /** Returns null, or why the memory can never be reserved. */
  private static String reserve(HeapBudget.Lease lease, long bytes) throws StatusException {
    try {
      lease.add(bytes);
      return null;
    } catch (StatusException e) {
      if (WriteOutcome.refused(e).worthRetrying()) {
        throw e;
      }
      return e.getMessage();
    }
  }

  private WriteOutcome reject(Message message, String problem) {
    StatusException cause =
        new StatusException(
            StatusCode.ILLEGAL_PARAMETER,
            "MQTT topic " + LogText.sanitize(message.topic, TOPIC_CHARS_SHOWN) + ": " + problem);
    writer.reportMalformed(message.topic, cause);
    return WriteOutcome.refused(cause);
  }

  /** Returns the end of the consecutive messages whose rows one call can write. */
  private static int endOfRun(List<Parsed> parsed, List<Payload> payloads, int from) {
    int to = from + 1;
    while (to < payloads.size()
        && payloads.get(to).isTyped() == payloads.get(from).isTyped()
        && (payloads.get(to).rowCount() == 0
            || parsed.get(to).sampling().equals(parsed.get(from).sampling()))) {
      to++;
    }
    return to;
  }

  private List<WriteOutcome> writeTogether(List<Payload> payloads, Sampling sampling) {
    List<WriteOutcome> outcomes = new ArrayList<>(payloads.size());
    try {
      List<WriteOutcome> rows = writeRows(payloads, sampling);
      int from = 0;
      for (Payload payload : payloads) {
        outcomes.add(WriteQueue.worst(rows.subList(from, from + payload.rowCount())));
        from += payload.rowCount();
      }
    } catch (StatusException e) {
      if (!WriteQueue.isFinal(WriteOutcome.refused(e)) || payloads.size() == 1) {
        return Collections.nCopies(payloads.size(), WriteOutcome.refused(e));
      }
      // A forbidden row or too many rows fail the whole call, but must not fail every message.
      int half = payloads.size() / 2;
      outcomes.addAll(writeTogether(payloads.subList(0, half), sampling));
      outcomes.addAll(writeTogether(payloads.subList(half, payloads.size()), sampling));
    }
    return outcomes;
  }

  private List<WriteOutcome> writeRows(List<Payload> payloads, Sampling sampling)
      throws StatusException {
    List<TypedRow> typed = new ArrayList<>();
    List<TextRow> texts = new ArrayList<>();
    for (Payload payload : payloads) {
      typed.addAll(payload.typed());
      texts.addAll(payload.texts());
    }
    SessionWriter target =
        (payloads.size() > 1 ? writer.forDivisibleCalls() : writer).declaring(sampling);
    if (!texts.isEmpty()) {
      return target.writeTextRows(texts.size(), texts::get);
    }
    return typed.isEmpty() ? List.of() : target.writeRowsConverting(typed.size(), typed::get);
  }
}
