package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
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
  private static final String VERSION_LINE = "version=1";
  private static final int FIELDS = 6;

  private BaselineFile() {}

  /**
   * Returns the baselines by region.
   *
   * @throws IOException if the file is corrupt or has an unknown version
   */
  static Map<UUID, Baseline> read(Path file) throws IOException {
    List<String> lines =
        ChecksummedText.open(Files.readString(file))
            .orElseThrow(() -> new IOException("the checksum does not match"))
            .lines()
            .toList();
    if (lines.isEmpty() || !lines.get(0).equals(VERSION_LINE)) {
      throw new IOException("the first line is not " + VERSION_LINE);
    }
    Map<UUID, Baseline> baselines = new HashMap<>();
    for (String line : lines.subList(1, lines.size())) {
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
    StringBuilder body = new StringBuilder(VERSION_LINE).append('\n');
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
    DurableFiles.replace(file, ChecksummedText.seal(body.toString()));
  }
}
