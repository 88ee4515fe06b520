package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.tsfile.read.PageDecoder;
import java.util.concurrent.Semaphore;

/** The heap that all LOAD statements of a node may use for decoded pages. Thread-safe. */
final class LoadMemory {
  private static final int HEAP_PART = 4;

  private final int bytesMax;
  private final Semaphore freeBytes;

  LoadMemory(int bytesMax) {
    this.bytesMax = bytesMax;
    this.freeBytes = new Semaphore(bytesMax, true);
  }

  /** Allows a quarter of the heap, but no more than the largest page that can be decoded needs. */
  static LoadMemory ofHeap() {
    long part = Runtime.getRuntime().maxMemory() / HEAP_PART;
    return new LoadMemory((int) Math.min(part, 2L * PageDecoder.PLAIN_BYTES_MAX));
  }

  int bytesMax() {
    return bytesMax;
  }

  /** Rejects a run that would not fit even if it had all the memory. */
  void requireFits(PageRun run) throws StatusException {
    if (run.heapBytes() > bytesMax) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          ("Cannot load %s because one page of %s needs %s MB of memory. LOAD may use %s MB: a"
                  + " quarter of the heap, and 256 MB at most. Raise SLUICE_HEAP, or write the file"
                  + " with smaller pages.")
              .formatted(
                  run.file().path(),
                  run.series().key().path(),
                  run.heapBytes() >> 20,
                  bytesMax >> 20));
    }
  }

  /** Waits until the run's memory is free and reserves it. */
  void acquire(PageRun run) throws StatusException {
    requireFits(run);
    try {
      freeBytes.acquire((int) run.heapBytes());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.EXECUTE_ERROR, "the node is stopping", e);
    }
  }

  void release(PageRun run) {
    freeBytes.release((int) run.heapBytes());
  }
}
