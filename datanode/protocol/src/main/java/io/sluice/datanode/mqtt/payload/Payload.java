package io.sluice.datanode.mqtt.payload;

import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.SentRow;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rows of one message. At most one of {@code typed} and {@code texts} has elements.
 *
 * @param texts rows for whose new series the node infers the types
 * @param sent one for each row
 * @param problem why all or part of the message could not be read; null if it is well-formed
 * @param notices what the operator should know although nothing was rejected
 * @param iotdbJson whether it has IoTDB's own format, and thus counts as a write of an IoTDB client
 */
public record Payload(
    List<TypedRow> typed,
    List<TextRow> texts,
    List<SentRow> sent,
    String problem,
    List<String> notices,
    boolean iotdbJson) {
  /** A well-formed message without rows. */
  public static final Payload EMPTY = new Payload(List.of(), List.of(), List.of(), null);

  /** Creates a message without notices. */
  public Payload(List<TypedRow> typed, List<TextRow> texts, List<SentRow> sent, String problem) {
    this(typed, texts, sent, problem, List.of(), /* iotdbJson= */ false);
  }

  /** Receives the values of a message. */
  @FunctionalInterface
  public interface ValueConsumer {
    void accept(SeriesKey name, long time, Object value);
  }

  /** Returns a message of which nothing can be stored. */
  public static Payload malformed(String problem) {
    return new Payload(List.of(), List.of(), List.of(), problem);
  }

  /** Returns whether the message has no rows of texts. */
  public boolean isTyped() {
    return texts.isEmpty();
  }

  /** Returns the number of values in all rows. */
  public int valueCount() {
    return typed.stream().mapToInt(row -> row.values().size()).sum()
        + texts.stream().mapToInt(row -> row.values().size()).sum();
  }

  /** Passes on each value that is not null. */
  public void forEachValue(ValueConsumer consumer) {
    typed.forEach(
        row -> pass(row.device(), row.time(), row.measurements(), row.values(), consumer));
    texts.forEach(
        row -> pass(row.device(), row.time(), row.measurements(), row.values(), consumer));
  }

  private static void pass(
      String device, long time, List<String> names, List<?> values, ValueConsumer consumer) {
    for (int i = 0; i < names.size(); i++) {
      if (values.get(i) != null) {
        consumer.accept(new SeriesKey(device, names.get(i)), time, values.get(i));
      }
    }
  }

  /** Returns the number of rows. */
  public int rowCount() {
    return typed.size() + texts.size();
  }

  /** Returns the notices, and one about the first timestamp that is implausible. */
  public List<String> noticesAt(long nowMs, TimePrecision precision) {
    return implausibleTime(nowMs, precision)
        .map(cause -> Stream.concat(notices.stream(), Stream.of(cause)).toList())
        .orElse(notices);
  }

  /** Describes the first timestamp that is implausible. */
  public Optional<String> implausibleTime(long nowMs, TimePrecision precision) {
    for (int row = 0; row < rowCount(); row++) {
      long time = isTyped() ? typed.get(row).time() : texts.get(row).time();
      Optional<String> implausible = ImplausibleTimes.check(precision.toMs(time), nowMs);
      if (implausible.isPresent()) {
        return implausible;
      }
    }
    return Optional.empty();
  }

  /** Returns the same rows with notices. */
  public Payload with(Set<String> all) {
    return new Payload(typed, texts, sent, problem, List.copyOf(all), iotdbJson);
  }

  /** Numbers the rows for {@link Collisions}: see {@link SentRow#setMessage}. */
  public void setMessage(long number) {
    for (int row = 0; row < sent.size(); row++) {
      sent.get(row).setMessage(number, row);
    }
  }

  /** Returns what is left to write after {@link Collisions} has decided about the rows. */
  public Payload admitted() {
    List<TypedRow> typedLeft = new ArrayList<>(typed.size());
    List<TextRow> textsLeft = new ArrayList<>(texts.size());
    List<SentRow> sentLeft = new ArrayList<>(sent.size());
    for (int i = 0; i < sent.size(); i++) {
      SentRow decided = sent.get(i);
      if (decided.isRefused()) {
        continue;
      }
      sentLeft.add(decided);
      if (isTyped()) {
        TypedRow row = typed.get(i);
        List<String> names = row.measurements();
        typedLeft.add(
            new TypedRow(
                row.device(),
                row.aligned(),
                decided.time(),
                decided.accepted(names, names),
                decided.accepted(names, row.types()),
                decided.accepted(names, row.values())));
      } else {
        TextRow row = texts.get(i);
        List<String> names = row.measurements();
        textsLeft.add(
            new TextRow(
                row.device(),
                row.aligned(),
                decided.time(),
                decided.accepted(names, names),
                decided.accepted(names, row.values())));
      }
    }
    return new Payload(typedLeft, textsLeft, sentLeft, problem, notices, iotdbJson);
  }
}
