package io.sluice.datanode.query.profile;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.NanoClock;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The result of EXPLAIN ANALYZE. Reading its first block executes the query and discards the rows,
 * so that timeouts and KILL QUERY apply as they do to the query itself. Not thread-safe.
 */
public final class Analysis implements RowBlocks {
  private final NanoClock clock;
  private final boolean verbose;
  private final Profile profile;
  private final MeasuredRegions regions;
  private final long planningNs;

  /** The rows of the query until it has run, and then those of the report. */
  private RowBlocks rows;

  private boolean executed;

  /** Plans a query. */
  @FunctionalInterface
  public interface Planner {
    RowBlocks plan(ClusterRegions regions, Profile profile) throws StatusException;
  }

  private Analysis(Planner planner, ClusterRegions cluster, boolean verbose, NanoClock clock)
      throws StatusException {
    this.clock = clock;
    this.verbose = verbose;
    this.profile = new Profile(clock);
    this.regions = new MeasuredRegions(cluster, clock);
    long startNs = clock.nowNs();
    this.rows = planner.plan(regions, profile);
    this.planningNs = clock.nowNs() - startNs;
  }

  public static StatementResult.Rows of(
      Planner planner, ClusterRegions cluster, boolean verbose, NanoClock clock)
      throws StatusException {
    return new StatementResult.Rows(
        table().result().columns(), false, new Analysis(planner, cluster, verbose, clock));
  }

  private static ResultTable table() {
    return new ResultTable().text("Explain Analyze");
  }

  @Override
  public TsBlock next() throws StatusException {
    if (!executed) {
      executed = true;
      rows = report(execute());
    }
    return rows.next();
  }

  /** Reads all rows of the query, and returns the summary line. */
  private String execute() throws StatusException {
    long startNs = clock.nowNs();
    long count = 0;
    RowBlocks query = rows;
    rows = NoRows.INSTANCE;
    try (query) {
      for (TsBlock block = query.next(); block != null; block = query.next()) {
        count += block.getPositionCount();
      }
    }
    return "Execution: rows="
        + count
        + " time="
        + OperatorStatistics.millis(clock.nowNs() - startNs);
  }

  private RowBlocks report(String execution) {
    List<String> lines = profile.describe(verbose);
    if (verbose) {
      lines.addAll(regions.describe());
    }
    lines.add("Planning: time=" + OperatorStatistics.millis(planningNs));
    lines.add(execution);
    // Clients align text to the right, which would hide the indentation of shorter lines.
    int width = lines.stream().mapToInt(String::length).max().orElseThrow();
    return table()
        .rowsOf(lines, line -> new Object[] {line + " ".repeat(width - line.length())})
        .blocks();
  }

  @Override
  public void pause() {
    rows.pause();
  }

  @Override
  public void close() {
    rows.close();
  }
}
