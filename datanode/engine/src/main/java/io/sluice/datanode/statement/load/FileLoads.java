package io.sluice.datanode.statement.load;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.TabletSplit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Executes LOAD. Thread-safe. */
public final class FileLoads {
  /** Limit of points in one log entry. */
  private static final int POINTS_MAX = 1 << 16;

  /** Suffix of the file that IoTDB keeps beside each TsFile. */
  private static final String RESOURCE = ".resource";

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final List<Path> ownFolders;

  /**
   * @param ownFolders of this node, whose files must not be loaded and deleted
   */
  public FileLoads(ClusterRegions regions, ConfigNodeClient configNode, List<Path> ownFolders) {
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
    Map<String, String> databases = new LinkedHashMap<>();
    for (Path path : files) {
      try (ForeignFile file = ForeignFile.open(path)) {
        Map<String, List<SeriesInfo>> devices = new LinkedHashMap<>();
        for (SeriesInfo series : file.series()) {
          devices.computeIfAbsent(series.device(), absent -> new ArrayList<>()).add(series);
        }
        for (var device : devices.entrySet()) {
          if (statement.verified()) {
            requireTypes(path, device.getKey(), device.getValue());
          }
          databases.put(device.getKey(), database(device.getKey(), statement.databaseLevel()));
        }
      } catch (IOException e) {
        throw unreadable(path, "nothing is loaded", e);
      }
    }
    for (var device : databases.entrySet()) {
      requireDatabase(device.getKey(), device.getValue());
    }
    Written written = new Written();
    List<Path> expired = new ArrayList<>();
    for (Path path : files) {
      written.expired = false;
      load(path, writer, written);
      if (written.expired) {
        expired.add(path);
      } else if (statement.deleted()) {
        delete(path);
      }
    }
    if (!expired.isEmpty()) {
      throw new StatusException(
          StatusCode.OUT_OF_TTL,
          "%d points are written, those older than the TTL are not shown; %s stays%s"
              .formatted(
                  written.points,
                  expired.get(0),
                  expired.size() == 1 ? "" : ", and " + (expired.size() - 1) + " more"));
    }
  }

  /** The progress of a statement. */
  private static final class Written {
    private long points;

    /** Whether the present file has points that have expired. */
    private boolean expired;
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
            "LOAD takes an absolute path on the DataNode's machine, such as '/data/tsfiles', not '"
                + text
                + "'");
      }
      Path path = given.toRealPath();
      for (Path own : ownFolders) {
        Path folder = Files.exists(own) ? own.toRealPath() : own;
        if (path.startsWith(folder) || folder.startsWith(path)) {
          throw refused(text + " is, or holds, a folder of this node itself");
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

  private void requireTypes(Path file, String device, List<SeriesInfo> series)
      throws StatusException {
    List<PathPattern> paths =
        series.stream().map(one -> PathPattern.parse(one.key().path())).toList();
    if (regions.databasesOf(paths).isEmpty()) {
      return;
    }
    for (SeriesInfo known : regions.regionOf(device).ask(new SeriesRequest(paths))) {
      for (SeriesInfo one : series) {
        if (one.key().equals(known.key()) && one.spec().type() != known.spec().type()) {
          throw refused(
              "%s is %s here and %s in %s; nothing is loaded. VERIFY=false loads what fits"
                  .formatted(one.key().path(), known.spec().type(), one.spec().type(), file));
        }
      }
    }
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

  private void load(Path path, PointWriter writer, Written written) throws StatusException {
    try (ForeignFile file = ForeignFile.open(path)) {
      file.read((series, batch) -> write(writer, series, batch, written));
    } catch (IOException e) {
      throw unreadable(
          path, "%d points before that are written and stay".formatted(written.points), e);
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "LOAD stopped at %s: %s; %d points are written and stay"
              .formatted(path, e.getMessage(), written.points),
          e);
    }
  }

  private static void write(
      PointWriter writer, SeriesInfo series, PointBatch points, Written written)
      throws StatusException {
    for (int from = 0; from < points.count(); from += POINTS_MAX) {
      int to = Math.min(points.count(), from + POINTS_MAX);
      LogEntry.InsertTablet tablet = TabletSplit.column(series, points, from, to);
      WriteOutcome outcome = writer.writeTablet(tablet);
      if (outcome.code() == StatusCode.OUT_OF_TTL) {
        written.expired = true;
      } else {
        outcome.orThrow();
      }
      written.points += to - from;
    }
  }

  private static void delete(Path file) throws StatusException {
    try {
      Files.delete(file);
      Files.deleteIfExists(Path.of(file + RESOURCE));
      Files.deleteIfExists(Modifications.of(file));
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, file + " is loaded and could not be deleted: " + e, e);
    }
  }
}
