package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.value.CounterModel;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks random queries with HOLD, and computes their answers by loops over each millisecond. */
public final class HeldModel {
  private static final int UNLIMITED = 1_000_000;
  private static final List<String> FUNCTIONS =
      List.of(
          "avg",
          "time_integral",
          "coverage",
          "min_value",
          "max_value",
          "time_duration",
          "min_time",
          "max_time",
          "counter_increase",
          "count",
          "first_value",
          "last_value",
          "median",
          "var_pop");

  private final HeldHistory history;
  private final Random random;
  private final Database database;
  private final Map<String, Object[]> arrays = new HashMap<>();

  /** The results of each formula, by pump. */
  private final Map<String, Map<Formula, Object[]>> results = new HashMap<>();

  private final Map<List<Object>, double[]> counters = new HashMap<>();

  private int holdMs;

  /** Returns the rows of a query, each beginning with its time if it has one. */
  @FunctionalInterface
  public interface Database {
    List<List<Object>> rows(String sql) throws Exception;
  }

  /** An expression, its series, and its value for the values of these. */
  private record Formula(String sql, List<String> series, Function<Object[], Object> value) {
    /** Null stays null. */
    static Formula strict(String sql, List<String> series, Function<Object[], Object> value) {
      return new Formula(
          sql, series, all -> Arrays.asList(all).contains(null) ? null : value.apply(all));
    }

    static Formula of(String series) {
      return strict(series, List.of(series), all -> all[0]);
    }
  }

  private static final Formula ALWAYS = new Formula("", List.of(), all -> true);
  private static final List<Formula> CONDITIONS =
      List.of(
          Formula.of("running"),
          Formula.strict("y > 3", List.of("y"), all -> number(all[0]) > 3),
          Formula.strict("NOT (x > 50)", List.of("x"), all -> number(all[0]) <= 50),
          Formula.strict("state != 's0'", List.of("state"), all -> !all[0].equals("s0")));
  private static final List<Formula> ARGUMENTS =
      List.of(
          Formula.of("x"),
          Formula.of("x"),
          Formula.of("y"),
          Formula.strict("x * y", List.of("x", "y"), all -> number(all[0]) * number(all[1])),
          Formula.strict(
              "x % y",
              List.of("x", "y"),
              all -> number(all[1]) == 0 ? null : (Object) (number(all[0]) % number(all[1]))),
          new Formula(
              "CASE WHEN running THEN x ELSE 0 END",
              List.of("running", "x"),
              all -> all[0] == null ? null : (Boolean) all[0] ? all[1] : (Object) 0.0));

  public HeldModel(HeldHistory history, long seed, Database database) {
    this.history = history;
    this.random = new Random(seed);
    this.database = database;
  }

  /** Compares one query of each kind. */
  public void check() throws Exception {
    holdMs = random.nextInt(3) == 0 ? 1 + 50 * random.nextInt(8) : UNLIMITED;
    arrays.clear();
    results.clear();
    counters.clear();
    checkRows();
    checkWindows(/* byLevel= */ false);
    checkWindows(/* byLevel= */ true);
    checkPeriods();
  }

  private static double number(Object value) {
    return value instanceof Boolean truth ? (truth ? 1 : 0) : ((Number) value).doubleValue();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private Object held(String path, int time) {
    return time < 0 ? null : array(path)[time];
  }

  private Object[] array(String path) {
    return arrays.computeIfAbsent(path, first -> history.held(path, holdMs));
  }

  private Object at(Formula formula, String pump, int time) {
    return resultsOf(formula, pump)[time];
  }

  private Object[] resultsOf(Formula formula, String pump) {
    return results
        .computeIfAbsent(pump, first -> new HashMap<>())
        .computeIfAbsent(formula, first -> evaluate(formula, pump));
  }

  private Object[] evaluate(Formula formula, String pump) {
    List<Object[]> inputs =
        formula.series().stream().map(name -> array(pump + "." + name)).toList();
    Object[] values = new Object[HeldHistory.END];
    Arrays.setAll(
        values, time -> formula.value().apply(inputs.stream().map(input -> input[time]).toArray()));
    return values;
  }

  private boolean holds(Formula condition, String pump, int time) {
    return Objects.equals(at(condition, pump, time), true);
  }

  private String clauses(Formula condition, int from, int to) {
    return " FROM root.*.plc.* HOLD%s WHERE time >= %d AND time < %d%s"
        .formatted(
            holdMs == UNLIMITED ? "" : " FOR " + holdMs + "ms",
            from,
            to,
            condition.sql().isEmpty() ? "" : " AND " + condition.sql());
  }

  private Formula condition() {
    return random.nextBoolean() ? ALWAYS : any(CONDITIONS);
  }

  private int start() {
    return random.nextBoolean()
        ? random.nextInt(HeldHistory.END / 2)
        : 50 * random.nextInt(HeldHistory.END / 100);
  }

  private void checkRows() throws Exception {
    Formula argument = random.nextInt(4) == 0 ? Formula.of("state") : any(ARGUMENTS);
    Formula condition = condition();
    int from = start();
    int to = random.nextInt(4) == 0 ? from + 1 : HeldHistory.END - random.nextInt(500);
    boolean descending = random.nextBoolean();
    List<List<Object>> rows = new ArrayList<>();
    for (String pump : HeldHistory.PUMPS) {
      for (int i = from; i < to; i++) {
        int time = descending ? to - 1 - (i - from) : i;
        boolean changed =
            Stream.concat(argument.series().stream(), condition.series().stream())
                .anyMatch(name -> changes(pump + "." + name, time));
        if ((changed || time == from) && holds(condition, pump, time)) {
          rows.add(Arrays.asList(time, pump, at(argument, pump, time)));
        }
      }
    }
    compare(
        "SELECT "
            + argument.sql()
            + clauses(condition, from, to)
            + (descending ? " ORDER BY DEVICE, TIME DESC" : "")
            + " ALIGN BY DEVICE",
        rows);
  }

  private boolean changes(String path, int time) {
    boolean known = held(path, time) != null;
    return known != (held(path, time - 1) != null) || (known && history.hasPoint(path, time));
  }

  private void checkWindows(boolean byLevel) throws Exception {
    Formula argument = any(ARGUMENTS);
    Formula condition = condition();
    List<String> functions =
        FUNCTIONS.stream()
            .filter(
                name ->
                    random.nextInt(name.equals("median") || name.equals("var_pop") ? 6 : 2) == 0
                        || name.equals("avg"))
            .filter(name -> !name.equals("count") || argument.series().size() == 1)
            .filter(name -> !byLevel || !name.endsWith("st_value"))
            .toList();
    int from = start();
    int to = HeldHistory.END - random.nextInt(500);
    int length = any(List.of(1, 50, 100, 333, UNLIMITED, UNLIMITED));
    int step =
        length == UNLIMITED || length == 1 || random.nextBoolean() ? length : any(List.of(50, 150));
    List<List<Object>> rows = new ArrayList<>();
    for (List<String> pumps :
        byLevel ? List.of(HeldHistory.PUMPS) : HeldHistory.PUMPS.stream().map(List::of).toList()) {
      for (int start = from; start < to; start += step) {
        List<Object> row = new ArrayList<>(length == UNLIMITED ? List.of() : List.of(start));
        row.addAll(byLevel ? List.of() : pumps);
        var window = new Window(argument, condition, pumps, start, Math.min(to, start + length));
        functions.forEach(name -> row.add(window.result(name)));
        rows.add(row);
      }
    }
    List<String> groups = new ArrayList<>();
    if (length != UNLIMITED) {
      groups.add("([%d, %d), %dms, %dms)".formatted(from, to, length, step));
    }
    if (byLevel) {
      groups.add("LEVEL = 0");
    }
    compare(
        functions.stream()
                .map(name -> name + "(" + argument.sql() + ")")
                .collect(Collectors.joining(", ", "SELECT ", ""))
            + clauses(condition, from, to)
            + (groups.isEmpty() ? "" : " GROUP BY " + String.join(", ", groups))
            + (byLevel ? "" : " ALIGN BY DEVICE"),
        rows);
  }

  private void checkPeriods() throws Exception {
    Formula lasting = any(CONDITIONS);
    Formula condition = condition();
    boolean variation = random.nextBoolean();
    int from = start();
    List<List<Object>> rows = new ArrayList<>();
    for (String pump : HeldHistory.PUMPS) {
      IntFunction<Object> key =
          time ->
              time < HeldHistory.END
                      && holds(condition, pump, time)
                      && (variation || holds(lasting, pump, time))
                  ? at(lasting, pump, time)
                  : null;
      for (int start = from, end = from; start < HeldHistory.END; start = end) {
        do {
          end++;
        } while (key.apply(start) != null && key.apply(start).equals(key.apply(end)));
        if (key.apply(start) != null) {
          var window = new Window(ARGUMENTS.get(0), condition, List.of(pump), start, end);
          rows.add(
              Arrays.asList(start, pump, end - 1, window.result("avg"), window.result("coverage")));
        }
      }
    }
    compare(
        "SELECT __endTime, avg(x), coverage(x)%s GROUP BY %s(%s) ALIGN BY DEVICE"
            .formatted(
                clauses(condition, from, HeldHistory.END),
                variation ? "VARIATION" : "CONDITION",
                lasting.sql()),
        rows);
  }

  /** Returns the step of a counter at each time. */
  private double[] stepsOf(Formula argument, Formula condition, String pump) {
    return counters.computeIfAbsent(
        List.of(argument, condition, pump),
        first -> {
          Object[] values = resultsOf(argument, pump);
          List<Integer> accepted =
              IntStream.range(0, values.length)
                  .filter(time -> values[time] != null && holds(condition, pump, time))
                  .boxed()
                  .toList();
          boolean selectsTime = !argument.series().containsAll(condition.series());
          var model = CounterModel.DEFAULT;
          List<BigDecimal> readings =
              accepted.stream().map(time -> CounterModel.exact(values[time])).toList();
          double[] ofReadings = model.ofSeries(readings, !selectsTime);
          double[] steps = new double[values.length];
          List<Integer> kept = model.kept(readings);
          double base = readings.isEmpty() ? 0 : readings.getFirst().doubleValue();
          for (int i = 1; i < accepted.size(); i++) {
            int time = accepted.get(i);
            double latest = readings.get(i - 1).doubleValue();
            boolean afterFalse = base != latest;
            int rejected = time - 1;
            while (rejected > (afterFalse ? 0 : accepted.get(i - 1))
                && (values[rejected] == null
                    || number(values[rejected]) <= 0
                    || (afterFalse && number(values[rejected]) == latest))) {
              rejected--;
            }
            double value = number(values[time]);
            boolean closer =
                kept.contains(i)
                    && Math.abs(value - number(values[rejected])) < Math.abs(value - base);
            base = kept.contains(i) ? value : base;
            steps[time] =
                selectsTime && closer
                    ? model
                        .step(CounterModel.exact(values[rejected]), readings.get(i))
                        .doubleValue()
                    : ofReadings[i];
          }
          return steps;
        });
  }

  /** The milliseconds of some pumps in one window. */
  private final class Window {
    private final List<Double> values = new ArrayList<>();
    private final List<Integer> times = new ArrayList<>();
    private int all;
    private int known;
    private int points;
    private double increase;

    Window(Formula argument, Formula condition, List<String> pumps, int from, int to) {
      for (String pump : pumps) {
        double[] steps = stepsOf(argument, condition, pump);
        for (int time = from; time < to; time++) {
          Object value = at(argument, pump, time);
          boolean holds = holds(condition, pump, time);
          all++;
          known += value != null && at(condition, pump, time) != null ? 1 : 0;
          points += holds && history.hasPoint(pump + "." + argument.series().get(0), time) ? 1 : 0;
          if (value != null && holds) {
            values.add(number(value));
            times.add(time);
            increase += steps[time];
          }
        }
      }
    }

    Object result(String function) {
      return switch (function) {
        case "coverage" -> (double) known / all;
        case "count" -> points;
        case "time_duration" -> values.size();
        default -> values.isEmpty() ? null : ofValues(function);
      };
    }

    private Object ofValues(String function) {
      double sum = values.stream().mapToDouble(value -> value).sum();
      double mean = sum / values.size();
      return switch (function) {
        case "avg" -> mean;
        case "time_integral" -> sum / 1_000;
        case "min_value" -> Collections.min(values);
        case "max_value" -> Collections.max(values);
        case "first_value" -> values.get(0);
        case "last_value" -> values.get(values.size() - 1);
        case "min_time" -> Collections.min(times);
        case "max_time" -> Collections.max(times);
        case "counter_increase" -> increase;
        case "median" -> values.stream().sorted().toList().get((values.size() - 1) / 2);
        default ->
            values.stream().mapToDouble(value -> Math.pow(value - mean, 2)).sum() / values.size();
      };
    }
  }

  private void compare(String sql, List<List<Object>> expected) throws Exception {
    List<List<Object>> actual = database.rows(sql);
    for (int row = 0; row < Math.min(actual.size(), expected.size()); row++) {
      List<Object> right = expected.get(row);
      List<Object> seen = actual.get(row);
      assertThat(
              seen.size() == right.size()
                  && IntStream.range(0, right.size())
                      .allMatch(i -> isClose(seen.get(i), right.get(i))))
          .withFailMessage(() -> "%s%n returned %s%n instead of %s".formatted(sql, seen, right))
          .isTrue();
    }
    assertThat(actual.size()).as("the rows of %s", sql).isEqualTo(expected.size());
  }

  private static boolean isClose(Object seen, Object right) {
    return (seen instanceof Number one && right instanceof Number other)
        ? Math.abs(one.doubleValue() - other.doubleValue())
            <= 1e-9 * Math.max(1, Math.abs(other.doubleValue()))
        : Objects.equals(seen, right);
  }
}
