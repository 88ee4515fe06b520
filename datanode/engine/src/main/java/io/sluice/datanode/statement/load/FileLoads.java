package io.sluice.datanode.statement.load;

import io.sluice.common.feature.Feature;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.write.PointWriter;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.sql.statement.LoadFiles.Conversion;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.read.CorruptFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** Executes LOAD. Thread-safe. */
public final class FileLoads {
  /** Suffix of the file that IoTDB keeps beside each TsFile. */
  private static final String RESOURCE = ".resource";

  private static final Instant END_OF_1970 = Instant.parse("1971-01-01T00:00:00Z");
  private static final Instant END_OF_2000 = Instant.parse("2001-01-01T00:00:00Z");

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final List<Path> ownFolders;
  private final FileAttachments attachments;
  private final LoadMemory memory;

  /**
   * What a load tells the operator.
   *
   * @param summary includes the warning
   * @param warning empty if there is none
   */
  public record Report(String summary, String warning) {}

  /** Authorizes the load of a received file. */
  @FunctionalInterface
  public interface Guard {
    /** Returns the writer to use, or throws if one of the series must not be written. */
    PointWriter allow(Collection<SeriesKey> series) throws StatusException;
  }

  /**
   * @param ownFolders of this node, whose files must not be loaded and deleted
   * @param scratch a directory for temporary files, which is emptied now
   */
  public FileLoads(
      ClusterRegions regions, ConfigNodeClient configNode, List<Path> ownFolders, Path scratch) {
    this(regions, configNode, ownFolders, scratch, LoadMemory.ofHeap());
  }

  FileLoads(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      List<Path> ownFolders,
      Path scratch,
      LoadMemory memory) {
    this.memory = memory;
    this.regions = regions;
    this.configNode = configNode;
    this.ownFolders = List.copyOf(ownFolders);
    this.attachments = new FileAttachments(scratch);
  }

  /**
   * Loads files; all points are durable on return. Nothing is written if one of the files is no
   * TsFile or does not fit the schema.
   */
  public Report load(LoadFiles statement, PointWriter writer, TaskProgress task)
      throws StatusException {
    SourceFiles sources = SourceFiles.find(statement.paths(), ownFolders);
    DeletionFiles deletions = new DeletionFiles(memory.bytesMax());
    LoadCheck check = check(sources, deletions, statement.skipsTables(), task);
    writer.checkTimes(check.times());
    Set<String> differing =
        check.types().compare(regions, statement.verified(), statement.conversion());
    boolean installation = sources.belongToInstallation();
    for (String device : check.types().devices()) {
      requireDatabase(device, database(device, statement, installation, check));
    }

    List<Path> files = sources.files();
    LoadProgress progress = new LoadProgress(task, files.size(), check.bytes());
    LoadWriter points = new LoadWriter(regions, writer, memory, !statement.verified(), progress);
    write(files, deletions, differing, check.types().widened(), points);
    sources.requireUnchanged();

    String warning = warningOfCoarserUnit(check.times(), regions.precision());
    if (statement.deleted()) {
      for (Path path : files) {
        if (points.storedAllOf(path)) {
          delete(path, deletions);
        }
      }
    }
    points.requireComplete();
    String summary = sources.summary(points.writtenPoints());
    return new Report(warning.isEmpty() ? summary : summary + " " + warning, warning);
  }

  /**
   * A TsFile does not record its precision. Timestamps in a finer unit are rejected as too large.
   * Those in a coarser one cannot be told from the readings of a clock that was never set.
   */
  private static String warningOfCoarserUnit(TimeRange times, TimePrecision precision) {
    boolean suspect =
        !times.empty()
            && precision.instant(times.last()).isBefore(END_OF_1970)
            && Arrays.stream(TimePrecision.values())
                .anyMatch(
                    unit ->
                        precision.isFinerThan(unit)
                            && unit.instant(times.last()).isAfter(END_OF_2000));
    return suspect
        ? "Warning: all points lie in 1970, because this cluster reads timestamps as %s. If the files have a coarser unit, delete these points and load the files into a cluster with their timestamp_precision."
            .formatted(precision.plural())
        : "";
  }

  /**
   * Loads a file that a sender has transferred. On return, all its points are durable, including
   * those that a TTL hides. The caller deletes the file.
   */
  public void loadReceived(Path tsFile, Guard guard) throws StatusException {
    DeletionFiles deletions = new DeletionFiles(memory.bytesMax());
    LoadCheck check = new LoadCheck(deletions, memory);
    check.add(tsFile);
    PointWriter writer = guard.allow(check.types().series());
    writer.checkTimes(check.times());
    Set<String> differing = check.types().compare(regions, true, Conversion.ALIGNMENT_AND_TYPES);
    LoadProgress progress = new LoadProgress(done -> {}, 1, check.bytes());
    LoadWriter points = new LoadWriter(regions, writer, memory, false, progress);
    write(List.of(tsFile), deletions, differing, check.types().widened(), points);
  }

  private LoadCheck check(
      SourceFiles sources, DeletionFiles deletions, boolean skipsTables, TaskProgress task)
      throws StatusException {
    LoadCheck check = new LoadCheck(deletions, memory);
    List<Path> files = sources.files();
    for (int i = 0; i < files.size(); i++) {
      task.report(String.format(Locale.ROOT, "Checking file %,d of %,d", i + 1, files.size()));
      try {
        check.add(files.get(i));
      } catch (StatusException e) {
        if (e.code() != StatusCode.UNSUPPORTED) {
          throw e;
        }
        if (!skipsTables) {
          throw new StatusException(
              e.code(),
              e.getMessage() + ". To load the other files, add WITH ('skip-tables'='true').",
              e);
        }
        sources.skip(files.get(i), SourceFiles.Skip.TABLES);
      }
    }
    return check;
  }

  /** Returns the database to create if none holds the device. */
  private static String database(
      String device, LoadFiles statement, boolean installation, LoadCheck check)
      throws StatusException {
    String named = statement.database();
    if (statement.databaseLevel() == null) {
      if (named == null && installation) {
        named = StoredFile.of(check.firstFileOf(device)).map(StoredFile::database).orElse(null);
      }
      if (named != null && named.startsWith("root.")) {
        String database = LegalPath.of(named);
        if ((device + ".").startsWith(database + ".")) {
          return database;
        }
      }
    }
    List<String> nodes = PathPattern.split(device);
    int level = Objects.requireNonNullElse(statement.databaseLevel(), 1);
    return String.join(".", nodes.subList(0, Math.min(level + 1, nodes.size())));
  }

  private void requireDatabase(String device, String name) throws StatusException {
    if (!regions.databasesOf(List.of(PathPattern.parse(device + ".s"))).isEmpty()) {
      return;
    }
    regions.requireAnnounced();
    Status answer = configNode.call(node -> node.createDatabase(new CreateDatabaseReq(name, true)));
    RemoteFailure.check(answer);
    regions.refresh();
  }

  /**
   * The second pass.
   *
   * @param differing the devices that are written as rows, so that their points are converted
   */
  private void write(
      List<Path> files,
      DeletionFiles deletions,
      Set<String> differing,
      Map<SeriesKey, TSDataType> widened,
      LoadWriter points)
      throws StatusException {
    boolean attaches = regions.features().supports(Feature.ATTACHED_FILES);
    for (Path path : files) {
      try (RegionFiles copies = points.startFile(path, attachments)) {
        ForeignFile.read(
            path,
            deletions.read(path),
            memory.bytesMax(),
            device -> {
              if (attaches && !device.isCompact() && !differing.contains(device.path())) {
                points.copy(device, copies);
              } else {
                device.forEachRun(
                    run ->
                        points.write(
                            run,
                            widened.getOrDefault(run.series().key(), run.series().spec().type())));
              }
            });
        copies.attachAll();
      } catch (CorruptFileException e) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "%s cannot be read as a TsFile, %d points were written before the error and are kept: %s"
                .formatted(path, points.writtenPoints(), e.getMessage()),
            e);
      } catch (IOException e) {
        throw stopped(StatusCode.EXECUTE_ERROR, path, FileTrouble.textOf(e), points, e);
      } catch (StatusException e) {
        throw stopped(e.code(), path, e.getMessage(), points, e);
      }
    }
  }

  private static StatusException stopped(
      int code, Path path, String reason, LoadWriter points, Exception cause) {
    return new StatusException(
        code,
        "LOAD stopped at %s: %s; %d points were written and are kept"
            .formatted(path, reason, points.writtenPoints()),
        cause);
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
