package io.sluice.datanode.session;

import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Rows of one device in columnar form. The buffers have the layout of {@link
 * LogEntry.InsertTablet}. They are not copied and must not change until the write has returned.
 * Names are as the client sent them; the session validates them.
 *
 * @param aligned whether a new device is created aligned
 * @param types one for each measurement
 */
public record Tablet(
    String device,
    boolean aligned,
    List<String> measurements,
    List<TSDataType> types,
    int rows,
    LogEntry.TabletLayout layout,
    ByteBuffer times,
    ByteBuffer values) {

  /** Returns the memory that a write reserves for this tablet. */
  public long heapBytes() {
    return RequestCosts.of(this);
  }
}
