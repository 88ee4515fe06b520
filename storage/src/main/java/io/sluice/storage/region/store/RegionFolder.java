package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.BlockChecksums;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The layout of a region's folder: {@code manifest-N} at the top, sealed files in {@code files/},
 * files of LoadFile entries not yet applied in {@code staging/}. See {@code
 * docs/formats/region-folder.md}.
 */
public record RegionFolder(Path root) {
  private static final Logger LOG = LoggerFactory.getLogger(RegionFolder.class);

  static final String FILES = "files";

  /** The names that this class gives to files in {@link #files}, also while they are written. */
  private static final Pattern REPAIRED = Pattern.compile("\\.repaired-(\\d+)\\.tsfile$");

  private static final Pattern OWN_FILE =
      Pattern.compile(
          "\\d{20}(\\.loaded|\\.merged-\\d+-\\d+|\\.repaired-\\d+)?\\.tsfile"
              + "(\\.crc|(\\.index)?\\.unfinished)?");

  public Path files() {
    return root.resolve(FILES);
  }

  /** Open images that peers copy. */
  Path images() {
    return root.resolve("images");
  }

  /** A peer's image while it is copied. */
  Path arriving() {
    return root.resolve("arriving");
  }

  /** Files of a peer's image that have been copied and checked. They outlast a failed attempt. */
  Path copied() {
    return root.resolve("copied");
  }

  /** A complete image of a peer, to be put in place. */
  Path incoming() {
    return root.resolve("incoming");
  }

  /** Files of a peer that are to replace corrupt ones. */
  Path repairing() {
    return root.resolve("repairing");
  }

  /** Corrupt files that were replaced, kept for the operator, who may remove them. */
  Path corrupt() {
    return root.resolve("rotten");
  }

  public Path staging() {
    return root.resolve("staging");
  }

  /** Holds the log index of the last image that was put in place. */
  Path installed() {
    return root.resolve("installed");
  }

  /** Exists from a restore until the region's next epoch. */
  public Path restoredMark() {
    return root.resolve("restored");
  }

  void unmarkRestored() {
    try {
      Files.deleteIfExists(restoredMark());
    } catch (IOException e) {
      LOG.warn(
          "Cannot delete {}. The next start seals the region's rows again.", restoredMark(), e);
    }
  }

  /** Creates missing folders. They become durable with the first durable file in them. */
  void create() throws IOException {
    for (Path folder : List.of(files(), staging())) {
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(folder);
      }
    }
  }

  /** The file of a sealed memtable whose range ends at {@code end}. */
  public Path sealed(long end) {
    return files().resolve(String.format("%020d.tsfile", end));
  }

  /** The file that the LoadFile entry at {@code index} brought. */
  Path loaded(long index) {
    return files().resolve(String.format("%020d", index) + SealedFile.LOADED_SUFFIX);
  }

  /**
   * A name for the result of a merge. It differs from that of earlier attempts, which a manifest
   * may list whose last write seemed to fail.
   */
  Path merged(long end, long orderIndex) {
    return fresh(number -> String.format("%020d.merged-%d-%d.tsfile", end, orderIndex, number));
  }

  /**
   * A name for a file that replaces others. Its number exceeds theirs, because the removal of a
   * missing file with the same name would delete the replacement.
   */
  Path repaired(long end, List<SealedFile> replaced) {
    int first =
        replaced.stream()
            .map(file -> REPAIRED.matcher(file.path().toString()))
            .mapToInt(name -> name.find() ? Integer.parseInt(name.group(1)) + 1 : 0)
            .max()
            .orElse(0);
    return fresh(number -> String.format("%020d.repaired-%d.tsfile", end, first + number));
  }

  /**
   * Gives a corrupt file a second name, under which it is kept when it is removed from the region's
   * files.
   */
  Path keepCorrupt(Path file) throws IOException {
    Files.createDirectories(corrupt());
    String name = file.getFileName().toString();
    Path kept = fresh(corrupt(), number -> number == 0 ? name : name + "-" + number);
    if (Files.exists(file)) {
      Files.createLink(kept, file);
      DurableFiles.syncFolder(corrupt());
    }
    return kept;
  }

  private Path fresh(IntFunction<String> name) {
    return fresh(files(), name);
  }

  private static Path fresh(Path folder, IntFunction<String> name) {
    for (int number = 0; ; number++) {
      Path path = folder.resolve(name.apply(number));
      if (!Files.exists(path)) {
        return path;
      }
    }
  }

  /** Returns the place of a file that waits for its LoadFile entry. */
  public Path staged(String name) {
    return staging().resolve(name);
  }

  /**
   * Compares the folder with the manifest. Listed files must exist. Others were never durable and
   * are removed: replaying the log creates them again, for loaded files from their staged names.
   * Those that are newer than the manifest become {@link UnlistedFiles} until then.
   */
  void reconcile(List<SealedFile> listed, long durableIndex) throws IOException {
    Set<Path> keep = new HashSet<>();
    for (SealedFile file : listed) {
      if (LostFiles.isLost(file)) {
        throw new RegionRefusedException(
            file.path()
                + " is missing or not "
                + file.lengthBytes()
                + " bytes long, but the manifest lists it; bring it back from a backup");
      }
      keep.add(file.path().getFileName());
      keep.add(BlockChecksums.pathOf(file.path().getFileName()));
    }
    try (DirectoryStream<Path> present = Files.newDirectoryStream(files())) {
      for (Path file : present) {
        if (keep.contains(file.getFileName())) {
          continue;
        }
        if (Files.isDirectory(file) || !OWN_FILE.matcher(file.getFileName().toString()).matches()) {
          LOG.info("Ignoring {}: it is not a file that Sluice created", file);
        } else if (isAfter(file, durableIndex)) {
          new UnlistedFiles(this).keep(file);
        } else {
          LOG.info("removing {}: no durable range lists it", file);
          Files.delete(file);
        }
      }
    }
  }

  /** Whether this is a complete file of a range that ends after {@code index}. */
  private static boolean isAfter(Path file, long index) {
    String name = file.getFileName().toString();
    return name.endsWith(".tsfile") && name.compareTo(String.format("%020d", index + 1)) > 0;
  }

  /** Removes a file that the region does not need any more. */
  void remove(Path file, Consumer<Path> removed) {
    try {
      Files.deleteIfExists(file);
      removed.accept(file);
      Files.deleteIfExists(BlockChecksums.pathOf(file));
    } catch (IOException e) {
      LOG.warn("{} is no more part of the region and stays until the next start", file, e);
    }
  }

  /** Removes staged files whose names are not in {@code needed}. */
  void sweepStaging(Set<String> needed) throws IOException {
    try (DirectoryStream<Path> staged = Files.newDirectoryStream(staging())) {
      for (Path file : staged) {
        if (!needed.contains(file.getFileName().toString()) && !Files.isDirectory(file)) {
          Files.delete(file);
        }
      }
    }
  }

  /** The empty file that requests a reset of the log in this directory (ADR 35). */
  public Path resetSignal() {
    return root.resolve("reset-log");
  }
}
