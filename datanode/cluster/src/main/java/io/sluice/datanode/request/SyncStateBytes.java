package io.sluice.datanode.request;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.SyncBytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** {@link SyncBytes} as binary fields of {@code cluster.thrift}. Pure. */
final class SyncStateBytes {
  private SyncStateBytes() {}

  private interface Writing {
    void to(DataOutputStream out) throws IOException;
  }

  private interface Reading<T> {
    T from(DataInputStream in) throws IOException;
  }

  /** No bytes stand for no record. */
  static byte[] of(AppliedPosition record) {
    return record == null ? new byte[0] : written(out -> SyncBytes.write(out, record));
  }

  static byte[] of(SourceCheckpoint checkpoint) {
    return written(out -> SyncBytes.write(out, checkpoint));
  }

  static byte[] of(PropertyPosition position) {
    return written(position::write);
  }

  static byte[] of(SourceHistory history) {
    return written(history::write);
  }

  static SourceHistory history(byte[] bytes) {
    return read("a source history", bytes, SourceHistory::read);
  }

  static PropertyPosition propertyPosition(byte[] bytes) {
    return read("a property position", bytes, PropertyPosition::read);
  }

  static AppliedPosition record(byte[] bytes) {
    return bytes.length == 0 ? null : read("a record", bytes, SyncBytes::readRecord);
  }

  static SourceCheckpoint checkpoint(byte[] bytes) {
    return read("a source checkpoint", bytes, SyncBytes::readCheckpoint);
  }

  private static byte[] written(Writing writing) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      writing.to(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static <T> T read(String what, byte[] bytes, Reading<T> reading) {
    try {
      return reading.from(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException e) {
      throw new IllegalArgumentException("not " + what, e);
    }
  }
}
