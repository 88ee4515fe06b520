package io.sluice.datanode.replication.catchup;

import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** An image that is being copied, and the log behind it, which stays for whoever copies. */
public final class PinnedSnapshot implements DurableImage {
  private final DurableImage image;
  private final List<Entry> entries;
  private final LogRetention retention;
  private final long hold;
  private final MonotonicClock clock;

  private PinnedSnapshot(
      DurableImage image,
      List<Entry> entries,
      LogRetention retention,
      long hold,
      MonotonicClock clock) {
    this.image = image;
    this.entries = entries;
    this.retention = retention;
    this.hold = hold;
    this.clock = clock;
  }

  /**
   * @param heldIndex the log stays from here on; at most the index of the image
   * @param corrupt names of files that are not given away: the node that copies the image finds
   *     that it is not whole
   */
  public static PinnedSnapshot open(
      RegionStore store,
      long heldIndex,
      LogRetention retention,
      MonotonicClock clock,
      Predicate<String> corrupt)
      throws IOException {
    long hold = retention.copying(heldIndex, clock.nowMs());
    boolean opened = false;
    try {
      DurableImage image = store.openImage();
      opened = true;
      List<Entry> whole =
          image.entries().stream().filter(entry -> !corrupt.test(entry.name())).toList();
      return new PinnedSnapshot(image, whole, retention, hold, clock);
    } finally {
      if (!opened) {
        retention.drop(hold);
      }
    }
  }

  @Override
  public List<Entry> entries() {
    return entries;
  }

  @Override
  public void close() {
    retention.copied(hold, clock.nowMs());
    image.close();
  }
}
