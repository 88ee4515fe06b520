package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.session.TypedRow;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** One parsed line. The arrays have one element for each field and are never changed. */
final class Line {
  /**
   * The names, as nodes of a path, and the types of the fields. Similar lines share an instance.
   */
  record Fields(List<String> names, List<TSDataType> types) {}

  /** The position in the text, from 1. */
  final int number;

  final String device;
  final long time;

  /** The part of the timestamp that is not stored. */
  final int droppedNanos;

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
      Fields fields,
      long[] numbers,
      Binary[] texts) {
    this.number = number;
    this.device = device;
    this.time = time;
    this.droppedNanos = droppedNanos;
    this.fields = fields;
    this.numbers = numbers;
    this.texts = texts;
  }

  TypedRow toRow() {
    Object[] values = new Object[numbers.length];
    Arrays.setAll(values, this::value);
    return new TypedRow(device, false, time, fields.names(), fields.types(), Arrays.asList(values));
  }

  private Object value(int field) {
    return switch (fields.types().get(field)) {
      case DOUBLE -> Double.longBitsToDouble(numbers[field]);
      case INT64 -> numbers[field];
      case BOOLEAN -> numbers[field] != 0;
      default -> texts[field];
    };
  }
}
