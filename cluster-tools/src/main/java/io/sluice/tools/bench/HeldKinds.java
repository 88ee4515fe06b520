package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import java.util.List;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** Queries with HOLD, each beside the plain query that reads the same points. */
final class HeldKinds {
  private static final String ALL = Workload.DATABASE + ".*";

  private HeldKinds() {}

  /** A query whose place for HOLD is marked with {@code %s}. */
  record Kind(String name, String template) {
    /** Returns a line with the medians of both queries, which run in turn. */
    String measure(BenchClient client, int warmUps, int runs)
        throws IoTDBConnectionException, StatementExecutionException {
      List<String> queries = List.of(template.formatted("HOLD"), template.formatted(""));
      double[][] ms = new double[queries.size()][runs];
      long[] rows = new long[queries.size()];
      for (int run = -warmUps; run < runs; run++) {
        for (int i = 0; i < queries.size(); i++) {
          long startNs = System.nanoTime();
          rows[i] = client.rows(queries.get(i));
          ms[i][Math.max(0, run)] = Figures.secondsSince(startNs) * 1_000;
        }
      }
      return QueryTable.line(name, rows[0], ms);
    }
  }

  static String heading(String data, int runs) {
    return "Held values over %s, medians of %d runs in ms%n%36s      HOLD     plain  ratio"
        .formatted(data, runs, "rows");
  }

  static List<Kind> of(Workload workload) {
    long firstMs = Workload.timeMs(0);
    long endMs = Workload.timeMs(workload.rows());
    long middleMs = Workload.timeMs(workload.rows() / 2);
    String ofOne = " FROM " + Workload.device(workload.devices() / 2) + " %s ";
    String ofAll = " FROM " + ALL + " %s ";
    String whole = "WHERE time >= " + firstMs + " AND time < " + endMs;
    String tenMinutes = "WHERE time >= " + middleMs + " AND time < " + (middleMs + 600_000);
    String minutes = " GROUP BY ([" + firstMs + ", " + endMs + "), 1m)";
    String byDevice = " ALIGN BY DEVICE";
    return List.of(
        new Kind("held_state_of_all", "SELECT *" + ofAll + "WHERE time = " + middleMs),
        new Kind("held_rows_of_a_device", "SELECT *" + ofOne + whole),
        new Kind("held_rows_newest_first", "SELECT *" + ofOne + whole + " ORDER BY TIME DESC"),
        new Kind("held_rows_filtered", "SELECT m0" + ofOne + whole + " AND m1 > 50"),
        new Kind("held_rows_by_device", "SELECT m0" + ofAll + tenMinutes + byDevice),
        new Kind("held_average_of_all", "SELECT avg(*)" + ofAll + whole),
        new Kind(
            "held_integral_of_all", "SELECT time_integral(*, 'method'='step')" + ofAll + whole),
        new Kind("held_minutes_of_all", "SELECT avg(m0), max_value(m0)" + ofAll + minutes),
        new Kind(
            "held_average_while", "SELECT avg(m0)" + ofAll + "WHERE m1 > 50" + minutes + byDevice),
        new Kind("held_product", "SELECT avg(m0 * m1)" + ofAll + minutes + byDevice),
        new Kind("held_median", "SELECT median(m0)" + ofAll + whole),
        new Kind(
            "held_periods",
            "SELECT __endTime, max_value(m0)"
                + ofAll
                + whole
                + " GROUP BY CONDITION(m1 > 50, KEEP >= 1)"
                + byDevice));
  }
}
