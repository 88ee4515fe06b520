package io.sluice.storage.tsfile.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files open for reading, a bounded number of them, shared by all threads. Unused files are closed
 * soon, since the disk keeps a removed file as long as it is open. A file that is evicted while it
 * is read is closed afterwards. Thread-safe.
 */
final class OpenFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);
  private static final int VERIFIED_MAX = 100_000;
  static final Duration IDLE_MAX = Duration.ofSeconds(30);

  /** A second attempt, for the case that another thread's interrupt closed the channel. */
  private static final int ATTEMPTS = 2;

  private final boolean verify;
  private final Cache<FileKey, Shared> open;

  /** The files that have been read. */
  private final Cache<Path, Verified> verified =
      Caffeine.newBuilder().maximumSize(VERIFIED_MAX).executor(Runnable::run).build();

  /**
   * @param whole false if the file's blocks are verified when they are read
   */
  private record Verified(FileKey key, boolean whole) {}

  /**
   * @param idleMax a file is closed after this time without a new read
   */
  OpenFiles(int filesMax, boolean verify, Duration idleMax) {
    this.verify = verify;
    this.open =
        Caffeine.newBuilder()
            .maximumSize(filesMax)
            .expireAfterAccess(idleMax)
            .scheduler(Scheduler.systemScheduler())
            .executor(Runnable::run)
            .removalListener((FileKey key, Shared file, RemovalCause cause) -> file.retire())
            .build();
  }

  interface Read<T> {
    T from(OpenTsFile file) throws IOException;
  }

  /**
   * Runs {@code read} with the file open. It gets only verified bytes.
   *
   * @throws CorruptFileException when it is not the file the key says
   */
  <T> T read(FileKey key, Read<T> read) throws IOException {
    for (int attempt = 1; ; attempt++) {
      Shared shared = acquire(key);
      try {
        shared.verifyOnce(key);
        return read.from(shared.file);
      } catch (ClosedChannelException e) {
        // An interrupt closes the channel for all threads, but only the interrupted one gives up.
        open.asMap().remove(key, shared);
        if (attempt == ATTEMPTS || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      } finally {
        shared.release();
      }
    }
  }

  private Shared acquire(FileKey key) throws IOException {
    while (true) {
      Shared shared;
      try {
        shared = open.get(key, this::open);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
      if (shared.acquire()) {
        return shared;
      }
      open.asMap().remove(key, shared);
    }
  }

  private Shared open(FileKey key) {
    try {
      return new Shared(OpenTsFile.open(key.path()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Closes the file with this name; it is verified again when it is read next.
   *
   * @return whether it may have been read since it was last forgotten
   */
  boolean forget(Path path) {
    open.asMap().keySet().removeIf(key -> key.path().equals(path));
    return verified.asMap().remove(path) != null || !verify;
  }

  /** How many files are kept open, about. */
  long count() {
    return open.estimatedSize();
  }

  @Override
  public void close() {
    open.invalidateAll();
  }

  /** One open file with the number of its readers. */
  private final class Shared {
    private final OpenTsFile file;
    private int readers;
    private boolean retired;
    private volatile boolean readable;

    Shared(OpenTsFile file) {
      this.file = file;
    }

    synchronized boolean acquire() {
      if (retired) {
        return false;
      }
      readers++;
      return true;
    }

    synchronized void release() {
      readers--;
      closeIfUnused();
    }

    synchronized void retire() {
      retired = true;
      closeIfUnused();
    }

    private void closeIfUnused() {
      if (retired && readers == 0) {
        try {
          file.close();
        } catch (IOException e) {
          LOG.warn("Could not close {}", file.path(), e);
        }
      }
    }

    /** Further readers of the same file wait until the first one has verified it. */
    void verifyOnce(FileKey key) throws IOException {
      if (!verify || readable) {
        return;
      }
      synchronized (file) {
        if (!readable && !new Verified(key, true).equals(verified.getIfPresent(key.path()))) {
          verified.put(key.path(), new Verified(key, file.verifyReads(key)));
        }
        readable = true;
      }
    }
  }
}
