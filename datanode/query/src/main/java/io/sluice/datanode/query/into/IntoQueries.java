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
import io.sluice.storage.read.RowBlocks;
import java.time.ZoneId;
import java.util.List;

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
  public StatementResult.Rows rows(SelectInto statement, ZoneId zone) throws StatusException {
    SelectedRows source = queries.selected(statement.query(), zone);
    try {
      return rows(statement, source);
    } catch (StatusException | RuntimeException | Error e) {
      source.rows().blocks().close();
      throw e;
    }
  }

  /** Returns the steps of SELECT INTO that a continuous query executes separately. */
  public ContinuousCopies continuous(ZoneId zone) {
    return new ContinuousCopies(queries, regions, writer, zone);
  }

  /** Fails if the targets of a statement do not fit its columns. */
  public static void requireFit(SelectInto statement, SelectedRows source) throws StatusException {
    copies(statement, source);
  }

  static List<Copy> copies(SelectInto statement, SelectedRows source) throws StatusException {
    List<ResultColumn> columns = source.rows().columns();
    Correspondence correspondence = new Correspondence(statement.targets());
    SelectedSeries.reserveColumns(
        (long) (statement.query().byDevice() ? columns.size() - 1 : columns.size())
            * Math.max(1, source.devices().size()));
    return statement.query().byDevice()
        ? correspondence.byDevice(source.devices(), columns.subList(1, columns.size()))
        : correspondence.byTime(columns);
  }

  private StatementResult.Rows rows(SelectInto statement, SelectedRows source)
      throws StatusException {
    boolean byDevice = statement.query().byDevice();
    if (source.rows().columns().isEmpty()) {
      source.rows().blocks().close();
      return CopiedRows.table(byDevice).result();
    }
    List<Copy> copies = copies(statement, source);
    Targets targets = new Targets(copies, regions, writer);
    if (!targets.unfit().isEmpty()) {
      throw targets.unfit().values().iterator().next();
    }
    RowBlocks rows = source.rows().blocks();
    // One device's rows are read as they were when the first was, or behind what is written. The
    // next device is looked at when its turn comes.
    if (source.devices().size() > 1 && targets.paths().keySet().stream().anyMatch(source::reads)) {
      rows = new RowsReadFirst(rows);
    }
    return new CopiedRows(
            copies, rows, source.rows().withTime(), byDevice, targets, writer, regions.precision())
        .result();
  }
}
