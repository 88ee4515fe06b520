package io.sluice.storage.region.store;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.image.SchemaGrowth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the heap that the schemas of a node's regions take, and limits their growth.
 *
 * <p>Only a leader consults the limit, before it appends an entry to the log. Applying an entry
 * never fails for lack of schema memory, so replicas and replays agree whatever their limits are.
 * Thread-safe.
 */
public final class SchemaMemory {
  private static final Logger LOG = LoggerFactory.getLogger(SchemaMemory.class);

  /** The default limit is this fraction of the heap. */
  private static final int HEAP_PART = 3;

  /** Schemas and memtables together may take this fraction of the heap. */
  private static final int SHARED_HEAP_PART = 2;

  /** Memtables may always take this fraction of the heap. */
  private static final int MEMTABLE_HEAP_PART_MIN = 16;

  /** Heap for each series of the one device that a compaction is merging. */
  private static final int MERGED_SERIES_BYTES = 800;

  private static final double WARN_SHARE = 0.8;

  /** After a warning, usage must fall below this share before the next one. */
  private static final double REARM_SHARE = 0.7;

  private static final String REMEDY =
      "Delete series or databases that you do not need, or raise SLUICE_HEAP."
          + " The limit is dn_schema_memory_bytes_max, by default a third of the heap.";

  private final long heapBytes;

  // Changed only under this object's lock.
  private volatile long limitBytes;
  private volatile long usedBytes;
  private long reservedBytes;
  private boolean warned;

  /** Creates an empty account with the default limit for a heap of this size. */
  public SchemaMemory(long heapBytes) {
    this.heapBytes = heapBytes;
    this.limitBytes = heapBytes / HEAP_PART;
  }

  /** Sets the limit; 0 selects the default. Series that exist already are not affected. */
  public synchronized void setLimit(long bytes) {
    limitBytes = bytes == 0 ? heapBytes / HEAP_PART : bytes;
    warnIfNearLimit();
  }

  public long limitBytes() {
    return limitBytes;
  }

  public long usedBytes() {
    return usedBytes;
  }

  /** Returns how much the schemas may still grow; negative if they exceed the limit. */
  public synchronized long freeBytes() {
    return limitBytes - usedBytes - reservedBytes;
  }

  /** Returns the heap that the schemas leave for memtables. */
  long memtableBytesMax() {
    return Math.max(heapBytes / MEMTABLE_HEAP_PART_MIN, heapBytes / SHARED_HEAP_PART - usedBytes);
  }

  /**
   * Reserves memory for an entry until {@link #release} is called, so that concurrent entries
   * cannot exceed the limit together.
   *
   * @param overdraftBytes by how much the entry may exceed the limit
   * @throws StatusException with {@link StatusCode#SERIES_LIMIT} if the growth does not fit
   */
  public synchronized void reserve(SchemaGrowth growth, long overdraftBytes)
      throws StatusException {
    if (growth.heapBytes() > freeBytes() + overdraftBytes) {
      throw limitReached("this region's leader");
    }
    long deviceSeriesMax = Math.max(limitBytes, heapBytes / HEAP_PART) / MERGED_SERIES_BYTES;
    if (growth.deviceSeriesMax() > deviceSeriesMax) {
      throw new StatusException(
          StatusCode.SERIES_LIMIT,
          ("Cannot create new series because one device may have at most %s with this heap."
                  + " Existing series remain writable. Spread the series over several devices, or"
                  + " raise SLUICE_HEAP.")
              .formatted(deviceSeriesMax));
    }
    reservedBytes += growth.heapBytes();
  }

  /** Ends a reservation, after the entry was applied or has failed. */
  public synchronized void release(SchemaGrowth growth) {
    reservedBytes -= growth.heapBytes();
  }

  /** Returns the error for an entry that does not fit on the named node. */
  public static StatusException limitReached(String node) {
    return new StatusException(
        StatusCode.SERIES_LIMIT,
        "Cannot create new series or tags because the schema memory of %s is full. Existing series remain writable. %s"
            .formatted(node, REMEDY));
  }

  /** Records that a region's schema has grown or, if {@code bytes} is negative, shrunk. */
  synchronized void add(long bytes) {
    usedBytes = usedBytes + bytes;
    warnIfNearLimit();
  }

  private void warnIfNearLimit() {
    if (usedBytes < limitBytes * REARM_SHARE) {
      warned = false;
    } else if (usedBytes >= limitBytes * WARN_SHARE && !warned) {
      warned = true;
      LOG.warn(
          "The schema takes {} MB of its limit of {} MB. At the limit, this node rejects new series."
              + " Check whether a client puts changing values, such as ids, into its paths. {}",
          usedBytes >> 20,
          limitBytes >> 20,
          REMEDY);
    }
  }
}
