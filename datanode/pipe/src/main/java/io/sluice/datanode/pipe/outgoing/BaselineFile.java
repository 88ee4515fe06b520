package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.StateFile;
import io.sluice.storage.region.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** Reads and writes the baselines of one pipe; see {@code docs/formats/pipe-table.md}. */
final class BaselineFile {
  private static final int FIELDS = 6;

  private BaselineFile() {}

  /** Returns the baselines by region. A missing or damaged file has none. */
  static Map<UUID, Baseline> read(Path file) {
    return new StateFile(file)
        .readHint(
            BaselineFile::parse,
            "The pipe treats all stored data as new and also sends expired points.")
        .orElse(Map.of());
  }

  private static Map<UUID, Baseline> parse(List<String> lines) {
    Map<UUID, Baseline> baselines = new HashMap<>();
    for (String line : lines) {
      String[] fields = line.split(" ", FIELDS);
      baselines.put(
          UUID.fromString(fields[0]),
          new Baseline(
              Long.parseLong(fields[1]),
              Long.parseLong(fields[2]),
              Long.parseLong(fields[3]),
              Long.parseLong(fields[4]),
              Boolean.parseBoolean(fields[5])));
    }
    return baselines;
  }

  /** Replaces the file atomically and durably. */
  static void write(Path file, Map<UUID, Baseline> baselines) throws IOException {
    StringBuilder body = new StringBuilder();
    baselines.forEach(
        (region, baseline) ->
            body.append(
                String.format(
                    Locale.ROOT,
                    "%s %d %d %d %d %b\n",
                    region,
                    baseline.index(),
                    baseline.epoch(),
                    baseline.lastDataIndex(),
                    baseline.firstUnexpiredTime(),
                    baseline.late())));
    Path directory = Files.createDirectories(file.toAbsolutePath().getParent());
    DurableFiles.syncFolder(directory.getParent());
    new StateFile(file).write(body);
  }
}
