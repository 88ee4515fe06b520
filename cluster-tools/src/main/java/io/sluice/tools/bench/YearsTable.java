package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;

/** Collects the results of {@link YearsBench} as a table in Markdown. */
final class YearsTable {
  private static final MathContext DIGITS = new MathContext(3);

  private final List<String> lines =
      new ArrayList<>(
          List.of("| Measurement | Sluice | VictoriaMetrics | Ratio |", "|---|---:|---:|---:|"));

  void add(String title, double value) {
    add(title, List.of(value), List.of());
  }

  /** Adds the medians of some samples. The peer has none if it was not measured. */
  void add(String title, List<Double> own, List<Double> peer) {
    double value = Figures.percentile(own, 50);
    double other = peer.isEmpty() ? 0 : Figures.percentile(peer, 50);
    String line =
        "| %s | %s | %s | %s |"
            .formatted(
                title,
                text(value),
                peer.isEmpty() ? "" : text(other),
                other == 0 ? "" : text(value / other));
    System.err.println(line);
    lines.add(line);
  }

  List<String> lines() {
    return lines;
  }

  private static String text(double value) {
    return new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }
}
