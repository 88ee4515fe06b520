package io.sluice.sync.sender.budget;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The usage of byte budgets by sink name, on disk: {@code docs/formats/pipe-table.md}. Failures are
 * logged and never stop a pipe.
 */
record BudgetsFile(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final String VERSION_LINE = "version=1";

  /** The counts of dropped sinks stay, so the oldest ones are omitted beyond this number. */
  private static final int SINKS_MAX = 1_000;

  Map<String, BudgetUsage> read() {
    if (!Files.exists(file)) {
      return Map.of();
    }
    try {
      List<String> lines =
          ChecksummedText.open(Files.readString(file))
              .orElseThrow(() -> new IOException("its checksum does not match"))
              .lines()
              .toList();
      if (!lines.get(0).equals(VERSION_LINE)) {
        throw new IOException("it begins with " + lines.get(0));
      }
      Map<String, BudgetUsage> bySink = new HashMap<>();
      for (String line : lines.subList(1, lines.size())) {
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
    } catch (IOException | RuntimeException e) {
      LOG.warn("Cannot read {}, so the byte budgets count from 0: {}", file, e.toString());
      return Map.of();
    }
  }

  void write(Map<String, BudgetUsage> bySink) {
    String lines =
        bySink.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.comparing(BudgetUsage::day).reversed()))
            .limit(SINKS_MAX)
            .map(sink -> line(sink.getKey(), sink.getValue()))
            .collect(Collectors.joining());
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      DurableFiles.replace(file, ChecksummedText.seal(VERSION_LINE + "\n" + lines));
    } catch (IOException e) {
      LOG.warn(
          "Cannot write {}, so a restart would lose the latest use of the byte budgets: {}",
          file,
          e.toString());
    }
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
