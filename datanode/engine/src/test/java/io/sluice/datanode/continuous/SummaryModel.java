package io.sluice.datanode.continuous;

import io.sluice.common.time.TimeRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The results of one target as {@code docs/ingest/summaries.md} describes them. It computes every
 * finished window at every run, and knows nothing of files, logs or restarts. Times are seconds.
 */
final class SummaryModel {
  static final long WINDOW = 10;

  final NavigableMap<Long, Double> stored = new TreeMap<>();

  /** The windows that have had new rows since they lost others. */
  final Set<Long> skipped = new TreeSet<>();

  private final Aggregate aggregate;
  private final List<Series> inputs;

  /** A series, and what users have done to it. */
  static final class Series {
    private final NavigableMap<Long, Double> rows = new TreeMap<>();
    private final Set<Long> written = new HashSet<>();
    private final List<TimeRange> corrected = new ArrayList<>();
    private final List<Cleanup> cleanups = new ArrayList<>();
    private TimeRange emptied = TimeRange.NONE;

    private record Cleanup(long before, TimeRange rows) {}

    void write(long time, double value) {
      rows.put(time, value);
      written.add(time);
    }

    void correct(TimeRange times) {
      remove(times);
      corrected.add(times);
    }

    /** A deletion takes the place of the cleanups within its range. */
    private TimeRange removeBefore(long time) {
      TimeRange removed =
          cleanups.stream()
              .filter(one -> one.before() <= time)
              .map(Cleanup::rows)
              .reduce(remove(TimeRange.before(time)), TimeRange::span);
      cleanups.removeIf(one -> one.before() <= time);
      return removed;
    }

    void cleanUp(long before) {
      var cleanup = new Cleanup(before, removeBefore(before));
      cleanups.add(cleanup);
    }

    void empty() {
      emptied = emptied.span(removeBefore(Long.MAX_VALUE));
      corrected.clear();
    }

    private TimeRange remove(TimeRange times) {
      NavigableMap<Long, Double> part = in(times);
      TimeRange removed =
          part.isEmpty() ? TimeRange.NONE : new TimeRange(part.firstKey(), part.lastKey());
      part.clear();
      written.removeIf(times::contains);
      return removed;
    }

    private NavigableMap<Long, Double> in(TimeRange times) {
      return rows.subMap(times.first(), true, times.last(), true);
    }

    void afterRun() {
      written.clear();
      corrected.clear();
    }
  }

  enum Aggregate {
    SUM("sum(%s)"),
    DIFFERENCES("sum(diff(%s))"),
    INCREASE("counter_increase(%s, 'tolerance'='0')"),
    STEPS("time_integral(%s, 'method'='step')"),
    LINES("time_integral(%s)");

    final String sql;

    Aggregate(String sql) {
      this.sql = sql;
    }
  }

  SummaryModel(Aggregate aggregate, List<Series> inputs) {
    this.aggregate = aggregate;
    this.inputs = inputs;
  }

  void run(long now) {
    skipped.clear();
    for (long start = 0; start + WINDOW <= now; start += WINDOW) {
      var window = new TimeRange(start, start + WINDOW - 1);
      Double result =
          inputs.stream().flatMap(series -> terms(series, window)).reduce(Double::sum).orElse(null);
      boolean lacksRows =
          inputs.stream()
              .anyMatch(
                  series ->
                      series.cleanups.stream()
                          .anyMatch(one -> !one.rows().intersect(needed(series, window)).empty()));
      boolean lacksSeries =
          stored.containsKey(start)
              && inputs.stream().anyMatch(series -> isMissing(series, window));
      if (!lacksRows && !lacksSeries) {
        stored.compute(start, (time, old) -> result);
      } else if (!isSame(result, stored.get(start))
          && inputs.stream()
              .anyMatch(series -> series.written.stream().anyMatch(window::contains))) {
        skipped.add(start);
      }
    }
  }

  static boolean isSame(Double one, Double other) {
    return (one == null || other == null)
        ? Objects.equals(one, other)
        : Math.abs(one - other) < 1e-6;
  }

  private boolean isMissing(Series series, TimeRange window) {
    return series.emptied.overlaps(window)
        && series.in(window).isEmpty()
        && (inputs.size() > 1 || series.corrected.stream().noneMatch(window::overlaps));
  }

  /** Returns the times at which a further row would change the result of a window. */
  private TimeRange needed(Series series, TimeRange window) {
    long previous =
        Objects.requireNonNullElse(series.rows.lowerKey(window.first()), Long.MIN_VALUE);
    long held = series.rows.containsKey(window.first()) ? window.first() : previous;
    return switch (aggregate) {
      case SUM -> window;
      case DIFFERENCES, INCREASE ->
          series.in(window).isEmpty() ? window : new TimeRange(previous, window.last());
      case STEPS -> new TimeRange(held, window.last());
      case LINES ->
          new TimeRange(
              series.rows.ceilingKey(window.first()) == null ? window.first() : held,
              series.rows.floorKey(window.last()) == null
                  ? window.last()
                  : Objects.requireNonNullElse(
                      series.rows.higherKey(window.last()), Long.MAX_VALUE));
    };
  }

  /** Returns what each second of a window adds to its result. */
  private Stream<Double> terms(Series series, TimeRange window) {
    return LongStream.rangeClosed(window.first(), window.last())
        .mapToObj(time -> term(series.rows, time))
        .flatMap(Optional::stream);
  }

  private Optional<Double> term(NavigableMap<Long, Double> rows, long time) {
    Optional<Double> value = Optional.ofNullable(rows.get(time));
    Optional<Double> previous = Optional.ofNullable(rows.lowerEntry(time)).map(Map.Entry::getValue);
    Map.Entry<Long, Double> from = rows.floorEntry(time);
    Map.Entry<Long, Double> to = rows.higherEntry(time);
    return switch (aggregate) {
      case SUM -> value;
      case DIFFERENCES -> value.flatMap(now -> previous.map(before -> now - before));
      case INCREASE ->
          value.map(now -> previous.map(before -> now < before ? now : now - before).orElse(0.0));
      case STEPS -> Optional.ofNullable(from).map(Map.Entry::getValue);
      case LINES ->
          from == null || to == null
              ? Optional.empty()
              : Optional.of(
                  from.getValue()
                      + (to.getValue() - from.getValue())
                          * (time - from.getKey() + 0.5)
                          / (to.getKey() - from.getKey()));
    };
  }
}
