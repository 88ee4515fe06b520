package io.sluice.maintenance.backup;

import io.sluice.common.file.DurableFiles;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A copy of one region's directory, as of one log index. */
final class RegionCopy {
  private static final int ATTEMPTS_MAX = 20;

  /** The node writes these before it advances the manifest, so they are read after it. */
  private static final Set<String> STATE_FILES =
      Set.of(
          "founders",
          "incarnation",
          "installed",
          "expired-before",
          "begun",
          "ended-regions",
          "flushed");

  private final RegionFolder folder;
  private final String name;
  private final FileCopier copier;
  private final Path manifest;
  private final long manifestBytes;
  private final long index;
  private final Map<String, StoredFile> files = new HashMap<>();

  private RegionCopy(Path directory, String name, FileCopier copier, Path manifest)
      throws IOException {
    this.folder = new RegionFolder(directory);
    this.name = name;
    this.copier = copier;
    this.manifest = manifest;
    try (InputStream in = Files.newInputStream(manifest)) {
      ManifestListing listing = ManifestListing.read(manifest, folder.files());
      this.manifestBytes = listing.lengthBytes();
      this.index = listing.index();
      // The newest files first, because compaction replaces them soonest.
      for (int i = listing.files().size() - 1; i >= 0; i--) {
        add(listing.files().get(i));
      }
      files.put(name + "/" + manifest.getFileName(), copier.copy(in, manifestBytes));
    }
    files.putAll(copier.copyDirectory(directory, name, STATE_FILES::contains));
  }

  /**
   * Copies the manifest and the files that it lists. If compaction replaces one of them meanwhile,
   * the copy continues with the new manifest.
   *
   * @param name of the directory in the backup
   * @return nothing if the region is being created or removed
   */
  static Optional<RegionCopy> take(Path directory, String name, FileCopier copier)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      if (isBeingRemoved(directory)) {
        return Optional.empty();
      }
      if (Files.exists(directory.resolve("incoming"))) {
        throw new NodeChangedException(directory + " is being replaced by the leader's copy");
      }
      try {
        Optional<Path> manifest = Manifest.newestIn(directory);
        if (manifest.isPresent()) {
          return Optional.of(new RegionCopy(directory, name, copier, manifest.get()));
        }
        if (DurableFiles.bytesBelow(new RegionFolder(directory).files()) == 0) {
          return Optional.empty();
        }
        throw new NoSuchFileException("The manifest in " + directory);
      } catch (NoSuchFileException e) {
        if (attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  private static boolean isBeingRemoved(Path directory) {
    return Files.exists(directory.resolve("ended"))
        || Files.exists(directory.resolve("unfinished"))
        || !Files.exists(directory);
  }

  /**
   * Adds the files that the log's entries load between the manifest and {@code endIndex}. Each of
   * them is still staged, or else the manifest has listed it since.
   *
   * @return false if one of them is gone; the region must then be copied again
   */
  boolean addLoadedFiles(long endIndex) throws IOException {
    try {
      files.putAll(copier.copyDirectory(folder.staging(), name + "/staging", file -> true));
      Path current = Manifest.newestIn(folder.root()).orElse(manifest);
      if (current.equals(manifest) && Files.size(manifest) == manifestBytes) {
        return true;
      }
      ManifestListing listing = ManifestListing.read(current, folder.files());
      for (SealedFile file : listing.loaded()) {
        if (index < file.end() && file.end() <= endIndex) {
          add(file);
        }
      }
      return listing.baseIndex() <= index;
    } catch (NoSuchFileException e) {
      // The restored node removes a dropped region, whichever files it has.
      return isBeingRemoved(folder.root());
    }
  }

  private void add(SealedFile file) throws IOException {
    String fileName = name + "/files/" + file.path().getFileName();
    files.put(fileName, copier.copySealed(file, fileName));
  }

  /** Whether a node can open this copy with a log that ends at {@code endIndex} (ADR 35). */
  boolean isCoveredBy(long endIndex) throws IOException {
    return index <= endIndex || IncomingImage.installedIndex(folder.root()).orElse(-1) == index;
  }

  /** Returns the log index of the manifest. */
  long index() {
    return index;
  }

  Map<String, StoredFile> files() {
    return files;
  }
}
