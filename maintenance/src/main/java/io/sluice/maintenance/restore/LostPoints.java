package io.sluice.maintenance.restore;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.repair.UnreadablePoints;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.tsfile.common.conf.TSFileConfig;

/** Lists the series and times that a restore has lost. */
final class LostPoints {
  private static final int PRINTED_LINES_MAX = 20;

  private static final String HEAD = TSFileConfig.MAGIC_STRING + (char) TSFileConfig.VERSION_NUMBER;

  private final TimePrecision precision;
  private final Map<SeriesKey, List<UnreadablePoints>> bySeries = new TreeMap<>();

  LostPoints(TimePrecision precision) {
    this.precision = precision;
  }

  /**
   * Gives a file with holes the block checksums by which a node reads the rest of it, and notes
   * what is unreadable.
   */
  void examine(SealedFile file, RegionImage image, List<Download.Hole> holes) throws IOException {
    try (FileChannel channel = PrivateFiles.open(file.path())) {
      if (holes.stream().anyMatch(hole -> hole.offset() == 0)) {
        // A reader rejects the whole file without these constant bytes.
        Channels.newOutputStream(channel).write(HEAD.getBytes(StandardCharsets.US_ASCII));
        channel.force(true);
      }
      BlockChecksums.create(
          new FileKey(file.path(), file.lengthBytes(), file.crc32c()),
          (offset, length) -> {
            int checksum = checksumOf(channel, offset, length);
            boolean damaged =
                holes.stream()
                    .anyMatch(
                        hole ->
                            offset < hole.offset() + hole.chunk().lengthBytes()
                                && hole.offset() < offset + length);
            return damaged ? ~checksum : checksum;
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (UnreadablePoints lost : UnreadablePoints.in(file, image)) {
      bySeries.computeIfAbsent(lost.series(), first -> new ArrayList<>()).add(lost);
    }
  }

  private static int checksumOf(FileChannel channel, long offset, int length) {
    try {
      var crc = new CRC32C();
      crc.update(Channels.newInputStream(channel.position(offset)).readNBytes(length));
      return (int) crc.getValue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prints the first series, and writes all of them to a file. */
  void report(Path file, PrintStream out) throws IOException {
    if (bySeries.isEmpty()) {
      return;
    }
    List<String> lines = bySeries.values().stream().map(this::describe).toList();
    DurableFiles.replacePrivately(
        file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    out.printf(Locale.ROOT, "Points of %,d series are lost. %s lists them:%n", lines.size(), file);
    lines.stream().limit(PRINTED_LINES_MAX).forEach(line -> out.println("  " + line));
    out.println(
        "Queries that need them fail until you repair the files. See \"A file is corrupt\" in docs/operate/recovery.md.");
  }

  private String describe(List<UnreadablePoints> parts) {
    var times =
        new TimeRange(
            parts.stream().mapToLong(part -> part.times().first()).min().orElseThrow(),
            parts.stream().mapToLong(part -> part.times().last()).max().orElseThrow());
    String points =
        parts.stream().allMatch(part -> part.points().isPresent())
            ? String.format(
                Locale.ROOT,
                "%,d",
                parts.stream().mapToLong(part -> part.points().getAsLong()).sum())
            : "an unknown number of";
    return "%s: %s points %s"
        .formatted(
            parts.get(0).series().path().replaceAll("\\p{Cc}", "?"),
            points,
            precision.describe(times));
  }
}
