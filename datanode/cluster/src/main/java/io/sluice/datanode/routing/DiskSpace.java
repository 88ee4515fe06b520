package io.sluice.datanode.routing;

import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node accepts writes. It does not while the disk of its data folder is nearly
 * full, so that logs, manifests and the files of memtables still fit, nor while the backlog of
 * pipes exceeds its limit. Thread-safe.
 */
public final class DiskSpace {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

  /** How often the file system is asked, which would be too slow for every row. */
  private static final long CHECK_EVERY_MS = 100;

  /** A warning is logged when less than this many times the required space is free. */
  private static final int WARN_TIMES = 3;

  /** Space reserved for rows that arrive while memtables are written and files are dropped. */
  private static final long AHEAD_BYTES_MAX = 256L << 20;

  private static final String READ_ONLY =
      "Fail to do non-query operations because system is read-only: ";

  private static final String DISK_FULL = "its disk is nearly full";
  private static final String BACKLOG_FULL = "pipes have too much to send";

  private final FreeBytes source;
  private final long freeBytesMin;
  private final MonotonicClock clock;
  private volatile Memory memory = Memory.NONE;
  private volatile Backlog backlog = Backlog.NONE;
  private volatile Supplier<String> explanation = () -> "";
  private long checkedAtMs = Long.MIN_VALUE;
  private boolean warned;

  /** The reason for refusing writes; null while they are accepted. */
  private volatile String refusal;

  private volatile long freeBytes;
  private volatile boolean full;

  /** The free space of a file system. */
  @FunctionalInterface
  public interface FreeBytes {
    long now() throws IOException;
  }

  /** Memtables that will need disk space. Must not block. */
  public interface Memory {
    Memory NONE =
        new Memory() {
          @Override
          public long bytes() {
            return 0;
          }

          @Override
          public void sealSoon() {}
        };

    long bytes();

    /** Has them sealed soon, which frees log segments. */
    void sealSoon();
  }

  /** The backlog of pipes on this node. Must not block. */
  public interface Backlog {
    Backlog NONE =
        new Backlog() {
          @Override
          public boolean full() {
            return false;
          }

          @Override
          public String text() {
            return "";
          }
        };

    /** Whether it exceeds the operator's limit. */
    boolean full();

    /** For messages: pipe, size and parameter; empty when there is no backlog. */
    String text();
  }

  /**
   * @param folder on the disk to watch
   * @param freeBytesMin with less than this left, the node is read-only
   */
  public DiskSpace(Path folder, long freeBytesMin, MonotonicClock clock) {
    this(freeBytesOf(folder), freeBytesMin, clock);
  }

  /** Finds the file store only once, because that parses the table of all mounts. */
  private static FreeBytes freeBytesOf(Path folder) {
    return new FreeBytes() {
      private FileStore store;

      @Override
      public long now() throws IOException {
        if (store == null) {
          store = Files.getFileStore(folder);
        }
        return store.getUsableSpace();
      }
    };
  }

  public DiskSpace(FreeBytes source, long freeBytesMin, MonotonicClock clock) {
    this.source = source;
    this.freeBytesMin = freeBytesMin;
    this.clock = clock;
  }

  /** Reserves space for the files of memtables from now on. */
  public void keepRoomFor(Memory rows) {
    memory = rows;
  }

  /** Refuses writes from now on while the backlog exceeds its limit. */
  public void limit(Backlog unsent) {
    backlog = unsent;
  }

  /** Appends a text to the messages about a full disk from now on. It must not block. */
  public void explainWith(Supplier<String> text) {
    explanation = text;
  }

  /** Whether writes are refused. */
  public boolean readOnly() {
    return refusal().isPresent();
  }

  /** Returns whether writes are refused for lack of space, and not only because of a backlog. */
  public boolean full() {
    checkSometimes();
    return full;
  }

  /** Why writes are refused, as a message for clients; empty while they are accepted. */
  public Optional<String> refusal() {
    checkSometimes();
    return Optional.ofNullable(refusal);
  }

  /** Returns why writes are refused, without figures that keep changing. */
  public Optional<String> reason() {
    return readOnly()
        ? Optional.of(full ? DISK_FULL + explanation.get() : BACKLOG_FULL)
        : Optional.empty();
  }

  /** Returns how many bytes can be written before writes are refused. */
  public long spareBytes() {
    return freeBytes() - freeBytesMin;
  }

  /** How many bytes should be freed to avoid refusing writes; 0 when there is enough space. */
  public long missingBytes() {
    checkSometimes();
    return Math.max(0, freeBytesMin + aheadBytes() - freeBytes);
  }

  /**
   * Returns whether optional data should go. This precedes {@link #missingBytes} and any refusal.
   */
  public boolean isShort() {
    return freeBytes() < shortBelow(freeBytesMin);
  }

  /**
   * Returns the free bytes below which a disk {@linkplain #isShort is short}, given those below
   * which it is full.
   */
  public long shortBelow(long fullBelow) {
    // While a memtable is written, both it and its file count against the limit.
    return fullBelow + 2 * memory.bytes() + 2 * Math.min(fullBelow, AHEAD_BYTES_MAX);
  }

  private long aheadBytes() {
    return Math.min(freeBytesMin, AHEAD_BYTES_MAX);
  }

  /** Free bytes at the last check. */
  public long freeBytes() {
    checkSometimes();
    return freeBytes;
  }

  private synchronized void checkSometimes() {
    long nowMs = clock.nowMs();
    if (checkedAtMs != Long.MIN_VALUE && nowMs - checkedAtMs < CHECK_EVERY_MS) {
      return;
    }
    checkedAtMs = nowMs;
    try {
      freeBytes = source.now();
    } catch (IOException e) {
      LOG.warn("Cannot tell the free space of the data disk; it stays as it was", e);
      return;
    }
    long neededBytes = freeBytesMin + memory.bytes();
    full = freeBytes < neededBytes;
    if (freeBytes < neededBytes + aheadBytes()) {
      memory.sealSoon();
    }
    warn(neededBytes);
    say(full ? DISK_FULL : backlog.full() ? BACKLOG_FULL : null);
  }

  private void warn(long neededBytes) {
    boolean little = freeBytes < WARN_TIMES * neededBytes;
    if (little && !warned) {
      LOG.warn(
          "{} bytes free on the data disk; this node becomes read-only below {}{}",
          freeBytes,
          neededBytes,
          backlog.text());
    }
    warned = little;
  }

  /**
   * @param why null when writes are accepted
   */
  private void say(String why) {
    boolean before = refusal != null;
    refusal =
        why == null ? null : READ_ONLY + why + backlog.text() + (full ? explanation.get() : "");
    if (before != (refusal != null)) {
      LOG.warn(
          "{} bytes free on the data disk: {}",
          freeBytes,
          refusal == null ? "writable again" : "read-only, " + why + backlog.text());
    }
  }
}
