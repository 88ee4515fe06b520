package io.sluice.tools.bench;

import java.util.Arrays;
import java.util.Locale;

/** Formats the median times of queries on one server, or on two with their ratio. */
final class QueryTable {
  private QueryTable() {}

  static String heading(String counted, int servers) {
    return "%36s    Sluice%s".formatted(counted, servers == 1 ? "" : "    beside  ratio");
  }

  static String line(String name, long rows, double[][] ms) {
    StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "%-26s%10d", name, rows));
    for (double[] one : ms) {
      Arrays.sort(one);
      line.append(String.format(Locale.ROOT, "%10.1f", one[one.length / 2]));
    }
    if (ms.length == 2) {
      double ratio = ms[0][ms[0].length / 2] / ms[1][ms[1].length / 2];
      line.append(String.format(Locale.ROOT, "%7.2f", ratio));
    }
    return line.toString();
  }
}
