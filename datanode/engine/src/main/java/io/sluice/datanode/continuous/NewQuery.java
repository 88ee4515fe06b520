package io.sluice.datanode.continuous;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.datanode.continuous.core.QueryGraph;
import io.sluice.datanode.continuous.core.WindowGrid;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.into.Footprint;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.UserView;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks a continuous query before it is created. */
record NewQuery(
    ContinuousQueryStatement.Create create,
    UserView view,
    QueryDefinitions definitions,
    StatementContext context) {
  /**
   * Returns what its user should know, or an empty text.
   *
   * @throws StatusException if it could never run
   */
  String check() throws StatusException {
    Sources sources = Sources.of(create, view, definitions, List.of());
    List<String> notes = new ArrayList<>();
    if (!sources.excluded().isEmpty()) {
      notes.add(
          "The query does not read "
              + QueryTable.joined(sources.excluded())
              + ", because these series can contain its own results.");
    }
    QueryGraph graph = definitions.current().with(create.name(), Footprint.of(create.query()));
    checkCycle(graph).ifPresent(notes::add);
    graph.rivalsOf(create.name()).stream()
        .findFirst()
        .ifPresent(
            other ->
                notes.add(
                    "The query "
                        + other
                        + " can have the same targets, in which case each replaces the other's results."));
    var base = new TimeBase(context.zone(), sources.series().regions().precision());
    Optional<WindowGrid> grid = QueryWindows.of(create, 0, base);
    checkColumns(sources.series(), grid.isPresent()).ifPresent(notes::add);
    if (grid.isPresent()) {
      checkTtl(sources.series(), grid.get(), base.precision()).ifPresent(notes::add);
    } else if (create.query().query().groupBy().rows() instanceof GroupBy.Windows) {
      notes.add(
          "Each run reads only its RANGE and ignores earlier late rows, because "
              + RunBorders.rangeDependentFunction(create.query().query()).orElse("the query")
              + " relates several windows.");
    }
    return String.join(" ", notes);
  }

  private Optional<String> checkCycle(QueryGraph graph) throws StatusException {
    List<String> others =
        graph.cycleOf(create.name()).stream().filter(name -> !name.equals(create.name())).toList();
    for (String name : others) {
      if (graph.readsOnlyItself(name)) {
        throw Sources.readsOnlyItself(name);
      }
    }
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "It forms a cycle with other queries. See the column Excluded of SHOW CONTINUOUS QUERIES.");
  }

  /**
   * A wildcard for measurements can match series of every type, of which the query takes those that
   * fit.
   */
  private Optional<String> checkColumns(SelectedSeries series, boolean hasWindows)
      throws StatusException {
    Select query = create.query().query();
    var run = new RunContext(series.regions(), view, view, context.zone(), definitions);

    if (hasWindows
        && Paths.of(query).stream().anyMatch(pattern -> pattern.lastNode().contains("*"))) {
      var units = new RunnableUnits(new PartialQuery(create.query(), series), run);
      return QueryTable.leftOut(units.leftOut(), units.leftOutCause());
    }
    List<String> unfit =
        run.copies()
            .plan(
                new SelectInto(query.within(new TimeRange(0, 0)), create.query().targets()), series)
            .unfit();
    if (!unfit.isEmpty()) {
      throw new StatusException(StatusCode.SEMANTIC_ERROR, unfit.get(0));
    }
    return Optional.empty();
  }

  private Optional<String> checkTtl(
      SelectedSeries series, WindowGrid grid, TimePrecision precision) {
    long start = grid.startAtOrBefore(0);
    long neededMs =
        Math.max(precision.toMs(grid.end(start) - start), create.everyMs()) + create.endOffsetMs();
    return series.all().stream()
        .filter(
            one -> {
              long ttlMs = one.region().ttlMs(one.series().device());
              return ttlMs != DatabaseTtl.FOREVER && ttlMs <= neededMs;
            })
        .findFirst()
        .map(
            one ->
                "The TTL of "
                    + one.series().device()
                    + " removes rows before their window is computed, so such windows get no result. Raise the TTL, or summarize a summary with shorter windows.");
  }
}
