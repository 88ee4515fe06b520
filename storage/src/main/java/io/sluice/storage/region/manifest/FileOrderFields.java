package io.sluice.storage.region.manifest;

import io.sluice.storage.region.entry.EntryFields;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.image.FileOrders;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The pending orders in a manifest. Each is stored as its log entry: {@code
 * docs/formats/manifest.md}.
 */
final class FileOrderFields {
  private static final int ORDER_BYTES_MIN = Long.BYTES + Integer.BYTES;

  private FileOrderFields() {}

  static void write(DataOutputStream out, FileOrders orders) throws IOException {
    out.writeLong(orders.lastIndex());
    out.writeInt(orders.pending().size());
    for (FileOrders.Order order : orders.pending()) {
      byte[] entry = LogEntryBytes.encode(order.what());
      out.writeLong(order.index());
      out.writeInt(entry.length);
      out.write(entry);
    }
  }

  static FileOrders read(ByteBuffer in) throws IOException {
    long lastIndex = in.getLong();
    List<FileOrders.Order> pending = new ArrayList<>();
    for (int left = EntryFields.readCount(in, ORDER_BYTES_MIN); left > 0; left--) {
      long index = in.getLong();
      byte[] entry = new byte[EntryFields.readCount(in, 1)];
      in.get(entry);
      if (!(LogEntryBytes.decode(ByteBuffer.wrap(entry)) instanceof LogEntry.FileOrder order)) {
        throw new IllegalArgumentException("log entry " + index + " is not a file order");
      }
      pending.add(new FileOrders.Order(index, order));
    }
    return new FileOrders(lastIndex, pending);
  }
}
