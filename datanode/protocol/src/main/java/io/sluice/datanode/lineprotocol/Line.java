package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.Origin;
import io.sluice.datanode.write.collision.SentRow;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** One parsed line. The arrays have one element for each field and are never changed. */
final class Line extends SentRow {
  /**
   * The names, as nodes of a path, and the types of the fields. Similar lines share an instance.
   *
   * @param spelling as in {@link Origin}
   */
  record Fields(List<String> names, List<TSDataType> types, long spelling) {}

  /** The position in the text, from 1. */
  final int number;

  final Fields fields;

  /** An INT64, the bits of a DOUBLE, or 0 or 1 for a BOOLEAN. */
  final long[] numbers;

  /** The values of TEXT fields; null if there are none. */
  final Binary[] texts;

  Line(
      int number,
      String device,
      long time,
      int droppedNanos,
      Origin origin,
      Fields fields,
      long[] numbers,
      Binary[] texts) {
    super(device, time, droppedNanos, fields.names(), origin);
    this.number = number;
    this.fields = fields;
    this.numbers = numbers;
    this.texts = texts;
  }

  /** Returns the fields that are not refused. */
  TypedRow toRow() {
    Object[] values = new Object[numbers.length];
    Arrays.setAll(values, this::value);
    return new TypedRow(
        device(),
        false,
        time(),
        accepted(names(), names()),
        accepted(names(), fields.types()),
        accepted(names(), Arrays.asList(values)));
  }

  @Override
  protected Object value(int field) {
    return switch (fields.types().get(field)) {
      case DOUBLE -> Double.longBitsToDouble(numbers[field]);
      case INT64 -> numbers[field];
      case BOOLEAN -> numbers[field] != 0;
      default -> texts[field];
    };
  }
}
