package io.sluice.storage.region.replica;

import io.sluice.storage.region.entry.LogEntry;
import java.util.List;

/** The entries that must precede the first write to a new region. Must not block or take locks. */
@FunctionalInterface
public interface FirstEntries {
  FirstEntries NONE = database -> List.of();

  /** Returns small entries that have no effect if they are repeated. */
  List<LogEntry> of(String database);
}
