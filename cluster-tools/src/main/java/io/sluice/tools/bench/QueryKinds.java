package io.sluice.tools.bench;

import java.util.LinkedHashMap;
import java.util.Map;

/** Typical queries, from one point to whole databases. */
final class QueryKinds {
  private static final String ALL = Workload.DATABASE + ".**";
  private static final long MINUTE_MS = 60_000;

  private QueryKinds() {}

  /** Statements by name. */
  static Map<String, String> of(Workload workload) {
    int middle = workload.rows() / 2;
    long fromMs = Workload.timeMs(middle);
    long firstMs = Workload.timeMs(0);
    long endMs = Workload.timeMs(workload.rows());
    String device = Workload.device(workload.devices() / 2);
    String tenMinutes = " where time >= " + fromMs + " and time < " + (fromMs + 10 * MINUTE_MS);
    String everyMinute = " group by ([" + firstMs + ", " + endMs + "), 1m)";
    Map<String, String> kinds = new LinkedHashMap<>();
    kinds.put("point", "select m0 from " + device + " where time = " + fromMs);
    kinds.put("last_of_all", "select last * from " + ALL);
    kinds.put("ten_minutes_of_a_device", "select * from " + device + tenMinutes);
    kinds.put("ten_minutes_by_device", "select m0 from " + ALL + tenMinutes + " align by device");
    kinds.put("series_whole", "select m0 from " + device);
    kinds.put("series_filtered", "select m0 from " + device + " where m1 > 50");
    kinds.put("series_greatest_ten", "select m0 from " + device + " order by m0 desc limit 10");
    kinds.put("count_of_all", "select count(*) from " + ALL);
    kinds.put("average_of_a_series", "select avg(m0) from " + device);
    kinds.put("average_of_all", "select avg(*) from " + ALL);
    kinds.put(
        "extremes_in_a_range", "select max_value(m0), min_value(m0) from " + ALL + tenMinutes);
    kinds.put("minutes_of_a_device", "select avg(*), max_value(*) from " + device + everyMinute);
    kinds.put("minutes_of_all", "select avg(m0) from " + ALL + everyMinute);
    kinds.put("minutes_by_level", "select sum(m0) from " + ALL + everyMinute + ", level = 1");
    kinds.put(
        "sliding_minutes", "select avg(m0) from " + device + everyMinute.replace("1m", "10m, 1m"));
    kinds.put("first_rows_of_all", "select m0 from " + ALL + " limit 100");
    // The web console draws a series from the extremes of 1,000 buckets.
    kinds.put(
        "chart_of_a_series",
        "select min_time(m0), count(m0), min_value(m0), max_value(m0) from "
            + device
            + everyMinute.replace("1m", Math.max(1, (endMs - firstMs) / 1_000) + "ms"));
    return kinds;
  }
}
