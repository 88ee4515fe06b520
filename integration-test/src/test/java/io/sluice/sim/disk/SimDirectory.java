package io.sluice.sim.disk;

import java.util.Map;
import java.util.TreeMap;

/** A directory. */
final class SimDirectory extends SimInode {
  final Map<String, SimInode> entries = new TreeMap<>();

  /** Removes the name if the target is null. */
  void set(String name, SimInode target) {
    entries.compute(name, (same, former) -> target);
  }

  @Override
  long size() {
    return 0;
  }
}
