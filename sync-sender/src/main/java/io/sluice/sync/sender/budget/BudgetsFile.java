package io.sluice.sync.sender.budget;

import io.sluice.common.file.StateFile;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The usage of byte budgets by sink name, on disk: {@code docs/formats/pipe-table.md}. Failures are
 * logged and never stop a pipe.
 */
record BudgetsFile(Path file) {

  /** The counts of dropped sinks stay, so the oldest ones are omitted beyond this number. */
  private static final int SINKS_MAX = 1_000;

  Map<String, BudgetUsage> read() {
    return new StateFile(file)
        .readHint(BudgetsFile::parse, "The byte budgets count from 0.")
        .orElse(Map.of());
  }

  private static Map<String, BudgetUsage> parse(List<String> lines) {
    Map<String, BudgetUsage> bySink = new HashMap<>();
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      bySink.put(
          URLDecoder.decode(words[0], StandardCharsets.UTF_8),
          new BudgetUsage(
              LocalDate.parse(words[1]),
              Long.parseLong(words[2]),
              Long.parseLong(words[3]),
              Long.parseLong(words[4])));
    }
    return bySink;
  }

  void write(Map<String, BudgetUsage> bySink) {
    String lines =
        bySink.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.comparing(BudgetUsage::day).reversed()))
            .limit(SINKS_MAX)
            .map(sink -> line(sink.getKey(), sink.getValue()))
            .collect(Collectors.joining());
    new StateFile(file)
        .writeHint(lines, "A restart would lose the latest use of the byte budgets.");
  }

  private static String line(String sink, BudgetUsage usage) {
    return URLEncoder.encode(sink, StandardCharsets.UTF_8)
        + " "
        + usage.day()
        + " "
        + usage.dayBytes()
        + " "
        + usage.monthBytes()
        + " "
        + usage.behindMs()
        + "\n";
  }
}
