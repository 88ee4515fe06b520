package io.sluice.common.backup;

import io.sluice.common.thread.Lane;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs {@code backup-read}, and hands its items to one thread of the node (ADR 114). */
public final class BackupReader implements AutoCloseable {
  private static final long POLL_MS = 200;
  private static final long EXIT_WAIT_MS = 5_000;
  private static final int ITEMS_MAX = 8;

  private final BackupProcess process;
  private final Lane output = Lane.serial("backup-output");
  private final BlockingQueue<BackupItem> items = new ArrayBlockingQueue<>(ITEMS_MAX);
  private volatile boolean ended;
  private volatile IOException failure;

  /** Runs regularly while the caller waits for an item, and can end the wait. */
  @FunctionalInterface
  public interface Waiting<E extends Exception> {
    void run() throws E;
  }

  /**
   * Starts the process.
   *
   * @param running the parameters of the node
   */
  public BackupReader(List<String> options, Map<String, String> running) throws IOException {
    process = new BackupProcess("backup-read", options, running);
    output.execute(this::readOutput);
  }

  private void readOutput() {
    try {
      process.read(line -> BackupItem.parse(line).map(this::offer).isPresent());
    } catch (IOException | RuntimeException e) {
      failure = new IOException(e.getMessage(), e);
    } finally {
      ended = true;
    }
  }

  private BackupItem offer(BackupItem item) {
    try {
      items.put(item);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
    return item;
  }

  /**
   * Returns the next item, or nothing after the last one. The process prepares one file while the
   * caller works on the previous one.
   */
  public <E extends Exception> Optional<BackupItem> next(Waiting<E> waiting) throws IOException, E {
    var watch = new StallWatch(MonotonicClock.SYSTEM.nowMs());
    while (!ended || !items.isEmpty()) {
      BackupItem item = poll();
      if (item != null) {
        if (item.kind() == BackupItem.Kind.FILE) {
          process.signal();
        }
        return Optional.of(item);
      }
      waiting.run();
      process.requireProgress(watch);
    }
    if (failure != null) {
      throw failure;
    }
    return Optional.empty();
  }

  /** Returns all remaining items. */
  public List<BackupItem> all() throws IOException {
    List<BackupItem> all = new ArrayList<>();
    for (Optional<BackupItem> item = next(() -> {}); item.isPresent(); item = next(() -> {})) {
      all.add(item.get());
    }
    return all;
  }

  private BackupItem poll() throws InterruptedIOException {
    try {
      return items.poll(POLL_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Interrupted while reading a backup");
    }
  }

  /** Ends the process, so that the caller can delete its files. */
  @Override
  public void close() {
    NodeRuntime.orAfter(EXIT_WAIT_MS, null, process.kill().thenApply(exited -> null)).join();
    output.shutdownNow();
  }
}
