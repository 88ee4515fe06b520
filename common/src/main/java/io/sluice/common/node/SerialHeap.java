package io.sluice.common.node;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import javax.management.NotificationEmitter;

/**
 * Keeps the heap of the serial collector in proportion to the live data.
 *
 * <p>Java 17 and 21 run a full collection whenever the old generation has had to grow, and then
 * size it by the live data. Java 25 lets it grow until it reaches its maximum, so that garbage
 * would fill a quarter of the machine's memory. This class restores the earlier rule.
 */
final class SerialHeap {
  private static final int LAST_JAVA_WITH_THE_RULE = 21;
  private static final String OLD_GENERATION = "Tenured Gen";
  private static final String YOUNG_COLLECTOR = "Copy";

  private SerialHeap() {}

  /** Applies the rule from now on. It does nothing with another collector. */
  static void collectAfterGrowth() {
    if (Runtime.version().feature() > LAST_JAVA_WITH_THE_RULE) {
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().equals(OLD_GENERATION))
          .forEach(SerialHeap::watch);
    }
  }

  private static void watch(MemoryPoolMXBean old) {
    for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector.getName().equals(YOUNG_COLLECTOR)
          && collector instanceof NotificationEmitter collections) {
        collections.addNotificationListener((event, none) -> collectIfGrown(old), null, null);
      }
    }
  }

  private static void collectIfGrown(MemoryPoolMXBean old) {
    if (old.getUsage().getCommitted() > old.getCollectionUsage().getCommitted()) {
      System.gc();
    }
  }
}
