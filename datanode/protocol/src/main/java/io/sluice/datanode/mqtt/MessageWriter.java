package io.sluice.datanode.mqtt;

import io.sluice.common.memory.HeapBudget;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.session.LogText;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses batches of messages and writes their rows. It blocks, and serves one batch at a time. */
final class MessageWriter {
  private static final Logger LOG = LoggerFactory.getLogger(MessageWriter.class);
  private static final int TOPIC_CHARS_SHOWN = 100;

  private final SessionWriter writer;
  private final MqttContext context;
  private final boolean fromBroker;

  /** A message with its rows. The rule is null if the message is ignored. */
  private record Parsed(Message message, Rule rule, Payload payload) {}

  MessageWriter(SessionWriter writer, MqttContext context, boolean fromBroker) {
    this.fromBroker = fromBroker;
    this.writer = writer;
    this.context = context;
  }

  /** Returns whether a message is stored or can never be stored. */
  static boolean isFinal(WriteOutcome outcome) {
    return !outcome.worthRetrying() && outcome.code() != StatusCode.NOT_LOGGED_IN;
  }

  /** Returns the outcomes in order. They end with the first message that must be written again. */
  List<MessageOutcome> write(List<Message> batch) {
    try (HeapBudget.Lease lease = context.sessions().decoding().lease()) {
      List<Parsed> parsed = new ArrayList<>(batch.size());
      for (Message message : batch) {
        parsed.add(parse(message, lease));
      }
      List<WriteOutcome> written = new ArrayList<>(batch.size());
      for (List<Payload> run : runs(parsed.stream().map(Parsed::payload).toList())) {
        written.addAll(writeTogether(run));
      }
      List<MessageOutcome> outcomes = new ArrayList<>(batch.size());
      for (int i = 0; i < batch.size(); i++) {
        if (!isFinal(written.get(i))) {
          outcomes.add(MessageOutcome.failed(written.get(i)));
          break;
        }
        outcomes.add(conclude(parsed.get(i), written.get(i)));
      }
      return outcomes;
    } catch (StatusException e) {
      return List.of(MessageOutcome.failed(WriteOutcome.refused(e)));
    } catch (RuntimeException e) {
      LOG.error("Could not write {} MQTT messages", batch.size(), e);
      return List.of(
          MessageOutcome.failed(new WriteOutcome(StatusCode.INTERNAL_ERROR, e.toString(), true)));
    }
  }

  /** Counts and logs what went wrong with a message that is not written again. */
  private MessageOutcome conclude(Parsed parsed, WriteOutcome written) {
    if (parsed.rule() == null) {
      return MessageOutcome.IGNORED;
    }
    Message message = parsed.message();
    Payload payload = parsed.payload();
    if (written.done() && payload.problem() == null) {
      context.retained().stored(message, parsed.rule().retained());
    }
    boolean storedNothing =
        payload.rowCount() == 0
            || written.code() == StatusCode.NO_PERMISSION
            || (!written.done() && payload.valueCount() == 1);
    String replaced = storedNothing ? null : context.replaced().count(payload);
    Stream.of(payload.problem(), written.done() ? null : written.text(), replaced)
        .filter(Objects::nonNull)
        .forEach(cause -> context.log().warn(message.topic, cause));
    return new MessageOutcome(
        payload.problem() == null ? written : reject(message, payload.problem()),
        replaced,
        storedNothing || !message.arrival.isAssigned(),
        false);
  }

  /** Throws only if the message may fit into memory later. */
  private Parsed parse(Message message, HeapBudget.Lease lease) throws StatusException {
    Rule rule = context.rules().get().match(message.topic);
    return rule.ignored() || context.retained().skips(message, rule.retained(), fromBroker)
        ? new Parsed(message, null, Payload.EMPTY)
        : new Parsed(message, rule, parse(message, rule, lease));
  }

  private Payload parse(Message message, Rule rule, HeapBudget.Lease lease) throws StatusException {
    if (message.frame.oversizedBytes() > 0) {
      return Payload.malformed(
          Message.tooLarge(message.frame.oversizedBytes(), context.options().messageBytesMax()));
    }
    try {
      lease.add(PayloadParser.heapBytes(message.payload));
    } catch (StatusException e) {
      if (WriteOutcome.refused(e).worthRetrying()) {
        throw e;
      }
      return Payload.malformed(e.getMessage());
    }
    return context
        .parser()
        .parse(
            message.topic,
            message.payload,
            rule.mapping(),
            () -> message.arrival.timeMs(message.topic));
  }

  private WriteOutcome reject(Message message, String problem) {
    StatusException cause =
        new StatusException(
            StatusCode.ILLEGAL_PARAMETER,
            "MQTT topic " + LogText.sanitize(message.topic, TOPIC_CHARS_SHOWN) + ": " + problem);
    writer.reportMalformed(cause);
    return WriteOutcome.refused(cause);
  }

  /** Groups consecutive payloads whose rows one call can write. */
  private static List<List<Payload>> runs(List<Payload> payloads) {
    List<List<Payload>> runs = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= payloads.size(); to++) {
      if (to == payloads.size() || payloads.get(to).isTyped() != payloads.get(from).isTyped()) {
        runs.add(payloads.subList(from, to));
        from = to;
      }
    }
    return runs;
  }

  private List<WriteOutcome> writeTogether(List<Payload> payloads) {
    List<WriteOutcome> outcomes = new ArrayList<>(payloads.size());
    try {
      List<WriteOutcome> rows = writeRows(payloads);
      int from = 0;
      for (Payload payload : payloads) {
        outcomes.add(worst(rows.subList(from, from + payload.rowCount())));
        from += payload.rowCount();
      }
    } catch (StatusException e) {
      if (e.code() != StatusCode.NO_PERMISSION || payloads.size() == 1) {
        return Collections.nCopies(payloads.size(), WriteOutcome.refused(e));
      }
      // One forbidden row fails the whole call, but must not fail the other messages.
      payloads.forEach(payload -> outcomes.addAll(writeTogether(List.of(payload))));
    }
    return outcomes;
  }

  private List<WriteOutcome> writeRows(List<Payload> payloads) throws StatusException {
    List<TypedRow> typed = new ArrayList<>();
    List<TextRow> texts = new ArrayList<>();
    for (Payload payload : payloads) {
      typed.addAll(payload.typed());
      texts.addAll(payload.texts());
    }
    SessionWriter target = payloads.size() > 1 ? writer.forDivisibleCalls() : writer;
    if (!texts.isEmpty()) {
      return target.writeTextRows(texts.size(), texts::get);
    }
    return typed.isEmpty() ? List.of() : target.writeRowsConverting(typed.size(), typed::get);
  }

  /** A row that is worth a retry outweighs one that was rejected. */
  private static WriteOutcome worst(List<WriteOutcome> rows) {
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
}
