package io.sluice.datanode.statement.load;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The first pass of a LOAD, which reads only headers and writes nothing. Not thread-safe. */
final class LoadCheck {
  private final DeletionFiles deletions;
  private final LoadMemory memory;
  private final LoadedTypes types;
  private final Map<String, Path> firstFiles = new HashMap<>();
  private TimeRange times = TimeRange.NONE;
  private long bytes;

  LoadCheck(DeletionFiles deletions, LoadMemory memory) {
    this.deletions = deletions;
    this.memory = memory;
    this.types = new LoadedTypes(memory.bytesMax());
  }

  /** Checks the structure of a file, its deletions and the sizes of its pages. */
  void add(Path path) throws StatusException {
    try {
      requireSealed(path);
      ForeignFile.read(
          path,
          deletions.read(path),
          memory.bytesMax(),
          device -> device.forEachRun(run -> add(run, path)));
      bytes += Files.size(path);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "%s cannot be read as a TsFile, nothing is loaded: %s"
              .formatted(path, FileTrouble.textOf(e)),
          e);
    }
  }

  private void add(PageRun run, Path path) throws StatusException {
    memory.requireFits(run);
    types.add(run.series(), path);
    firstFiles.putIfAbsent(run.series().device(), path);
    for (ChunkLayout.Page page : run.values().pages()) {
      if (page.points() > 0) {
        // A deleted point may have any timestamp, for example one in the wrong unit.
        note(page.firstTime(), run);
        note(page.lastTime(), run);
      }
    }
  }

  private void note(long time, PageRun run) {
    TimeRange point = new TimeRange(time, time);
    if (!run.deleted().cover(point)) {
      times = times.span(point);
    }
  }

  /**
   * IoTDB creates a TsFile before it accepts the first write for it, and ends the file after it has
   * flushed the last one. Its write-ahead log therefore has points that no file has exactly if a
   * file is unsealed.
   */
  private static void requireSealed(Path path) throws StatusException, IOException {
    if (StoredFile.of(path).isEmpty()) {
      return;
    }
    try (OpenTsFile file = OpenTsFile.open(path)) {
      if (!file.isSealed()) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            ("%s is not sealed, so IoTDB is running or has crashed, and its newest points are only"
                    + " in its write-ahead log (WAL); nothing is loaded. Start IoTDB, run FLUSH"
                    + " and stop it. To load the other files without these points, move this file"
                    + " away.")
                .formatted(path));
      }
    }
  }

  LoadedTypes types() {
    return types;
  }

  /** Returns the first file that has points of a device. */
  Path firstFileOf(String device) {
    return firstFiles.get(device);
  }

  /** Returns the smallest and the largest timestamp. */
  TimeRange times() {
    return times;
  }

  /** Returns the total size of the files. */
  long bytes() {
    return bytes;
  }
}
