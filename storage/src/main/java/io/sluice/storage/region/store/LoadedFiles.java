package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The files of LoadFile entries, from their staged names to their names in the region. The applying
 * thread links them; any thread may look for one.
 */
final class LoadedFiles {
  /** Limit of remembered comparisons. */
  private static final int COMPARED_MAX = 1_000;

  private final RegionFolder folder;
  private final MissingFiles missing;
  private final Supplier<Set<String>> pending;

  /** Set once the log was replayed: until then a staged file may be needed by a later entry. */
  private volatile boolean live;

  /**
   * Staged files whose bytes were compared just now, so that the applying thread need not read them
   * again.
   */
  private final Set<Staged> compared = ConcurrentHashMap.newKeySet();

  private record Staged(String name, long lengthBytes, int crc32c) {}

  /**
   * @param pending names that ranges not yet durable still need
   */
  LoadedFiles(RegionFolder folder, MissingFiles missing, Supplier<Set<String>> pending) {
    this.folder = folder;
    this.missing = missing;
    this.pending = pending;
  }

  /**
   * Makes the file part of the region. Hard-links, never moves: until the range is durable a replay
   * needs the staged name again.
   */
  SealedFile link(long index, LogEntry.LoadFile load) throws IOException {
    Path target = folder.loaded(index);
    Path staged = folder.staged(load.stagedName());
    if (!whole(target, load.lengthBytes(), load.crc32c())) {
      Files.deleteIfExists(target);
      if (!known(load) && !whole(staged, load.lengthBytes(), load.crc32c())) {
        // A backup has no staged name for a file that became durable while it was taken.
        Path unlisted = new UnlistedFiles(folder).pathOf(target);
        if (whole(unlisted, load.lengthBytes(), load.crc32c())) {
          staged = unlisted;
        } else {
          missing.fetch(index, load, staged);
        }
      }
      Files.createLink(target, staged);
    }
    return new SealedFile(
        index - 1, index, target, load.lengthBytes(), load.crc32c(), load.range(), load.route());
  }

  private boolean known(LogEntry.LoadFile load) throws IOException {
    Path staged = folder.staged(load.stagedName());
    return compared.remove(new Staged(load.stagedName(), load.lengthBytes(), load.crc32c()))
        && Files.isRegularFile(staged)
        && Files.size(staged) == load.lengthBytes();
  }

  /** Removes the file of a refused changeset, unless the sender will try again. */
  void refused(LogEntry.LoadFile load, ApplyResult result) throws IOException {
    if (live
        && !(result instanceof ApplyResult.AppliedPositionMismatch)
        && !pending.get().contains(load.stagedName())) {
      Files.deleteIfExists(folder.staged(load.stagedName()));
    }
  }

  /** Removes staged names whose files are listed in a durable manifest by now. */
  void durable(Iterable<String> stagedNames) throws IOException {
    for (String name : stagedNames) {
      Files.deleteIfExists(folder.staged(name));
    }
  }

  /** See {@link RegionStore#goLive}. */
  void goLive() throws IOException {
    if (!live) {
      folder.sweepStaging(pending.get());
      live = true;
    }
  }

  boolean staged(LogEntry.LoadFile load) throws IOException {
    return staged(new Staged(load.stagedName(), load.lengthBytes(), load.crc32c()));
  }

  private boolean staged(Staged file) throws IOException {
    boolean whole = whole(folder.staged(file.name()), file.lengthBytes(), file.crc32c());
    if (whole) {
      if (compared.size() >= COMPARED_MAX) {
        compared.clear();
      }
      compared.add(file);
    }
    return whole;
  }

  /** See {@link io.sluice.storage.region.replica.LocalRegion#loadFile}. */
  Optional<Path> find(RegionImage image, String stagedName, long lengthBytes, int crc32c)
      throws IOException {
    if (staged(new Staged(stagedName, lengthBytes, crc32c))) {
      return Optional.of(folder.staged(stagedName));
    }
    for (SealedFile file : image.files()) {
      if (file.loaded()
          && file.lengthBytes() == lengthBytes
          && file.crc32c() == crc32c
          && whole(file.path(), lengthBytes, crc32c)) {
        return Optional.of(file.path());
      }
    }
    return Optional.empty();
  }

  /** Whether the file has this length and checksum. */
  static boolean whole(Path file, long lengthBytes, int crc32c) throws IOException {
    return Files.isRegularFile(file)
        && Files.size(file) == lengthBytes
        && DurableFiles.crc32c(file) == crc32c;
  }
}
