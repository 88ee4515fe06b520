package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.UuidDirectories;
import io.sluice.common.thread.RateLimiter;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.RegionFolder;
import io.sluice.storage.rollup.Rollups;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Copies a log and its regions to another disk. Sealed files are copied while the log runs, and
 * outlast an interruption.
 */
record LogMirror(UUID id, DataDisk from, DataDisk to) {
  /** Peers copy from these hard links, and the next opening of a region deletes them. */
  private static final String IMAGES = "images";

  private Path work() {
    return to.moving().resolve(id.toString());
  }

  /** Returns where the log's directories are assembled. */
  ReplicaFolders staged() {
    return ReplicaFolders.in(work());
  }

  private Path copyOf(Path region, SealedFile file) {
    return work()
        .resolve(
            "%s-%d-%d-%08x"
                .formatted(region.getFileName(), file.end(), file.lengthBytes(), file.crc32c()));
  }

  /** Copies and verifies the sealed files that are missing, and returns their size. */
  long copySealed(RateLimiter limit) throws IOException {
    Files.createDirectories(work());
    long bytes = 0;
    for (Path region : regionFolders()) {
      try {
        for (SealedFile file : listed(region)) {
          Path copy = copyOf(region, file);
          if (!Files.exists(copy)) {
            Path unfinished = work().resolve("unfinished");
            copy(file.path(), unfinished, limit);
            new FileKey(unfinished, file.lengthBytes(), file.crc32c()).check();
            Files.move(unfinished, copy, StandardCopyOption.ATOMIC_MOVE);
            BlockChecksums.create(new FileKey(copy, file.lengthBytes(), file.crc32c()));
            bytes += file.lengthBytes();
          }
        }
      } catch (NoSuchFileException merged) {
        // The next pass reads the region's new manifest.
        bytes = Math.max(bytes, Integer.MAX_VALUE);
      }
    }
    return bytes;
  }

  /** Completes the copy of the closed log. Durable on return. */
  void complete() throws IOException {
    copySealed(RateLimiter.NONE);
    Map<Path, Path> copies = new HashMap<>();
    for (Path region : regionFolders()) {
      for (SealedFile file : listed(region)) {
        Path copy = copyOf(region, file);
        copies.put(file.path(), copy);
        copies.put(BlockChecksums.pathOf(file.path()), BlockChecksums.pathOf(copy));
      }
    }
    DurableFiles.deleteTree(staged().regions());
    DurableFiles.deleteTree(staged().logs());
    copyTree(from.folders().folder(id), staged().folder(id), copies);
    copyTree(from.folders().log(id), staged().log(id), Map.of());
  }

  /** Renames the complete copy to where logs are opened. */
  void publish() throws IOException {
    ReplicaFolders target = to.folders();
    target.remove(id);
    Files.move(staged().folder(id), target.folder(id), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(target.regions());
    Files.move(staged().log(id), target.log(id), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(target.logs());
  }

  private List<Path> regionFolders() throws IOException {
    Path root = from.folders().folder(id);
    Path shared = root.resolve("regions");
    List<Path> all = new ArrayList<>(List.of(root));
    if (Files.isDirectory(shared)) {
      UuidDirectories.in(shared).forEach(region -> all.add(shared.resolve(region.toString())));
    }
    return all;
  }

  private static List<SealedFile> listed(Path region) throws IOException {
    Optional<Path> manifest = Manifest.newestIn(region);
    return manifest.isEmpty()
        ? List.of()
        : ManifestListing.read(manifest.get(), new RegionFolder(region).files()).files();
  }

  private static void copyTree(Path source, Path target, Map<Path, Path> copies)
      throws IOException {
    Files.createDirectories(target);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(source)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        Path copy = copies.get(entry);
        if (copy != null && Files.exists(copy)) {
          Files.createLink(target.resolve(name), copy);
        } else if (!Files.isDirectory(entry)) {
          copy(entry, target.resolve(name), RateLimiter.NONE);
        } else if (!name.equals(IMAGES) && !name.equals(Rollups.DIRECTORY)) {
          copyTree(entry, target.resolve(name), copies);
        }
      }
    }
    DurableFiles.syncFolder(target);
  }

  private static void copy(Path source, Path target, RateLimiter limit) throws IOException {
    Files.deleteIfExists(target);
    try (FileChannel in = FileChannel.open(source, StandardOpenOption.READ);
        FileChannel out =
            FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      ByteBuffer block = ByteBuffer.allocate((int) Math.min(1 << 20, in.size() + 1));
      while (in.read(block.clear()) >= 0) {
        limit.acquire(block.flip().remaining());
        while (block.hasRemaining()) {
          out.write(block);
        }
      }
      out.force(true);
    }
  }
}
