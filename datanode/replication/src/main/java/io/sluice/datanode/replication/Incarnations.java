package io.sluice.datanode.replication;

import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.replication.group.LogRemedy;
import io.sluice.storage.region.RegionRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;

/**
 * Recognizes the directory of a replica that this node has replaced since. Such a directory can
 * come back with a disk that was not mounted. It has forgotten what its successor acknowledged, so
 * its vote could elect a leader that lacks those entries.
 *
 * <p>Each new replica gets a random identifier. It is stored in the replica's directory and in a
 * directory that does not depend on the data disk.
 */
record Incarnations(Path directory) {
  private static final String FILE = "incarnation";

  /** Identifies a new replica, before it takes part. Durable on return. */
  void begin(UUID log, Path folder) throws IOException {
    draw(folder);
    record(log, folder);
  }

  /** Gives a directory a new identifier. */
  void draw(Path folder) throws IOException {
    DurableFiles.replace(
        folder.resolve(FILE), UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));
  }

  /** Makes a directory the log's latest one, in a single durable step. */
  void record(UUID log, Path folder) throws IOException {
    Files.createDirectories(directory);
    DurableFiles.replace(fileOf(log), Files.readAllBytes(folder.resolve(FILE)));
    DurableFiles.syncFolder(directory.toAbsolutePath().getParent());
  }

  boolean isRecorded(UUID log) {
    return Files.exists(fileOf(log));
  }

  /** Returns whether a directory is recorded as the log's latest one. */
  boolean isLatest(UUID log, Path folder) throws IOException {
    Path own = folder.resolve(FILE);
    return isRecorded(log)
        && Files.exists(own)
        && Arrays.equals(Files.readAllBytes(own), Files.readAllBytes(fileOf(log)));
  }

  /** Records the directory of a log that has none recorded, as after an upgrade or a restore. */
  void adopt(UUID log, Path folder) throws IOException {
    if (!isRecorded(log)) {
      begin(log, folder);
    }
  }

  /** Rejects a directory that is not the log's latest one on this node. */
  void requireLatest(UUID log, Path folder) throws IOException {
    if (isRecorded(log) && !isLatest(log, folder)) {
      throw new RegionRefusedException(
          folder
              + " is not the replica that this node created last, so it may lack acknowledged writes. "
              + LogRemedy.of(folder));
    }
  }

  /** Accepts any directory of the log from now on. */
  void forget(UUID log) throws IOException {
    if (Files.deleteIfExists(fileOf(log))) {
      DurableFiles.syncFolder(directory);
    }
  }

  private Path fileOf(UUID log) {
    return directory.resolve(log.toString());
  }
}
