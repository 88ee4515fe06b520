package io.sluice.datanode.collector;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.StoredSamples;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.sql.SqlParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads the points that a collector has stored. */
record SampleReader(Session session) {
  private static final int VARIABLES_PER_QUERY = 100;

  /** Returns the marks that follow the last point before each hole. */
  List<Batch.Sample> marksOf(List<Batch.Hole> holes) throws StatusException {
    List<Batch.Sample> marks = new ArrayList<>();
    for (Batch.Hole hole : holes) {
      marks.addAll(hole.marks(timesBefore(hole), Ticks.step(session.precision())));
    }
    return marks;
  }

  private List<Long> timesBefore(Batch.Hole hole) throws StatusException {
    String sql =
        "SELECT "
            + SqlParser.spelling(hole.variable().quality())
            + " FROM "
            + SqlParser.spelling(PathPattern.split(hole.variable().device()))
            + " WHERE time < "
            + timestamp(hole.until())
            + " ORDER BY time DESC LIMIT "
            + hole.depth();
    List<Long> times = new ArrayList<>();
    try (Cursor cursor = (Cursor) session.execute(sql, Session.NO_TIMEOUT)) {
      cursor.read(
          block -> {
            for (int row = 0; row < block.getPositionCount(); row++) {
              times.add(ticks(block.getTimeByIndex(row)));
            }
            return block.getPositionCount();
          });
    }
    return times;
  }

  /** Returns the sample at the last quality of each variable that has one. */
  List<Batch.Sample> latest(List<Variable> variables) throws StatusException {
    Map<String, Variable> byPath = new HashMap<>();
    for (Variable variable : variables) {
      byPath.put(LegalPath.pattern(variable.qualitySeries()).toString(), variable);
    }
    List<StoredSamples.Lookup> lookups = new ArrayList<>();
    try (Cursor cursor =
        (Cursor)
            session.selectLast(List.copyOf(byPath.keySet()), Long.MIN_VALUE, Session.NO_TIMEOUT)) {
      cursor.read(
          block -> {
            for (int row = 0; row < block.getPositionCount(); row++) {
              Variable variable =
                  byPath.get(
                      block.getColumn(0).getBinary(row).getStringValue(StandardCharsets.UTF_8));
              long time = ticks(block.getTimeByIndex(row));
              if (variable != null) {
                lookups.add(new StoredSamples.Lookup(variable, time, time));
              }
            }
            return block.getPositionCount();
          });
    }
    return read(lookups);
  }

  /** Answers lookups. Those that begin within the same second share a query. */
  List<Batch.Sample> read(List<StoredSamples.Lookup> lookups) throws StatusException {
    List<Batch.Sample> samples = new ArrayList<>();
    for (List<StoredSamples.Lookup> group :
        lookups.stream()
            .collect(Collectors.groupingBy(one -> one.from() / Ticks.SECOND))
            .values()) {
      for (int from = 0; from < group.size(); from += VARIABLES_PER_QUERY) {
        query(group.subList(from, Math.min(group.size(), from + VARIABLES_PER_QUERY)), samples);
      }
    }
    return samples;
  }

  private void query(List<StoredSamples.Lookup> lookups, List<Batch.Sample> samples)
      throws StatusException {
    List<String> paths =
        lookups.stream()
            .flatMap(one -> Stream.of(one.variable().series(), one.variable().qualitySeries()))
            .distinct()
            .toList();
    TimeRange times = lookups.stream().map(this::timesOf).reduce(TimeRange.NONE, TimeRange::span);
    int[] room = lookups.stream().mapToInt(StoredSamples.Lookup::limit).toArray();
    try (Cursor cursor = (Cursor) session.selectRows(paths, times, Session.NO_TIMEOUT)) {
      Map<String, ResultColumn> columns = new HashMap<>();
      cursor.columns().forEach(column -> columns.put(column.name(), column));
      cursor.read(
          block -> {
            for (int i = 0; i < room.length; i++) {
              room[i] -= collect(lookups.get(i), room[i], columns, block, samples);
            }
            return IntStream.of(room).anyMatch(left -> left > 0) ? block.getPositionCount() : 0;
          });
    }
  }

  /** Adds at most {@code room} samples, and returns their number. */
  private int collect(
      StoredSamples.Lookup lookup,
      int room,
      Map<String, ResultColumn> columns,
      TsBlock block,
      List<Batch.Sample> samples)
      throws StatusException {
    int before = samples.size();
    // A column's name has no needless backquotes.
    List<PathPattern> names =
        LegalPath.patterns(List.of(lookup.variable().series(), lookup.variable().qualitySeries()));
    ResultColumn values = columns.get(names.get(0).toString());
    ResultColumn qualities = columns.get(names.get(1).toString());
    TimeRange times = timesOf(lookup);
    for (int row = 0; row < block.getPositionCount() && samples.size() - before < room; row++) {
      if (times.contains(block.getTimeByIndex(row))
          && valueOf(qualities, block, row) instanceof Number quality) {
        Object value = valueOf(values, block, row);
        samples.add(
            new Batch.Sample(
                lookup.variable(),
                ticks(block.getTimeByIndex(row)),
                value == null ? null : values.type(),
                value,
                quality.intValue()));
      }
    }
    return samples.size() - before;
  }

  /** Returns null if the series does not exist or has no point in the row. */
  private Object valueOf(ResultColumn series, TsBlock block, int row) {
    if (series == null || block.getColumn(series.block()).isNull(row)) {
      return null;
    }
    Column column = block.getColumn(series.block());
    return series.type() == TSDataType.TIMESTAMP
        ? ticks(column.getLong(row))
        : column.getObject(row);
  }

  private TimeRange timesOf(StoredSamples.Lookup lookup) {
    return new TimeRange(timestamp(lookup.from()), timestamp(lookup.until()));
  }

  private long timestamp(long ticks) {
    return Ticks.toTimestamp(ticks, session.precision());
  }

  private long ticks(long timestamp) {
    return Ticks.ofTimestamp(timestamp, session.precision());
  }
}
