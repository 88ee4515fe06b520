package io.sluice.tools.figures;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Measurements by name, in the order in which they were taken. A name ends with its unit. */
public final class Figures {
  private final Map<String, Double> values = new LinkedHashMap<>();

  /** Returns the median of each figure over several rounds. */
  public static Figures medians(List<Figures> rounds) {
    Figures medians = new Figures();
    for (String name : rounds.get(0).values.keySet()) {
      medians.put(name, percentile(rounds.stream().map(round -> round.get(name)).toList(), 50));
    }
    return medians;
  }

  /** Returns the sample that {@code percent} percent of the samples precede in sorted order. */
  public static double percentile(List<Double> samples, int percent) {
    List<Double> sorted = samples.stream().sorted().toList();
    return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
  }

  /** Returns the seconds since a reading of {@link System#nanoTime}. */
  public static double secondsSince(long startNs) {
    return (System.nanoTime() - startNs) / 1e9;
  }

  public void put(String name, double value) {
    values.put(name, value);
  }

  public double get(String name) {
    return values.get(name);
  }

  /** Returns a JSON object with one figure per line. Further lines start with {@code indent}. */
  public String json(String indent) {
    return values.entrySet().stream()
        .map(figure -> indent + "  \"" + figure.getKey() + "\": " + text(figure.getValue()))
        .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
  }

  private static String text(double value) {
    return String.format(Locale.ROOT, value == Math.rint(value) ? "%.0f" : "%.3f", value);
  }
}
