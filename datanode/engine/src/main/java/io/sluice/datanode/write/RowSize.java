package io.sluice.datanode.write;

import io.sluice.storage.region.entry.LogEntry;
import org.apache.tsfile.utils.Binary;

/** Estimates the size of a row in a log entry. */
public final class RowSize {
  private static final int ROW_BYTES = 32;
  private static final int COLUMN_BYTES = 24;

  private RowSize() {}

  public static long estimate(LogEntry.Row row) {
    long bytes = ROW_BYTES + row.device().length();
    for (int i = 0; i < row.values().size(); i++) {
      bytes += COLUMN_BYTES + row.columns().get(i).measurement().length();
      if (row.values().get(i) instanceof Binary binary) {
        bytes += binary.getLength();
      }
    }
    return bytes;
  }
}
