package io.sluice.datanode.replication.raft;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import io.sluice.storage.region.entry.LogEntry.Row;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.TabletDecoder;
import io.sluice.storage.region.memtable.TabletSplit;
import io.sluice.storage.region.memtable.TabletTooLargeException;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes an entry ready to be proposed: encoded, its points worked out, cut when it is too large for
 * the log. Writes become several entries, applied one by one: together they do what the whole
 * would. What cannot be cut so, a single row or a file of very many series, becomes parts of one
 * entry.
 */
public final class EntryEncoder {
  /** Encoded entries that may stand together in one of the log. */
  public static final int BATCH_BYTES_MAX = RatisSettings.ENTRY_BYTES_MAX;

  /** A tablet's part leaves this much for names and types of its columns. */
  private static final int TABLET_HEAD_BYTES = RatisSettings.ENTRY_BYTES_MAX / 4;

  /** Times and values of the largest row. */
  private static final int ROW_BYTES_MAX = 3 << 20;

  /** Largest encoded write of a client that is not cut by rows. */
  private static final int WRITE_BYTES_MAX = 4 << 20;

  /** A column's name length, type, encoding and compression. */
  private static final int COLUMN_BYTES = 7;

  /** Heap of a single row with a few columns, encoded and worked out. */
  private static final long ROW_BYTES = 1024;

  private EntryEncoder() {}

  /**
   * An entry.
   *
   * @param messages one, or its parts, between which nothing may stand in the log
   */
  public record Prepared(List<EncodedEntry> messages, int bytes) {}

  /** Encodes an entry of a few numbers, which no limit can reject. */
  public static Prepared prepareSmall(LogEntry entry) {
    try {
      return prepare(entry).get(0);
    } catch (StatusException e) {
      throw new IllegalArgumentException("not a small entry: " + entry, e);
    }
  }

  /**
   * @throws StatusException when the entry cannot be written at all: its bytes are not what it
   *     says, or a single row is too large
   */
  public static List<Prepared> prepare(LogEntry entry) throws StatusException {
    return prepare(entry, /* alone= */ false);
  }

  /** Like {@link #prepare(LogEntry)}; see {@link LogEntryBytes#encode(LogEntry, boolean)}. */
  public static List<Prepared> prepare(LogEntry entry, boolean alone) throws StatusException {
    List<Prepared> parts = new ArrayList<>(1);
    try {
      prepare(entry, alone, parts);
    } catch (MalformedTabletException | TabletTooLargeException e) {
      throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
    }
    return parts;
  }

  /** Heap the entry will take on its way, from what it says of itself. */
  public static long heapBytes(LogEntry entry) {
    if (entry instanceof InsertTablet tablet) {
      return payloadBytes(tablet) + TabletDecoder.decodedBytes(tablet);
    }
    if (entry instanceof LogEntry.LoadRows load) {
      return new RowBatch(load.columns()).weight();
    }
    return entry instanceof InsertRows rows ? rows.rows().size() * ROW_BYTES : 0;
  }

  private static void prepare(LogEntry entry, boolean alone, List<Prepared> parts)
      throws MalformedTabletException, TabletTooLargeException, StatusException {
    if (entry instanceof InsertTablet tablet && tablet.rows() > 0) {
      long bytesMax = payloadBytesMax(tablet);
      if (payloadBytes(tablet) > bytesMax) {
        for (InsertTablet part : cut(tablet, bytesMax)) {
          prepareWhole(part, alone, parts);
        }
        return;
      }
    }
    prepareWhole(entry, alone, parts);
  }

  /**
   * By rows, into as many tablets as a write may have parts: larger ones than asked for if need be.
   */
  private static List<InsertTablet> cut(InsertTablet tablet, long bytesMax)
      throws MalformedTabletException, TabletTooLargeException, StatusException {
    // Uneven rows make up to twice as many.
    long most = Math.max(bytesMax, 2 * payloadBytes(tablet) / WritePart.PARTS_MAX);
    while (true) {
      most = Math.min(most, ROW_BYTES_MAX);
      List<InsertTablet> parts = TabletSplit.byRows(tablet, most, ROW_BYTES_MAX);
      if (parts.size() <= WritePart.PARTS_MAX) {
        return parts;
      }
      if (most == ROW_BYTES_MAX) {
        throw new StatusException(
            StatusCode.ILLEGAL_PARAMETER,
            "a tablet of %d rows and %d bytes is too large: write fewer rows at once"
                .formatted(tablet.rows(), payloadBytes(tablet)));
      }
      most *= 2;
    }
  }

  private static void prepareWhole(LogEntry entry, boolean alone, List<Prepared> parts)
      throws MalformedTabletException, TabletTooLargeException, StatusException {
    byte[] bytes = LogEntryBytes.encode(entry, alone);
    if (bytes.length <= RatisSettings.ENTRY_BYTES_MAX) {
      List<WrittenPoints> points = WrittenPoints.of(entry);
      parts.add(new Prepared(List.of(new EncodedEntry(bytes, entry, points)), bytes.length));
    } else if (entry instanceof InsertRows rows && rows.rows().size() > 1) {
      List<Row> all = rows.rows();
      int half = all.size() / 2;
      prepareWhole(new InsertRows(List.copyOf(all.subList(0, half))), alone, parts);
      prepareWhole(new InsertRows(List.copyOf(all.subList(half, all.size()))), alone, parts);
    } else {
      checkLength(entry, bytes.length);
      List<EncodedEntry> messages =
          EntryParts.cut(bytes, RatisSettings.ENTRY_BYTES_MAX).stream()
              .map(part -> new EncodedEntry(part, null, null))
              .toList();
      parts.add(new Prepared(messages, bytes.length));
    }
  }

  private static void checkLength(LogEntry entry, int bytes) throws StatusException {
    boolean write = entry instanceof InsertTablet || entry instanceof InsertRows;
    int bytesMax = write ? WRITE_BYTES_MAX : EntryParts.ENTRY_BYTES_MAX;
    if (bytes > bytesMax) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "a log entry of " + bytes + " bytes; at most " + bytesMax + " can be written at once");
    }
  }

  private static long payloadBytes(InsertTablet tablet) {
    return (long) tablet.times().remaining() + tablet.values().remaining();
  }

  /** Each part repeats the columns' names: of a wide tablet it has more rows than would fit. */
  private static long payloadBytesMax(InsertTablet tablet) {
    long headBytes = 0;
    for (SeriesSpec column : tablet.columns()) {
      headBytes += column.measurement().length() + COLUMN_BYTES;
    }
    long fits = RatisSettings.ENTRY_BYTES_MAX - TABLET_HEAD_BYTES;
    return Math.min(ROW_BYTES_MAX, Math.max(fits, 4 * headBytes));
  }
}
