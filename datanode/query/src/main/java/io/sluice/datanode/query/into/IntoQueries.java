package io.sluice.datanode.query.into;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.SelectedRows;
import io.sluice.datanode.query.operator.RowsReadFirst;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.SelectInto;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.entry.LogEntry;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/** Executes SELECT INTO. Thread-safe. */
public final class IntoQueries {
  private final Queries queries;
  private final ClusterRegions regions;
  private final TargetWriter writer;

  public IntoQueries(Queries queries, ClusterRegions regions, TargetWriter writer) {
    this.queries = queries;
    this.regions = regions;
    this.writer = writer;
  }

  /** Patterns of all series that the statement could write to. */
  public static List<PathPattern> targets(SelectInto statement) {
    return statement.targets().stream()
        .flatMap(target -> Placeholders.patterns(target).stream())
        .toList();
  }

  /**
   * All points are written when the first block of the answer is read, none before.
   *
   * @param zone whose months GROUP BY means
   */
  public StatementResult.Rows rows(SelectInto statement, ZoneId zone, QueryMemory.Share memory)
      throws StatusException {
    SelectedRows source = queries.selected(statement.query(), zone, memory);
    try {
      return rows(statement, source, memory);
    } catch (StatusException | RuntimeException | Error e) {
      source.rows().blocks().close();
      throw e;
    }
  }

  /**
   * What a statement would write.
   *
   * @param targets the paths of all its target series, including those without points
   */
  public record Computed(Set<String> targets, List<LogEntry.Row> rows) {}

  /**
   * Executes a statement on the given series only, and returns its rows instead of writing them.
   */
  public Computed compute(
      SelectInto statement, SelectedSeries series, ZoneId zone, QueryMemory.Share memory)
      throws StatusException {
    SelectedRows source = queries.selected(statement.query(), series, zone, memory);
    try (RowBlocks rows = source.rows().blocks()) {
      if (source.rows().columns().isEmpty()) {
        return new Computed(Set.of(), List.of());
      }
      List<Copy> copies = copies(statement, source, memory);
      Targets targets = new Targets(copies, regions, writer);
      var kept = new KeptRows(writer, new ArrayList<>());
      new CopiedRows(
              copies,
              rows,
              source.rows().withTime(),
              statement.query().byDevice(),
              targets,
              kept,
              regions.precision())
          .next();
      return new Computed(targets.paths(), kept.rows());
    }
  }

  private record KeptRows(TargetWriter writer, List<LogEntry.Row> rows) implements TargetWriter {
    @Override
    public SeriesSpec spec(String measurement, TSDataType type) {
      return writer.spec(measurement, type);
    }

    @Override
    public List<Optional<StatusException>> write(List<LogEntry.Row> batch) {
      rows.addAll(batch);
      return Collections.nCopies(batch.size(), Optional.empty());
    }
  }

  /** Writes rows that {@link #compute} has returned, and throws the first refusal. */
  public void write(List<LogEntry.Row> rows) throws StatusException {
    for (int from = 0; from < rows.size(); from += CopiedRows.BATCH_ROWS_MAX) {
      List<LogEntry.Row> batch =
          rows.subList(from, Math.min(rows.size(), from + CopiedRows.BATCH_ROWS_MAX));
      for (Optional<StatusException> refusal : writer.write(batch)) {
        if (refusal.isPresent()) {
          throw refusal.get();
        }
      }
    }
  }

  private static List<Copy> copies(
      SelectInto statement, SelectedRows source, QueryMemory.Share memory) throws StatusException {
    List<ResultColumn> columns = source.rows().columns();
    Correspondence correspondence = new Correspondence(statement.targets());
    List<Copy> copies =
        statement.query().byDevice()
            ? correspondence.byDevice(source.devices(), columns.subList(1, columns.size()))
            : correspondence.byTime(columns);
    memory.needColumns(copies.size());
    return copies;
  }

  private StatementResult.Rows rows(
      SelectInto statement, SelectedRows source, QueryMemory.Share memory) throws StatusException {
    boolean byDevice = statement.query().byDevice();
    if (source.rows().columns().isEmpty()) {
      source.rows().blocks().close();
      return CopiedRows.table(byDevice).result();
    }
    List<Copy> copies = copies(statement, source, memory);
    Targets targets = new Targets(copies, regions, writer);
    RowBlocks rows = source.rows().blocks();
    // One device's rows are read as they were when the first was, or behind what is written. The
    // next device is looked at when its turn comes.
    if (source.devices().size() > 1 && targets.paths().stream().anyMatch(source::reads)) {
      rows = new RowsReadFirst(rows, memory.kept());
    }
    return new CopiedRows(
            copies, rows, source.rows().withTime(), byDevice, targets, writer, regions.precision())
        .result();
  }
}
