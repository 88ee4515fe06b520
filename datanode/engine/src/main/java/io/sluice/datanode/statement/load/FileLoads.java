package io.sluice.datanode.statement.load;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.write.PointWriter;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.storage.point.SeriesKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Executes LOAD. Thread-safe. */
public final class FileLoads {
  /** Suffix of the file that IoTDB keeps beside each TsFile. */
  private static final String RESOURCE = ".resource";

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final List<Path> ownFolders;
  private final LoadMemory memory;

  /**
   * @param ownFolders of this node, whose files must not be loaded and deleted
   */
  public FileLoads(ClusterRegions regions, ConfigNodeClient configNode, List<Path> ownFolders) {
    this(regions, configNode, ownFolders, LoadMemory.ofHeap());
  }

  FileLoads(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      List<Path> ownFolders,
      LoadMemory memory) {
    this.memory = memory;
    this.regions = regions;
    this.configNode = configNode;
    this.ownFolders = List.copyOf(ownFolders);
  }

  /**
   * Loads files; all points are durable on return. Nothing is written if one of the files is no
   * TsFile or does not fit the schema.
   */
  public void load(LoadFiles statement, PointWriter writer) throws StatusException {
    List<Path> files = files(statement.path());
    DeletionFiles deletions = new DeletionFiles(memory.bytesMax());
    for (String device : check(files, deletions, statement.verified())) {
      requireDatabase(device, database(device, statement.databaseLevel()));
    }
    LoadWriter points = new LoadWriter(writer, memory, !statement.verified());
    for (Path path : files) {
      load(path, deletions, points);
      if (statement.deleted() && points.storedAllOf(path)) {
        delete(path, deletions);
      }
    }
    points.requireComplete();
  }

  /** Authorizes the load of a received file. */
  @FunctionalInterface
  public interface Guard {
    /** Returns the writer to use, or throws if one of the series must not be written. */
    PointWriter allow(Collection<SeriesKey> series) throws StatusException;
  }

  /**
   * Loads a file that a sender has transferred. On return, all its points are durable, including
   * those that a TTL hides. The caller deletes the file.
   */
  public void loadReceived(Path tsFile, Guard guard) throws StatusException {
    DeletionFiles deletions = new DeletionFiles(memory.bytesMax());
    LoadedTypes types = new LoadedTypes(memory.bytesMax());
    Set<SeriesKey> series = new LinkedHashSet<>();
    try {
      ForeignFile.read(
          tsFile,
          deletions.read(tsFile),
          memory.bytesMax(),
          run -> {
            memory.requireFits(run);
            types.add(run.series(), tsFile);
            series.add(run.series().key());
          });
    } catch (IOException e) {
      throw unreadable(tsFile, "nothing is loaded", e);
    }
    PointWriter writer = guard.allow(series);
    types.requireFit(regions);
    load(tsFile, deletions, new LoadWriter(writer, memory, false));
  }

  /** Checks everything that the files' headers tell, and returns the devices that have points. */
  private Set<String> check(List<Path> files, DeletionFiles deletions, boolean verified)
      throws StatusException {
    Set<String> devices = new LinkedHashSet<>();
    LoadedTypes types = new LoadedTypes(memory.bytesMax());
    for (Path path : files) {
      try {
        ForeignFile.read(
            path,
            deletions.read(path),
            memory.bytesMax(),
            run -> {
              memory.requireFits(run);
              devices.add(run.series().device());
              if (verified) {
                types.add(run.series(), path);
              }
            });
      } catch (IOException e) {
        throw unreadable(path, "nothing is loaded", e);
      }
    }
    types.requireFit(regions);
    return devices;
  }

  /**
   * The files in the order in which they were written, so that of two points at one time the later
   * is kept.
   */
  private List<Path> files(String text) throws StatusException {
    try {
      Path given = Path.of(text);
      // Also '' is one: what is loaded, and then deleted, must not depend on where the node was
      // started.
      if (!given.isAbsolute()) {
        throw refused(
            "LOAD requires an absolute path on the DataNode's machine, such as"
                + " '/data/tsfiles', not '"
                + text
                + "'");
      }
      Path path = given.toRealPath();
      for (Path own : ownFolders) {
        Path folder = Files.exists(own) ? own.toRealPath() : own;
        if (path.startsWith(folder) || folder.startsWith(path)) {
          throw refused(
              text
                  + " overlaps a directory of this node itself. Copy the files to another"
                  + " directory and load them from there.");
        }
      }
      if (Files.isRegularFile(path)) {
        return List.of(path);
      }
      try (Stream<Path> below = Files.walk(path)) {
        List<Path> files =
            below
                .filter(file -> file.getFileName().toString().endsWith(".tsfile"))
                .filter(Files::isRegularFile)
                .sorted(new WrittenOrder())
                .toList();
        if (files.isEmpty()) {
          throw refused("There are no TsFiles in " + text);
        }
        return files;
      }
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Can not find %s on this machine, notice that load can only handle files on this machine."
              .formatted(text),
          e);
    }
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }

  private static StatusException unreadable(Path file, String then, IOException cause) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        "%s cannot be read as a TsFile, %s: %s".formatted(file, then, FileTrouble.textOf(cause)),
        cause);
  }

  private static String database(String device, int level) {
    List<String> nodes = PathPattern.split(device);
    return String.join(".", nodes.subList(0, Math.min(level + 1, nodes.size())));
  }

  private void requireDatabase(String device, String name) throws StatusException {
    if (!regions.databasesOf(List.of(PathPattern.parse(device + ".s"))).isEmpty()) {
      return;
    }
    Status answer = configNode.call(node -> node.createDatabase(new CreateDatabaseReq(name, true)));
    RemoteFailure.check(answer);
    regions.refresh();
  }

  private void load(Path path, DeletionFiles deletions, LoadWriter points) throws StatusException {
    try {
      ForeignFile.read(path, deletions.read(path), memory.bytesMax(), points::write);
    } catch (IOException e) {
      throw unreadable(
          path,
          "%d points were written before the error and are kept".formatted(points.writtenPoints()),
          e);
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "LOAD stopped at %s: %s; %d points were written and are kept"
              .formatted(path, e.getMessage(), points.writtenPoints()),
          e);
    }
  }

  private static void delete(Path file, DeletionFiles deletions) throws StatusException {
    try {
      Files.delete(file);
      Files.deleteIfExists(Path.of(file + RESOURCE));
      for (Path applied : deletions.of(file)) {
        Files.deleteIfExists(applied);
      }
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, file + " was loaded but could not be deleted: " + e, e);
    }
  }
}
