package io.sluice.crash.disk;

import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the changes below one directory of the recorded disk fail for a while, beginning with a
 * chosen one. Thread-safe.
 */
public final class FileFault implements AutoCloseable {
  private static final Map<String, FileFault> BY_DIRECTORY = new ConcurrentHashMap<>();

  private final String directory;
  private final boolean fullDisk;
  private final long durationMs;
  private long changesBefore;
  private String firstFailure;
  private long endMs = Long.MAX_VALUE;

  /**
   * Begins to count changes.
   *
   * @param fullDisk whether only the changes that need space fail, instead of all
   */
  public FileFault(String directory, long changesBefore, boolean fullDisk, long durationMs) {
    this.directory = directory;
    this.changesBefore = changesBefore;
    this.fullDisk = fullDisk;
    this.durationMs = durationMs;
    BY_DIRECTORY.put(directory, this);
  }

  /** Throws if this change of a file must fail. The name is null outside the recorded disk. */
  static void before(String change, String name, boolean needsSpace) throws IOException {
    FileFault fault = name == null ? null : BY_DIRECTORY.get(name.split("/", 2)[0]);
    if (fault != null && (needsSpace || !fault.fullDisk) && fault.strikes(change + " " + name)) {
      throw new FileSystemException(
          name, null, fault.fullDisk ? "No space left on device" : "Input/output error");
    }
  }

  private synchronized boolean strikes(String change) {
    if (changesBefore-- == 0) {
      firstFailure = change;
      endMs = MonotonicClock.SYSTEM.nowMs() + durationMs;
    }
    return firstFailure != null && MonotonicClock.SYSTEM.nowMs() < endMs;
  }

  /** Returns the first change that has failed. */
  public synchronized Optional<String> firstFailure() {
    return Optional.ofNullable(firstFailure);
  }

  /** Ends the fault. */
  @Override
  public void close() {
    BY_DIRECTORY.remove(directory, this);
  }
}
