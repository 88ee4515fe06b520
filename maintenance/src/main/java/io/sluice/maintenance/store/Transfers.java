package io.sluice.maintenance.store;

import io.sluice.common.thread.Lane;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs a few transfers at once, which hides the latency of a store and bounds the memory. One
 * thread starts them.
 */
public final class Transfers implements AutoCloseable {
  /** The HTTP client of the JDK keeps five connections to a host. */
  private static final int AT_ONCE = 5;

  private final Lane lane = Lane.of("backup-transfer", AT_ONCE, Lane.UNLIMITED);
  private final Semaphore places = new Semaphore(AT_ONCE);
  private final AtomicReference<IOException> failure = new AtomicReference<>();

  /** An upload, a download or a deletion. */
  @FunctionalInterface
  public interface Transfer {
    void run() throws IOException;
  }

  /** Starts a transfer when there is room for it, or throws the failure of an earlier one. */
  public void start(Transfer transfer) throws IOException {
    throwFailure();
    places.acquireUninterruptibly();
    lane.execute(
        () -> {
          try {
            if (failure.get() == null) {
              transfer.run();
            }
          } catch (IOException e) {
            failure.compareAndSet(null, e);
          } catch (RuntimeException | Error e) {
            failure.compareAndSet(null, new IOException(e));
          } finally {
            places.release();
          }
        });
  }

  /** Waits for all transfers, and throws the first failure. */
  public void await() throws IOException {
    drain();
    throwFailure();
  }

  private void drain() {
    places.acquireUninterruptibly(AT_ONCE);
    places.release(AT_ONCE);
  }

  private void throwFailure() throws IOException {
    if (failure.get() != null) {
      throw failure.get();
    }
  }

  @Override
  public void close() {
    drain();
    lane.shutdown();
  }
}
