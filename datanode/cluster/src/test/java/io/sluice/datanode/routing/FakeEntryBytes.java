package io.sluice.datanode.routing;

import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Encodes an entry as its index in a list that both ends share. */
public final class FakeEntryBytes implements EntryBytes {
  private final List<LogEntry> entries = new CopyOnWriteArrayList<>();

  @Override
  public synchronized ByteBuffer encode(LogEntry entry) {
    entries.add(entry);
    return ByteBuffer.allocate(4).putInt(0, entries.size() - 1);
  }

  @Override
  public LogEntry decode(ByteBuffer bytes) throws IOException {
    if (bytes.remaining() != 4) {
      throw new IOException("no entry");
    }
    return entries.get(bytes.getInt(bytes.position()));
  }
}
