package io.sluice.datanode.statement;

import io.sluice.common.backup.BackupItem;
import io.sluice.common.backup.BackupReader;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.feature.Feature;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.range.RangeRestore;
import io.sluice.datanode.restore.SeriesRestore;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.sql.statement.TaskStatement;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes RESTORE and SHOW BACKUPS. Thread-safe. */
final class RestoreStatements {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreStatements.class);
  private static final long TURN_WAIT_MS = 500;

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final NodeConfiguration configuration;
  private final Path scratch;

  /** Each statement starts a process, so one of each kind runs at a time. */
  private final Semaphore restoring = new Semaphore(1, /* fair= */ true);

  private final Object listing = new Object();

  /** Creates an instance that keeps its temporary files below {@code scratch}. */
  RestoreStatements(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      NodeConfiguration configuration,
      Path scratch) {
    this.regions = regions;
    this.configNode = configNode;
    this.configuration = configuration;
    this.scratch = scratch;
  }

  /** Returns a row for each backup, the latest first. */
  StatementResult.Rows list(TaskStatement.ShowBackups statement, ZoneId zone)
      throws StatusException {
    List<BackupItem> items;
    synchronized (listing) {
      try (var reader =
          new BackupReader(sourceOptions(statement.location()), configuration.running())) {
        items = reader.all();
      } catch (IOException e) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR, "Cannot list the backups: " + FileTrouble.textOf(e), e);
      }
    }
    Collections.reverse(items);
    ResultTable table = new ResultTable().columns(TSDataType.INT32, "Backup").text("AsOf");
    items.stream()
        .filter(item -> item.kind() == BackupItem.Kind.BACKUP)
        .forEach(item -> table.row((int) item.number(0), ShownTime.of(item.number(1), zone)));
    return table.result();
  }

  private List<String> sourceOptions(String location) throws StatusException {
    if (!location.isEmpty()) {
      try {
        return List.of("--from=" + BackupParameters.TARGET.type().parse(location));
      } catch (IllegalArgumentException e) {
        throw new StatusException(StatusCode.ILLEGAL_PARAMETER, "IN: " + e.getMessage(), e);
      }
    }
    if (configuration.running().getOrDefault(BackupParameters.TARGET.key(), "").isEmpty()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "backup_target is not set on this node. Name the directory of the backups with IN 'DIR'.");
    }
    return List.of();
  }

  /** Returns one row with the totals. All points are durable then. */
  StatementResult.Rows restore(TaskStatement.Restore statement, ZoneId zone, TaskProgress progress)
      throws StatusException {
    regions.features().require(Feature.RESTORED_SERIES);
    Path directory = scratch.resolve("restore-" + UUID.randomUUID());
    List<String> options = options(statement, directory);
    awaitTurn(progress);
    try {
      SeriesRestore.Totals totals = restore(options, statement.times(), directory, progress);
      LOG.info("{}: {}", statement.text(), totals);
      return new ResultTable()
          .text("AsOf")
          .columns(TSDataType.INT64, "Series", "Points", "SkippedPoints", "Bytes")
          .text("Note")
          .row(
              ShownTime.of(totals.asOfMs(), zone),
              totals.series(),
              totals.points(),
              totals.skippedPoints(),
              totals.bytes(),
              totals.note())
          .result();
    } finally {
      restoring.release();
    }
  }

  private SeriesRestore.Totals restore(
      List<String> options, TimeRange times, Path directory, TaskProgress progress)
      throws StatusException {
    regions.refresh();
    var states = new RangeRestore(regions, times, WallClock.SYSTEM);
    try (var restore = new SeriesRestore(regions, configNode, states, directory, progress);
        var reader = new BackupReader(options, configuration.running())) {
      return restore.run(reader::next);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "RESTORE failed: " + FileTrouble.textOf(e), e);
    }
  }

  private List<String> options(TaskStatement.Restore statement, Path directory)
      throws StatusException {
    List<String> options = new ArrayList<>(sourceOptions(statement.location()));
    Collections.addAll(
        options,
        "--backup=" + statement.backup(),
        "--series=" + joined(statement.patterns().stream().map(nodes -> String.join(".", nodes))),
        "--first=" + statement.times().first(),
        "--last=" + statement.times().last(),
        "--cluster=" + regions.catalog().getClusterId(),
        "--precision=" + regions.precision().name(),
        "--to=" + directory);
    if (statement.prefix().size() > 1) {
      try {
        options.add(
            "--prefix="
                + joined(PathPrefix.parse(String.join(".", statement.prefix())).nodes().stream()));
      } catch (IllegalArgumentException e) {
        throw new StatusException(StatusCode.ILLEGAL_PATH, e.getMessage(), e);
      }
    }
    return options;
  }

  private static String joined(Stream<String> texts) {
    return texts
        .map(text -> URLEncoder.encode(text, StandardCharsets.UTF_8))
        .collect(Collectors.joining(","));
  }

  private void awaitTurn(TaskProgress progress) throws StatusException {
    try {
      while (!restoring.tryAcquire(TURN_WAIT_MS, TimeUnit.MILLISECONDS)) {
        progress.report("waiting for another RESTORE");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.EXECUTE_ERROR, "RESTORE was stopped.", e);
    }
  }
}
