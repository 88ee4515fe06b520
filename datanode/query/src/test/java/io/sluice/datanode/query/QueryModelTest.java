package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random queries over random points, answered by the engine and by the simple model below, which
 * has no blocks, columns or operators. A failure names its seed: {@code -Dquery.seed=n} runs it
 * alone.
 */
@Tag("queries")
@Tag("essential")
class QueryModelTest {
  private static final int SEEDS = 6;
  private static final int QUERIES = 40;
  private static final int TIMES = 250;

  /** The points at one time, by series. */
  private record Row(long time, Map<String, Object> values) {}

  /** An expression as SQL and as a function, which returns null for no value. */
  private record Term(String sql, Function<Row, Object> value, List<String> series) {}

  private static final String[] NUMBERS = {"a.i", "a.d", "b.i", "b.d"};

  /** In the order in which a wildcard gives them. */
  private static final List<String> ALL = List.of("a.d", "a.t", "a.i", "b.d", "b.t", "b.i");

  private final QueriedCluster cluster = new QueriedCluster();
  private final TreeMap<Long, Map<String, Object>> points = new TreeMap<>();
  private Random random;

  @Test
  void theEngineAnswersWhatTheModelDoes() throws Exception {
    Long only = Long.getLong("query.seed");
    for (long seed = only == null ? 0 : only; seed < (only == null ? SEEDS : only + 1); seed++) {
      random = new Random(seed);
      write();
      for (int i = 0; i < QUERIES; i++) {
        compare(seed);
      }
    }
    assertThat(cluster.databases.openScans()).isZero();
  }

  private void compare(long seed) throws StatusException {
    Term where = random.nextInt(3) == 0 ? null : condition(2);
    StringBuilder sql = new StringBuilder();
    List<String> expected =
        switch (random.nextInt(5)) {
          case 0, 1 -> groups(where, sql);
          case 2 -> levels(where, sql);
          default -> rows(where, sql);
        };
    assertThat(answer(sql.toString())).as("seed %d: %s", seed, sql).isEqualTo(expected);
  }

  private List<String> answer(String sql) throws StatusException {
    StatementResult.Rows rows = (StatementResult.Rows) cluster.execute(sql);
    return PrintedTable.of(rows)
        .lines()
        .skip(1)
        .map(line -> line.replace(" ", "").replaceAll("^\\|[^|]*T00:00:0(\\d)\\.(\\d+)Z", "$1$2"))
        .toList();
  }

  /** Some points are written twice: the later wins. */
  private void write() throws StatusException {
    if (!points.isEmpty()) {
      cluster.execute("delete from root.m.**");
      points.clear();
    } else {
      for (String device : List.of("a", "b")) {
        cluster.execute("create timeseries root.m." + device + ".i INT32");
        cluster.execute("create timeseries root.m." + device + ".d DOUBLE");
        cluster.execute("create timeseries root.m." + device + ".t TEXT");
      }
    }
    for (int i = 0; i < TIMES; i++) {
      long time = 1 + random.nextInt(TIMES);
      String series = ALL.get(random.nextInt(ALL.size()));
      int number = random.nextInt(21) - 10;
      Object value =
          switch (series.charAt(2)) {
            case 'i' -> number;
            case 'd' -> number / 2.0;
            default -> "t" + number;
          };
      points.computeIfAbsent(time, absent -> new TreeMap<>()).put(series, value);
      cluster.execute(
          "insert into root.m.%s(time,%s) values(%d,%s)"
              .formatted(
                  series.substring(0, 1),
                  series.substring(2),
                  time,
                  value instanceof String ? "'" + value + "'" : value));
    }
  }

  // ---- the model

  private List<String> rows(Term where, StringBuilder sql) {
    List<Term> columns = new ArrayList<>();
    for (int i = 0; i <= random.nextInt(3); i++) {
      columns.add(number(random.nextInt(3)));
    }
    sql.append("select ").append(joined(columns)).append(" from root.m");
    List<Row> rows = read(columns, where);
    where(where, sql);
    int order = random.nextInt(4);
    if (order == 0) {
      sql.append(" order by time desc");
      Collections.reverse(rows);
    } else if (order == 1) {
      Term key = columns.get(0);
      boolean descending = random.nextBoolean();
      sql.append(" order by ").append(key.sql()).append(descending ? " desc" : "");
      Comparator<Double> values =
          descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
      rows.sort(
          Comparator.comparing(
              // 0.0 is -0.0.
              row -> key.value().apply(row) == null ? null : doubled(key.value().apply(row)) + 0.0,
              Comparator.nullsLast(values)));
    }
    return cut(rows, sql).stream()
        .map(row -> line(row.time(), columns.stream().map(one -> one.value().apply(row)).toList()))
        .toList();
  }

  private static void where(Term where, StringBuilder sql) {
    if (where != null) {
      sql.append(" where ").append(where.sql());
    }
  }

  private <T> List<T> cut(List<T> rows, StringBuilder sql) {
    if (random.nextInt(3) > 0) {
      return rows;
    }
    int limit = 1 + random.nextInt(20);
    int offset = random.nextInt(20);
    sql.append(" limit ").append(limit).append(" offset ").append(offset);
    return rows.subList(Math.min(offset, rows.size()), Math.min(offset + limit, rows.size()));
  }

  /** Rows at which any series the query names has a point, and the WHERE is true. */
  private List<Row> read(List<Term> terms, Term where) {
    List<String> series = new ArrayList<>();
    terms.forEach(term -> series.addAll(term.series()));
    if (where != null) {
      series.addAll(where.series());
    }
    List<Row> rows = new ArrayList<>();
    points.forEach(
        (time, values) -> {
          Row row = new Row(time, values);
          boolean there = series.stream().anyMatch(values::containsKey);
          if (there && (where == null || Boolean.TRUE.equals(where.value().apply(row)))) {
            rows.add(row);
          }
        });
    return rows;
  }

  private List<String> groups(Term where, StringBuilder sql) {
    Term value = number(random.nextInt(2));
    Term other = number(0);
    int from = 1 + random.nextInt(TIMES / 2);
    int to = from + 1 + random.nextInt(TIMES);
    int length = 1 + random.nextInt(60);
    int step = Math.max(1, random.nextBoolean() ? length : random.nextInt(2 * length));
    boolean ends = random.nextBoolean();
    int having = random.nextInt(3);
    sql.append(
        "select count(%1$s) as n, sum(%1$s) + 1, max_value(%2$s), first_value(%2$s), max_time(%2$s), last_value(a.t) from root.m"
            .formatted(value.sql(), other.sql()));
    where(where, sql);
    sql.append(
        ends
            ? " group by ((%d, %d], %dms, %dms)".formatted(from, to, length, step)
            : " group by ([%d, %d), %dms, %dms)".formatted(from, to, length, step));
    if (having > 0) {
      String count = random.nextBoolean() ? "n" : "count(" + value.sql() + ")";
      sql.append(" having %s >= %d".formatted(count, having));
    }
    List<Row> rows = read(List.of(value, other, new Term("a.t", null, List.of("a.t"))), where);
    List<String> lines = new ArrayList<>();
    for (int start = from; start < to; start += step) {
      int end = Math.min(start + length, to);
      int first = ends ? start + 1 : start;
      int last = ends ? end : end - 1;
      List<Row> group =
          rows.stream().filter(row -> row.time() >= first && row.time() <= last).toList();
      List<Double> values = values(group, value);
      if (values.size() >= having) {
        List<Row> others = group.stream().filter(row -> other.value().apply(row) != null).toList();
        lines.add(
            line(
                ends ? end : start,
                Arrays.asList(
                    (long) values.size(),
                    values.isEmpty() ? null : values.stream().mapToDouble(v -> v).sum() + 1,
                    others.stream()
                        .map(row -> other.value().apply(row))
                        .max(Comparator.comparingDouble(QueryModelTest::doubled))
                        .orElse(null),
                    others.isEmpty() ? null : other.value().apply(others.get(0)),
                    others.isEmpty() ? null : others.get(others.size() - 1).time(),
                    group.stream()
                        .map(row -> row.values().get("a.t"))
                        .reduce(null, (before, next) -> next == null ? before : next))));
      }
    }
    return lines;
  }

  /** Series of one name are one column, and only {@code count(*)} counts all together. */
  private List<String> levels(Term where, StringBuilder sql) {
    boolean devicesApart = random.nextBoolean();
    boolean having = where == null && !devicesApart;
    int least = random.nextInt(100) - 50;
    String prefix = where == null ? "" : "*.";
    sql.append("select count(%1$s*), max_time(%1$s*), sum(%1$si)".formatted(prefix));
    sql.append(having ? " as s" : "").append(where == null ? " from root.m.*" : " from root.m");
    where(where, sql);
    sql.append(" group by level = ").append(devicesApart ? 2 : 1);
    sql.append(having ? " having s >= " + least : "");
    List<Row> rows = read(List.of(new Term("*.*", null, ALL)), where);
    List<Object> line = new ArrayList<>();
    List<String> devices = devicesApart ? List.of("a.", "b.") : List.of(".");
    devices.forEach(device -> line.add((long) values(rows, device, "").size()));
    for (String device : devices) {
      for (String measurement : List.of(".d", ".t", ".i")) {
        line.add(
            rows.stream()
                .filter(row -> !values(List.of(row), device, measurement).isEmpty())
                .map(Row::time)
                .reduce(null, (first, last) -> last));
      }
    }
    Double sum = null;
    for (String device : devices) {
      List<Object> whole = values(rows, device, ".i");
      sum = whole.isEmpty() ? null : whole.stream().mapToDouble(QueryModelTest::doubled).sum();
      line.add(sum);
    }
    boolean there = !having || sum != null && sum >= least;
    return there ? List.of(line(line)) : List.of();
  }

  /** Of the series whose names have both parts. */
  private static List<Object> values(List<Row> rows, String device, String measurement) {
    return rows.stream()
        .flatMap(row -> row.values().entrySet().stream())
        .filter(one -> one.getKey().contains(device) && one.getKey().contains(measurement))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static List<Double> values(List<Row> rows, Term term) {
    return rows.stream()
        .map(row -> term.value().apply(row))
        .filter(value -> value != null)
        .map(QueryModelTest::doubled)
        .toList();
  }

  private static double doubled(Object number) {
    return ((Number) number).doubleValue();
  }

  private static String line(long time, List<Object> values) {
    return "%04d".formatted(time) + line(values);
  }

  private static String line(List<Object> values) {
    StringBuilder line = new StringBuilder();
    values.forEach(value -> line.append('|').append(value));
    return line.append('|').toString();
  }

  private static String joined(List<Term> terms) {
    return String.join(", ", terms.stream().map(Term::sql).toList());
  }

  // ---- random expressions

  private Term number(int depth) {
    if (depth == 0) {
      String series = NUMBERS[random.nextInt(NUMBERS.length)];
      return new Term(series, row -> row.values().get(series), List.of(series));
    }
    Term left = number(depth - 1);
    Term right = random.nextBoolean() ? number(depth - 1) : constant();
    char sign = "+-*".charAt(random.nextInt(3));
    return new Term(
        "(" + left.sql() + " " + sign + " " + right.sql() + ")",
        row -> {
          Object a = left.value().apply(row);
          Object b = right.value().apply(row);
          if (a == null || b == null) {
            return null;
          }
          return switch (sign) {
            case '+' -> doubled(a) + doubled(b);
            case '-' -> doubled(a) - doubled(b);
            default -> doubled(a) * doubled(b);
          };
        },
        both(left, right));
  }

  private Term constant() {
    int value = random.nextInt(7) - 3;
    return new Term(Integer.toString(value), row -> value, List.of());
  }

  private static List<String> both(Term a, Term b) {
    List<String> series = new ArrayList<>(a.series());
    series.addAll(b.series());
    return series;
  }

  private Term condition(int depth) {
    int kind = random.nextInt(depth == 0 ? 3 : 6);
    if (kind == 0) {
      Term value = number(0);
      return new Term(
          value.sql() + " is null", row -> value.value().apply(row) == null, value.series());
    } else if (kind == 1) {
      int time = random.nextInt(TIMES);
      return new Term("time >= " + time, row -> row.time() >= time, List.of());
    } else if (kind == 2) {
      return compared(number(random.nextInt(2)), random.nextBoolean() ? constant() : number(0));
    } else if (kind == 3) {
      Term value = condition(depth - 1);
      return new Term(
          "not (" + value.sql() + ")",
          row -> value.value().apply(row) == null ? null : !(Boolean) value.value().apply(row),
          value.series());
    }
    Term left = condition(depth - 1);
    Term right = condition(depth - 1);
    boolean and = kind == 4;
    return new Term(
        "(" + left.sql() + (and ? " and " : " or ") + right.sql() + ")",
        row -> {
          Object a = left.value().apply(row);
          Object b = right.value().apply(row);
          Boolean decides = !and;
          if (decides.equals(a) || decides.equals(b)) {
            return decides;
          }
          return a == null || b == null ? null : and;
        },
        both(left, right));
  }

  private Term compared(Term left, Term right) {
    boolean less = random.nextBoolean();
    return new Term(
        left.sql() + (less ? " < " : " != ") + right.sql(),
        row -> {
          Object a = left.value().apply(row);
          Object b = right.value().apply(row);
          if (a == null || b == null) {
            return null;
          }
          return less ? doubled(a) < doubled(b) : doubled(a) != doubled(b);
        },
        both(left, right));
  }
}
