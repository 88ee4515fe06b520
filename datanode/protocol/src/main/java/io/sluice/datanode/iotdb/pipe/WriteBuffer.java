package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.Tablet;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.utils.Binary;

/**
 * Writes the rows and tablets of one request in groups of a bounded size. The writes of a device
 * keep their order, so that the last value of a timestamp wins. Stops at the first failure.
 */
final class WriteBuffer implements Writes {
  private static final int PENDING_BYTES_MAX = 4 << 20;

  /** An estimate of the heap for one value of a row or one column of a tablet. */
  private static final int COLUMN_BYTES = 256;

  private static final int DEVICES_REMEMBERED_MAX = 10_000;

  private final SessionWriter writer;
  private final List<TypedRow> rows = new ArrayList<>();
  private final List<Tablet> tablets = new ArrayList<>();
  private final Set<String> rowDevices = new HashSet<>();
  private final Set<String> tabletDevices = new HashSet<>();
  private final Set<String> written = new HashSet<>();
  private long pendingBytes;

  /** The device of the write that is in progress or has failed; null for none. */
  private String current;

  WriteBuffer(SessionWriter writer) {
    this.writer = writer;
  }

  @Override
  public void add(TypedRow row) throws StatusException {
    if (tabletDevices.contains(row.device())) {
      flush();
    }
    rows.add(row);
    rowDevices.add(row.device());
    long bytes = row.device().length();
    for (int i = 0; i < row.values().size(); i++) {
      bytes += row.measurements().get(i).length();
      bytes += row.values().get(i) instanceof Binary text ? text.getLength() : 0;
    }
    added(row.values().size(), bytes);
  }

  @Override
  public void add(TextRow row) throws StatusException {
    flush();
    current = row.device();
    check(row.device(), writer.writeTextRows(1, index -> row).get(0));
  }

  @Override
  public void add(Tablet tablet) throws StatusException {
    long bytes = tablet.heapBytes();
    if (rowDevices.contains(tablet.device()) || pendingBytes + bytes > PENDING_BYTES_MAX) {
      flush();
    }
    tablets.add(tablet);
    tabletDevices.add(tablet.device());
    added(0, bytes);
  }

  private void added(int columns, long bytes) throws StatusException {
    pendingBytes += (columns + 1L) * COLUMN_BYTES + bytes;
    if (pendingBytes >= PENDING_BYTES_MAX) {
      flush();
    }
  }

  /** Returns when everything that was added is durable. */
  void flush() throws StatusException {
    if (!rows.isEmpty()) {
      current = rows.get(0).device();
      List<WriteOutcome> outcomes = writer.writeRows(rows.size(), rows::get);
      for (int i = 0; i < rows.size(); i++) {
        check(rows.get(i).device(), outcomes.get(i));
      }
    }
    if (!tablets.isEmpty()) {
      current = tablets.get(0).device();
      List<WriteOutcome> outcomes = writer.writeTablets(tablets);
      for (int i = 0; i < tablets.size(); i++) {
        check(tablets.get(i).device(), outcomes.get(i));
      }
    }
    rows.clear();
    tablets.clear();
    rowDevices.clear();
    tabletDevices.clear();
    pendingBytes = 0;
  }

  private void check(String device, WriteOutcome outcome) throws StatusException {
    current = device;
    // This code is a warning: the points are stored, and the TTL hides some of them.
    if (!outcome.done() && outcome.code() != StatusCode.OUT_OF_TTL) {
      throw new StatusException(
          outcome.code(), "cannot write to %s: %s".formatted(device, outcome.text()));
    }
    current = null;
    if (written.size() < DEVICES_REMEMBERED_MAX) {
      written.add(device);
    }
  }

  /** Returns the devices that have been written, up to a limit. */
  Set<String> writtenDevices() {
    return written;
  }

  /** Returns the device of the write that has failed. */
  Optional<String> failedDevice() {
    return Optional.ofNullable(current);
  }
}
