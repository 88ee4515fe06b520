package io.sluice.datanode.replication.replica;

import io.sluice.storage.region.store.RegionStore.Unsealed;
import java.util.UUID;

/** Decides when a leader proposes a seal. One proposal at a time. Thread-safe. */
final class SealTimer {
  private static final long NEVER = Long.MIN_VALUE;

  /** Each is a file to open for every reader, and only a seal lets them be merged. */
  static final int LOADED_FILES_MAX = 16;

  /** A failed flush is tried again after this. */
  static final long FLUSH_RETRY_MS = 1_000;

  /** Limits the rows that a pipe repeats if it has to send a begun range as a file. */
  static final long STREAMED_AGE_MS_MAX = 600_000;

  /** While memory is short, even small memtables of this age are sealed. */
  static final long PRESSED_AGE_MS = 60_000;

  /** With fewer points in each series, a file would consist mostly of its index. */
  static final int SPARED_POINTS_PER_SERIES_MIN = 120;

  private final RegionOptions options;
  private final SealPace pace;
  private final UUID region;
  private final Object log;
  private final Runnable tickSoon;
  private boolean asked;
  private boolean proposed;
  private boolean flushFailed;
  private long dataSinceMs = NEVER;
  private long askedSinceMs = NEVER;
  private long retryAtMs = NEVER;

  /** How short the node is of memory for memtables. */
  enum Pressure {
    NONE(Long.MAX_VALUE),
    /** Memory suffices, but a small box is to use less. */
    MILD(Long.MAX_VALUE),
    TIGHT(1 << 20),
    NEARLY_FULL(1 << 20),
    FULL(1);

    /** A memtable of this size is sealed at once, for the sake of the others. */
    private final long bytes;

    Pressure(long bytes) {
      this.bytes = bytes;
    }
  }

  /**
   * Creates a timer that runs {@code tickSoon} while a seal is about to become due.
   *
   * @param log identifies the region's log
   */
  SealTimer(UUID region, Object log, RegionOptions options, SealPace pace, Runnable tickSoon) {
    this.region = region;
    this.log = log;
    this.tickSoon = tickSoon;
    this.options = options;
    this.pace = pace;
  }

  /** Counts the region among those that write, if it has rows. Followers call this too. */
  void observe(long nowMs, Unsealed unsealed) {
    if (unsealed.data()) {
      pace.logs().writes(region, log, nowMs);
    }
  }

  /** Somebody waits for what is in memory. */
  synchronized void soon() {
    asked = true;
    tickSoon.run();
  }

  /**
   * Whether to propose a seal now; if so, {@link #sealed} must follow.
   *
   * @param logBytes proposed since the last seal
   */
  synchronized boolean due(long nowMs, Unsealed unsealed, long logBytes, Pressure pressure) {
    observe(nowMs, unsealed);
    if (proposed) {
      return false;
    }
    if (!unsealed.data()) {
      // Whoever asked stays heard: rows may have come since unsealed was looked at.
      dataSinceMs = NEVER;
      askedSinceMs = NEVER;
    } else if (dataSinceMs == NEVER) {
      dataSinceMs = nowMs;
    }
    if (asked && unsealed.data() && askedSinceMs == NEVER) {
      askedSinceMs = nowMs;
    }
    long ageMs = dataSinceMs == NEVER ? -1 : nowMs - dataSinceMs;
    long ageMsMax =
        Math.min(options.sealAgeMs(), unsealed.streamed() ? STREAMED_AGE_MS_MAX : Long.MAX_VALUE);
    long heldLogBytes = unsealed.anything() ? logBytes : -1;
    long logBytesMax = pace.logs().bytes(log, options);
    // A range that is not streamed is sent as its file, and small files need more bytes per point.
    boolean cheap =
        unsealed.streamed() && unsealed.pointsPerSeries() >= SPARED_POINTS_PER_SERIES_MIN;
    boolean pressed = pressure == Pressure.NEARLY_FULL || (pressure == Pressure.MILD && cheap);
    boolean wanted =
        ageMs >= ageMsMax || heldLogBytes >= logBytesMax || pressed && ageMs >= PRESSED_AGE_MS;
    boolean urgent =
        unsealed.largestBytes() >= options.sealBytes()
            || unsealed.memtableBytes() >= pressure.bytes
            || askedSinceMs != NEVER && nowMs - askedSinceMs >= options.sealSoonMs()
            || unsealed.loadedFiles() >= LOADED_FILES_MAX
            || ageMs / 2 >= ageMsMax
            || heldLogBytes / 2 >= logBytesMax;
    proposed = urgent || wanted && pace.tryBegin(nowMs);
    if (proposed) {
      dataSinceMs = NEVER;
      askedSinceMs = NEVER;
      asked = false;
    } else if (wanted || askedSinceMs != NEVER || pressure == Pressure.FULL) {
      tickSoon.run();
    }
    return proposed;
  }

  /** The proposal has come to its end, whatever it was. */
  synchronized void sealed() {
    proposed = false;
  }

  synchronized void flushFailed() {
    flushFailed = true;
  }

  synchronized void flushed() {
    flushFailed = false;
    retryAtMs = NEVER;
  }

  /** Whether a failed flush is to be tried again now; true once per failure. */
  synchronized boolean retryDue(long nowMs) {
    if (!flushFailed) {
      return false;
    }
    if (retryAtMs == NEVER) {
      retryAtMs = nowMs + FLUSH_RETRY_MS;
    }
    if (nowMs < retryAtMs) {
      return false;
    }
    flushFailed = false;
    retryAtMs = NEVER;
    return true;
  }
}
