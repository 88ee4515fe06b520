package io.sluice.sim.disk;

import java.util.LinkedHashMap;
import java.util.Map;

/** A directory. */
final class SimDirectory extends SimInode {
  final Map<String, SimInode> entries = new LinkedHashMap<>();

  /** Removes the name if the target is null. */
  void set(String name, SimInode target) {
    entries.compute(name, (same, former) -> target);
  }

  @Override
  long size() {
    return 0;
  }
}
