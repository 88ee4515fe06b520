package io.sluice.datanode.iotdb;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.concurrent.Semaphore;

/** The heap that all senders together may use for joined and decompressed requests. Thread-safe. */
public final class RequestMemory {
  private static final int HEAP_PART = 4;
  private static final int BYTES_MAX = 512 << 20;

  private final int bytesMax;
  private final Semaphore freeBytes;

  /** Creates a budget of the given size. */
  public RequestMemory(int bytesMax) {
    this.bytesMax = bytesMax;
    this.freeBytes = new Semaphore(bytesMax);
  }

  /** Allows a quarter of the heap, and 512 MB at most. */
  public static RequestMemory ofHeap() {
    return new RequestMemory(
        (int) Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_PART));
  }

  /** Rejects a request that would not fit even if it had all the memory. */
  public void requireFits(long bytes) throws StatusException {
    if (bytes > bytesMax) {
      throw new StatusException(
          StatusCode.WRITE_REJECTED,
          ("a request needs %s bytes of memory, and the limit is %s. Raise SLUICE_HEAP at the"
                  + " receiver, or create the pipe with 'realtime.mode'='batch'.")
              .formatted(bytes, bytesMax));
    }
  }

  /** Returns an account for one call, which the caller must close. */
  public Lease lease() {
    return new Lease();
  }

  /** The memory of one call. */
  public final class Lease implements AutoCloseable {
    private int bytes;

    /** Does not wait for memory, because a call may need more while it holds some. */
    public byte[] allocate(int length) throws StatusException {
      if (length < 0) {
        throw new StatusException(StatusCode.ILLEGAL_PARAMETER, "a request has a negative length");
      }
      requireFits((long) bytes + length);
      if (!freeBytes.tryAcquire(length)) {
        throw new StatusException(
            StatusCode.WRITE_REJECTED, "other senders are using the memory for large requests");
      }
      bytes += length;
      return new byte[length];
    }

    @Override
    public void close() {
      freeBytes.release(bytes);
    }
  }
}
