package io.sluice.datanode.query.into;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.SelectedRows;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.SelectInto;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.entry.LogEntry;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Executes SELECT INTO for a continuous query, which chooses the series to read and the rows to
 * write.
 */
public record ContinuousCopies(
    Queries queries, ClusterRegions regions, TargetWriter writer, ZoneId zone) {
  /**
   * The targets of a statement.
   *
   * @param targets by path
   * @param unfit why other targets get no results, in the order of their columns
   */
  public record Plan(Map<String, Lineage> targets, List<String> unfit) {
    public static final Plan EMPTY = new Plan(Map.of(), List.of());
  }

  /** Receives computed rows in batches. */
  @FunctionalInterface
  public interface RowConsumer {
    void accept(List<LogEntry.Row> rows) throws StatusException;
  }

  /** Checks a statement without reading its rows. */
  public Plan plan(SelectInto statement, SelectedSeries series) throws StatusException {
    return Reservation.scoped(() -> planned(statement, series));
  }

  private Plan planned(SelectInto statement, SelectedSeries series) throws StatusException {
    SelectedRows source = queries.continued(statement.query(), series, zone);
    source.rows().blocks().close();
    if (source.rows().columns().isEmpty()) {
      return Plan.EMPTY;
    }
    var targets = new Targets(IntoQueries.copies(statement, source), regions, writer);
    Map<String, Function<ResultColumn, Lineage>> byDevice = new HashMap<>();
    Map<String, Lineage> lineages = new LinkedHashMap<>();
    for (Map.Entry<String, Copy> target : targets.paths().entrySet()) {
      String device = target.getValue().sourceDevice();
      if (!byDevice.containsKey(device)) {
        byDevice.put(device, source.plans().of(device));
      }
      lineages.put(target.getKey(), byDevice.get(device).apply(target.getValue().source()));
    }
    return new Plan(
        lineages,
        targets.unfit().entrySet().stream()
            .map(one -> sourceName(one.getKey()) + ": " + one.getValue().getMessage())
            .toList());
  }

  private static String sourceName(Copy copy) {
    String column = Objects.requireNonNullElse(copy.source().series(), copy.source().unnamed());
    return copy.sourceDevice() == null ? column : copy.sourceDevice() + "." + column;
  }

  /** Computes the rows that a statement would write. */
  public void compute(SelectInto statement, SelectedSeries series, RowConsumer consumer)
      throws StatusException {
    Reservation.scoped(
        () -> {
          copy(statement, series, consumer);
          return null;
        });
  }

  private void copy(SelectInto statement, SelectedSeries series, RowConsumer consumer)
      throws StatusException {
    SelectedRows source = queries.continued(statement.query(), series, zone);
    try (RowBlocks rows = source.rows().blocks()) {
      if (!source.rows().columns().isEmpty()) {
        List<Copy> copies = IntoQueries.copies(statement, source);
        new CopiedRows(
                copies,
                rows,
                source.rows().withTime(),
                statement.query().byDevice(),
                new Targets(copies, regions, writer),
                new Diversion(writer, consumer),
                regions.precision())
            .next();
      }
    }
  }

  private record Diversion(TargetWriter writer, RowConsumer consumer) implements TargetWriter {
    @Override
    public SeriesSpec spec(String measurement, TSDataType type) {
      return writer.spec(measurement, type);
    }

    @Override
    public List<Optional<StatusException>> write(List<LogEntry.Row> batch) {
      try {
        consumer.accept(batch);
        return Collections.nCopies(batch.size(), Optional.empty());
      } catch (StatusException e) {
        return Collections.nCopies(batch.size(), Optional.of(e));
      }
    }
  }

  /**
   * Writes some values of computed rows. A rejected row does not stop the others.
   *
   * @param wanted tests the path and the timestamp of a value
   * @return the first rejection
   */
  public Optional<StatusException> write(List<LogEntry.Row> rows, BiPredicate<String, Long> wanted)
      throws StatusException {
    List<LogEntry.Row> parts =
        rows.stream().map(row -> part(row, wanted)).filter(row -> !row.values().isEmpty()).toList();
    List<Optional<StatusException>> outcomes = new ArrayList<>();
    for (int from = 0; from < parts.size(); from += CopiedRows.BATCH_ROWS_MAX) {
      outcomes.addAll(
          writer.write(
              parts.subList(from, Math.min(parts.size(), from + CopiedRows.BATCH_ROWS_MAX))));
    }
    return outcomes.stream().flatMap(Optional::stream).findFirst();
  }

  private static LogEntry.Row part(LogEntry.Row row, BiPredicate<String, Long> wanted) {
    List<Integer> kept =
        IntStream.range(0, row.values().size())
            .filter(
                i ->
                    wanted.test(
                        row.device() + "." + row.columns().get(i).measurement(), row.time()))
            .boxed()
            .toList();
    return new LogEntry.Row(
        row.device(),
        row.aligned(),
        row.time(),
        kept.stream().map(row.columns()::get).toList(),
        kept.stream().map(row.values()::get).toList());
  }
}
