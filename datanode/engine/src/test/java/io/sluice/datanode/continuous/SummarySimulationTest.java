package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.common.continuous.SkippedWindows;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.continuous.SummaryModel.Aggregate;
import io.sluice.datanode.continuous.SummaryModel.Series;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random histories on real regions, and compares all results with {@link SummaryModel} after
 * each run. One query summarizes each series, and another stores a total under its own wildcard.
 */
@Tag("queries")
@Tag("essential")
class SummarySimulationTest {
  private static final List<String> SERIES = List.of("a.u", "a.v", "b.u", "b.v");
  private static final int EVENTS = 80;

  /** Only sums run with emptied series, so they get two shares. */
  private static final List<Aggregate> AGGREGATES =
      Stream.concat(Stream.of(Aggregate.values()), Stream.of(Aggregate.SUM)).toList();

  private final Map<String, Series> series = new HashMap<>();
  private final Map<String, SummaryModel> models = new TreeMap<>();
  private final Set<String> existing = new HashSet<>();
  private final List<Summaries.Query> queries = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private Summaries db;
  private Random random;
  private Aggregate aggregate;
  private long now = 100;

  static IntStream seeds() {
    int first = Integer.getInteger("first.seed", 0);
    return IntStream.range(first, first + SimulationSize.of("histories", 1, 18));
  }

  @AfterEach
  void stop() {
    db.close();
  }

  @ParameterizedTest(name = "-Dfirst.seed={0}")
  @MethodSource("seeds")
  void storedResultsMatchTheManual(int seed, @TempDir Path folder) throws Exception {
    db = new Summaries(folder);
    random = new Random(seed);
    aggregate = AGGREGATES.get(seed % AGGREGATES.size());
    events.add("seed " + seed + ", " + aggregate);
    createQueries();
    for (int event = 0; event < EVENTS; event++) {
      step(SERIES.get(random.nextInt(SERIES.size())));
    }
    runAndCompare();
    assertThat(models.values()).anyMatch(model -> !model.stored.isEmpty());
  }

  private void createQueries() throws Exception {
    for (String name : SERIES) {
      series.put(name, new Series());
      models.put("root.s." + name, new SummaryModel(aggregate, List.of(series.get(name))));
      write(name, random.nextLong(now));
    }
    models.put(
        "root.r.total.v",
        new SummaryModel(aggregate, List.of(series.get("a.v"), series.get("b.v"))));
    queries.add(
        db.register(
            "each_series",
            "SELECT %s INTO root.s.::(::) FROM root.r.a, root.r.b GROUP BY (10s) %s"
                .formatted(
                    aggregate.sql.formatted("*"), random.nextBoolean() ? "ALIGN BY DEVICE" : "")));
    queries.add(
        db.register(
            "total",
            "SELECT %s INTO root.r.total(v) FROM root.r.* GROUP BY (10s), LEVEL=1"
                .formatted(aggregate.sql.formatted("v"))));
    runAndCompare();
  }

  private void step(String name) throws Exception {
    long time = random.nextLong(now + 20);
    switch (existing.contains(name) ? random.nextInt(30) : 8 + random.nextInt(22)) {
      case 0, 1, 2, 3 -> {
        var times = new TimeRange(time, time + random.nextInt(40));
        execute(
            "DELETE FROM root.r.%s WHERE time >= @%d AND time <= @%d"
                .formatted(name, times.first(), times.last()));
        series.get(name).correct(times);
      }
      case 4, 5 -> {
        execute("DELETE FROM root.r.%s WHERE time < @%d".formatted(name, time / 2));
        series.get(name).cleanUp(time / 2);
      }
      case 6, 7 -> empty(name);
      case 8, 9 -> {
        events.add("merge");
        db.merge("root.r");
      }
      case 10 -> {
        events.add("restart");
        db.merge("root.r");
        db.restart();
      }
      case 11, 12, 13, 14, 15, 16 -> runAndCompare();
      case 17, 18, 19, 20 -> write(name, now + random.nextInt(20));
      default -> write(name, time);
    }
  }

  private void empty(String name) throws Exception {
    if (aggregate == Aggregate.SUM) {
      boolean deletesSeries = random.nextBoolean() && existing.remove(name);
      execute((deletesSeries ? "DELETE TIMESERIES root.r." : "DELETE FROM root.r.") + name);
      series.get(name).empty();
    }
  }

  private void write(String name, long time) throws StatusException {
    int value = random.nextInt(1_000);
    execute(
        "INSERT INTO root.r.%s) VALUES (@%d, %d)"
            .formatted(name.replace(".", "(time, "), time, value));
    series.get(name).write(time, value);
    existing.add(name);
  }

  private void execute(String statement) throws StatusException {
    events.add(statement);
    db.run(statement);
  }

  private void runAndCompare() throws Exception {
    now += SummaryModel.WINDOW * random.nextInt(3);
    boolean recomputes = random.nextInt(8) == 0;
    events.add((recomputes ? "recompute at " : "run at ") + now);
    for (Summaries.Query query : queries) {
      if (recomputes) {
        query.recompute(0, now, /* force= */ false);
      } else {
        query.runAt(now);
      }
    }
    for (Map.Entry<String, SummaryModel> target : models.entrySet()) {
      target.getValue().run(now);
      compare(target.getKey(), target.getValue());
    }
    series.values().forEach(Series::afterRun);
  }

  private void compare(String path, SummaryModel model) throws StatusException {
    Map<Long, Double> stored = new TreeMap<>();
    for (String row : db.rows("SELECT %s FROM root".formatted(path.substring("root.".length())))) {
      stored.put(
          Long.valueOf(row.substring(0, row.indexOf('='))),
          Double.valueOf(row.substring(row.indexOf('=') + 1)));
    }
    assertThat(
            Stream.concat(stored.keySet().stream(), model.stored.keySet().stream())
                .distinct()
                .filter(start -> !SummaryModel.isSame(stored.get(start), model.stored.get(start)))
                .map(
                    start ->
                        "%d: %s instead of %s"
                            .formatted(start, stored.get(start), model.stored.get(start))))
        .as("%s after %s", path, events)
        .isEmpty();
    TimeSet listed =
        queries.stream()
            .flatMap(query -> query.progress.results().skipped().entries().stream())
            .filter(entry -> entry.targets().matches(path))
            .map(SkippedWindows.Entry::windows)
            .reduce(TimeSet.EMPTY, TimeSet::union);
    assertThat(model.skipped)
        .as("skipped windows of %s after %s", path, events)
        .allMatch(start -> listed.contains(Summaries.ms(start)));
  }
}
