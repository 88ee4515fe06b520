package io.sluice.cli.dump;

import static org.apache.parquet.io.api.Binary.fromConstantByteArray;

import io.sluice.cli.server.ResultRows;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Types;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Converts one column of a result to a nullable Parquet column. Not thread-safe. */
final class ParquetColumn {
  /** The heap that an entry of a dictionary needs in addition to its text. */
  private static final int DICTIONARY_ENTRY_BYTES = 100;

  private final String name;
  private final TSDataType type;
  private final ParquetTimes times;
  private long invalidTexts;

  ParquetColumn(String name, TSDataType type, ParquetTimes times) {
    this.name = name;
    this.type = type;
    this.times = times;
  }

  String name() {
    return name;
  }

  boolean isText() {
    return type == TSDataType.TEXT || type == TSDataType.STRING;
  }

  /** The number of written texts that were not valid UTF-8. */
  long invalidTexts() {
    return invalidTexts;
  }

  PrimitiveType field() {
    Types.PrimitiveBuilder<PrimitiveType> field =
        switch (type) {
          case BOOLEAN -> Types.optional(PrimitiveTypeName.BOOLEAN);
          case INT32 -> Types.optional(PrimitiveTypeName.INT32);
          case INT64 -> Types.optional(PrimitiveTypeName.INT64);
          case FLOAT -> Types.optional(PrimitiveTypeName.FLOAT);
          case DOUBLE -> Types.optional(PrimitiveTypeName.DOUBLE);
          case DATE -> Types.optional(PrimitiveTypeName.INT32).as(LogicalTypeAnnotation.dateType());
          case TIMESTAMP -> times.field();
          case TEXT, STRING ->
              Types.optional(PrimitiveTypeName.BINARY).as(LogicalTypeAnnotation.stringType());
          default -> Types.optional(PrimitiveTypeName.BINARY);
        };
    return field.named(name);
  }

  /**
   * Writes a value as {@code ResultRows.values()} returns it.
   *
   * @return an upper estimate of the heap bytes that the value occupies until its row group ends
   */
  long write(Object value, ColumnWriter writer) {
    // The last two arguments are the repetition level and the definition level.
    if (value == null) {
      writer.writeNull(0, 0);
      return 0;
    }
    switch (type) {
      case BOOLEAN -> writer.write((Boolean) value, 0, 1);
      case INT32 -> writer.write((Integer) value, 0, 1);
      case TIMESTAMP -> writer.write(times.convert((Long) value), 0, 1);
      case INT64 -> writer.write((Long) value, 0, 1);
      case FLOAT -> writer.write((Float) value, 0, 1);
      case DOUBLE -> writer.write((Double) value, 0, 1);
      case DATE -> writer.write((int) ResultRows.date((Integer) value).toEpochDay(), 0, 1);
      default -> {
        byte[] bytes = ((Binary) value).getValues();
        writer.write(fromConstantByteArray(isText() ? validUtf8(bytes) : bytes), 0, 1);
        return (long) DICTIONARY_ENTRY_BYTES + bytes.length;
      }
    }
    return Long.BYTES;
  }

  /** Replaces invalid bytes, because readers reject a whole column for one such text. */
  private byte[] validUtf8(byte[] text) {
    byte[] valid = new String(text, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
    if (!Arrays.equals(text, valid)) {
      invalidTexts++;
    }
    return valid;
  }
}
