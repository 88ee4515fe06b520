package io.sluice.datanode.statement.load;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.TimeRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The deletions that IoTDB has applied to a TsFile, from the {@code .mods} file beside it.
 * Immutable.
 */
record Modifications(List<Deleted> all) {
  private static final String SUFFIX = ".mods";
  private static final String ABORTED = "aborted";
  private static final String DELETION = "DELETION";

  /**
   * @param fileOffset the deletion applies to chunks before it
   */
  private record Deleted(PathPattern series, long fileOffset, TimeRange times) {}

  static Path of(Path tsFile) {
    return Path.of(tsFile + SUFFIX);
  }

  /**
   * @throws StatusException if a line cannot be read, since deleted points would reappear
   */
  static Modifications read(Path tsFile) throws StatusException, IOException {
    Path file = of(tsFile);
    if (Files.exists(Path.of(file + "2"))) {
      throw refused(Path.of(file + "2"), "it is of a newer IoTDB");
    }
    List<Deleted> all = new ArrayList<>();
    if (!Files.exists(file)) {
      return new Modifications(all);
    }
    for (String line : Files.readAllLines(file)) {
      if (line.equals(ABORTED) && !all.isEmpty()) {
        all.remove(all.size() - 1);
        continue;
      }
      try {
        all.add(deleted(line.split(",")));
      } catch (IllegalArgumentException e) {
        throw refused(file, "the line " + line);
      }
    }
    return new Modifications(List.copyOf(all));
  }

  /**
   * Parses a path, which may contain commas, the offset, the first and the last time; the first
   * time may be missing.
   */
  private static Deleted deleted(String[] fields) {
    int end = fields.length - 1;
    if (end < 3 || !fields[0].equals(DELETION)) {
      throw new IllegalArgumentException("no deletion");
    }
    boolean ranged = end > 3 && fields[end - 2].matches("-?\\d+");
    int offset = ranged ? end - 2 : end - 1;
    String series = String.join(",", Arrays.copyOfRange(fields, 1, offset));
    long first = ranged ? Long.parseLong(fields[end - 1]) : Long.MIN_VALUE;
    return new Deleted(
        PathPattern.parse(series),
        Long.parseLong(fields[offset]),
        new TimeRange(first, Long.parseLong(fields[end])));
  }

  private static StatusException refused(Path file, String what) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR, "The deletions in " + file + " cannot be read: " + what);
  }

  /** The deleted times of one chunk. */
  DeletedRanges hidden(String series, long chunkOffset) {
    return DeletedRanges.of(
        all.stream()
            .filter(one -> chunkOffset < one.fileOffset() && one.series().matches(series))
            .map(Deleted::times)
            .toList());
  }
}
