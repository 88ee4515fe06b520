package io.sluice.datanode.http;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Memory that all requests of the node share. Nobody waits for it: a request that does not get its
 * part fails, and its client retries. Thread-safe.
 */
final class MemoryBudget {
  private final String purpose;
  private final long bytesMax;
  private final long shareBytesMax;
  private final Supplier<HttpException> shareTooLarge;
  private final AtomicLong used = new AtomicLong();
  private final AtomicLong usedByDownloads = new AtomicLong();

  MemoryBudget(
      String purpose, long bytesMax, long shareBytesMax, Supplier<HttpException> shareTooLarge) {
    this.purpose = purpose;
    this.bytesMax = bytesMax;
    this.shareBytesMax = shareBytesMax;
    this.shareTooLarge = shareTooLarge;
  }

  long usedBytes() {
    return used.get();
  }

  /** The part of one request. One thread at a time may use it. */
  final class Share implements AutoCloseable {
    private long held;
    private boolean download;

    /**
     * Marks an empty share that a slow client can hold for long. Such shares can fill the budget,
     * so the others may then exceed it by an eighth.
     */
    void markAsDownload() {
      download = true;
    }

    void reserve(long bytes) throws HttpException {
      if (held + bytes > shareBytesMax) {
        throw shareTooLarge.get();
      }
      long extraBytes = download ? 0 : Math.min(usedByDownloads.get(), bytesMax / 8);
      if (used.addAndGet(bytes) > bytesMax + extraBytes) {
        used.addAndGet(-bytes);
        throw HttpException.overloaded(
            "The %d bytes of memory for HTTP %s are in use. Retry later."
                .formatted(bytesMax, purpose));
      }
      held += bytes;
      usedByDownloads.addAndGet(download ? bytes : 0);
    }

    long bytesMax() {
      return shareBytesMax;
    }

    void release(long bytes) {
      held -= bytes;
      usedByDownloads.addAndGet(download ? -bytes : 0);
      used.addAndGet(-bytes);
    }

    @Override
    public void close() {
      release(held);
    }
  }
}
