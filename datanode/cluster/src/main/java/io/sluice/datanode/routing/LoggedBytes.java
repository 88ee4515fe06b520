package io.sluice.datanode.routing;

import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Encodes entries for other nodes in the same way as in the log. */
public final class LoggedBytes implements EntryBytes {
  @Override
  public ByteBuffer encode(LogEntry entry) {
    return ByteBuffer.wrap(LogEntryBytes.encode(entry));
  }

  @Override
  public LogEntry decode(ByteBuffer bytes) throws IOException {
    return LogEntryBytes.decode(bytes);
  }
}
