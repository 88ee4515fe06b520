package io.sluice.datanode.mqtt.payload;

import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import java.util.List;

/**
 * The rows of one message. At most one of the two lists has elements.
 *
 * @param texts rows for whose new series the node infers the types
 * @param problem why all or part of the message could not be read; null if it is well-formed
 */
public record Payload(List<TypedRow> typed, List<TextRow> texts, String problem) {
  /** A well-formed message without rows. */
  public static final Payload EMPTY = new Payload(List.of(), List.of(), null);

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
}
