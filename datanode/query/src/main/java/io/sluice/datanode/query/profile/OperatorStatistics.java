package io.sluice.datanode.query.profile;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.tsfile.read.common.block.TsBlock;

/** The totals of all operators that have the same name and the same consumer. Not thread-safe. */
final class OperatorStatistics {
  private final Map<String, OperatorStatistics> inputs = new LinkedHashMap<>();
  private long runs;
  private long rows;
  private long blocks;
  private long timeNs;

  /** Counts one more run of an input of this operator, and returns the totals of that input. */
  OperatorStatistics startInput(String name) {
    OperatorStatistics input = inputs.computeIfAbsent(name, absent -> new OperatorStatistics());
    input.runs++;
    return input;
  }

  /** Counts one call, which returned {@code block}, or null at the end of the rows. */
  void record(TsBlock block, long elapsedNs) {
    timeNs += elapsedNs;
    if (block != null) {
      rows += block.getPositionCount();
      blocks++;
    }
  }

  /** Appends a line for each input, followed by the indented lines of its own inputs. */
  void describeInputs(String indent, boolean verbose, List<String> lines) {
    inputs.forEach(
        (name, input) -> {
          lines.add(indent + name + ": " + input.describe(verbose));
          input.describeInputs(indent + "  ", verbose, lines);
        });
  }

  private String describe(boolean verbose) {
    String text = "rows=" + rows + (runs > 1 ? " runs=" + runs : "") + " time=" + millis(timeNs);
    long inputsNs = inputs.values().stream().mapToLong(input -> input.timeNs).sum();
    return verbose ? text + " self=" + millis(timeNs - inputsNs) + " blocks=" + blocks : text;
  }

  static String millis(long timeNs) {
    return String.format(Locale.ROOT, "%.3fms", timeNs / 1e6);
  }
}
