package io.sluice.datanode.mqtt.payload;

import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rows of one message. At most one of the two lists has elements.
 *
 * @param texts rows for whose new series the node infers the types
 * @param problem why all or part of the message could not be read; null if it is well-formed
 * @param notices what the operator should know although nothing was rejected
 */
public record Payload(
    List<TypedRow> typed, List<TextRow> texts, String problem, List<String> notices) {
  /** A well-formed message without rows. */
  public static final Payload EMPTY = new Payload(List.of(), List.of(), null);

  /** Creates a message without notices. */
  public Payload(List<TypedRow> typed, List<TextRow> texts, String problem) {
    this(typed, texts, problem, List.of());
  }

  /** Returns a message of which nothing can be stored. */
  public static Payload malformed(String problem) {
    return new Payload(List.of(), List.of(), problem);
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
    return new Payload(typed, texts, problem, List.copyOf(all));
  }
}
