package io.sluice.maintenance.extract;

import io.sluice.common.config.Parameters;
import io.sluice.common.raft.log.Segment;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.datanode.replication.group.RegionReplay;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.RegionFolder;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A region as a restore would start with it: its manifest, advanced by the entries of its log. The
 * files in the manifest are not downloaded until they are read.
 */
final class BackedUpRegion {
  private static final String DATA = Parameters.DN_DATA_DIR.key();
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_\\d+|\\d+-(\\d+))");

  private final OpenBackup backup;
  private final NavigableMap<String, StoredFile> files;
  private final UUID id;
  private final Set<Path> absent = new HashSet<>();
  private final RegionImage image;

  /** Reads a TsFile, and returns what it has found. */
  @FunctionalInterface
  interface Reading<T> {
    T from(OpenTsFile file) throws IOException;
  }

  /**
   * Downloads the manifest, and the part of the log that follows it.
   *
   * @param files those of the backup that a restore would use
   * @param logDirectory keeps the segments for the other regions of the same log
   */
  BackedUpRegion(
      OpenBackup backup,
      NavigableMap<String, StoredFile> files,
      Region region,
      UUID log,
      Path directory,
      Path logDirectory)
      throws IOException {
    this.backup = backup;
    this.files = files;
    this.id = region.uuid();
    UUID cluster = backup.index().clusterId();
    boolean shared = !log.equals(id);
    if (!extractManifest(DATA + "/regions/" + log + (shared ? "/regions/" + id : ""), directory)) {
      RegionStore.create(directory, new ManifestIdentity(cluster, id, region.database()));
    }
    try (RegionStore store =
        RegionStore.open(
            directory,
            cluster,
            id,
            new TsFileSealer(SealOptions.DEFAULT),
            new MemoryBudget(Runtime.getRuntime().maxMemory()),
            (index, load, target) ->
                copyOf(index, load.lengthBytes(), load.crc32c()).extractTo(target))) {
      extractLog(log, store.image().index(), logDirectory);
      RegionReplay.run(logDirectory, shared, store);
      image = store.durable();
    }
  }

  /** A store opens only if its files have their lengths, so they are created as holes. */
  private boolean extractManifest(String name, Path directory) throws IOException {
    Map.Entry<String, StoredFile> stored = files.ceilingEntry(name + "/manifest-");
    if (stored == null || !stored.getKey().startsWith(name + "/manifest-")) {
      return false;
    }
    Path manifest = directory.resolve(stored.getKey().substring(name.length() + 1));
    backup.extract(stored.getValue(), stored.getKey(), manifest);
    Path sealed = Files.createDirectories(new RegionFolder(directory).files());
    for (SealedFile file : ManifestListing.read(manifest, sealed).files()) {
      try (var hole = new RandomAccessFile(file.path().toFile(), "rw")) {
        hole.setLength(file.lengthBytes());
      }
      absent.add(file.path());
    }
    return true;
  }

  private void extractLog(UUID log, long after, Path directory) throws IOException {
    String name = DATA + "/raft/" + log + "/current";
    for (Map.Entry<String, StoredFile> file : NodeBackup.below(files, name).entrySet()) {
      Matcher segment = SEGMENT.matcher(file.getKey().substring(name.length() + 1));
      if (segment.matches()
          && (segment.group(1) == null || Long.parseLong(segment.group(1)) > after)) {
        Path target = Segment.folder(directory).resolve(segment.group());
        // An attempt for another region may have failed.
        if (Files.notExists(target) || Files.size(target) != file.getValue().lengthBytes()) {
          backup.extract(file.getValue(), file.getKey(), target);
        }
      }
    }
  }

  private OpenBackup.Copy copyOf(long end, long lengthBytes, int crc32c) throws IOException {
    return backup
        .find(id, end, lengthBytes, crc32c)
        .orElseThrow(
            () ->
                new DamagedBackupException(
                    "A TsFile of region " + id + " was corrupt or missing when it was copied."));
  }

  RegionImage image() {
    return image;
  }

  /** Downloads the parts of a file that a reading needs, and deletes them afterwards. */
  <T> T consume(SealedFile file, Reading<T> reading) throws IOException {
    if (!absent.contains(file.path())) {
      try (OpenTsFile open = OpenTsFile.open(file.path())) {
        return reading.from(open);
      }
    }
    try {
      return new PartialDownload(copyOf(file.end(), file.lengthBytes(), file.crc32c()), file.path())
          .read(reading);
    } finally {
      Files.deleteIfExists(file.path());
    }
  }
}
