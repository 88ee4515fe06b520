package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.StateFile;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.SealedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Remembers up to which timestamp a replica has removed files because of a TTL. The current TTL
 * cannot tell this, because it may have been raised or removed since.
 */
final class ExpiryMark {
  private static final String NAME = "expired-before";

  private final Path file;

  ExpiryMark(RegionFolder folder) {
    this.file = folder.root().resolve(NAME);
  }

  private record Mark(ExpiredPoints points, long lastIndex) {
    static Mark parse(List<String> lines) {
      long[] numbers = lines.stream().mapToLong(Long::parseLong).toArray();
      Map<Integer, Long> byDevice = new HashMap<>();
      for (int i = 3; i < numbers.length; i += 2) {
        byDevice.put((int) numbers[i], numbers[i + 1]);
      }
      return new Mark(new ExpiredPoints(numbers[byDevice.isEmpty() ? 0 : 2], byDevice), numbers[1]);
    }

    /** Versions before 0.5.0 read only the first two lines. */
    String text() {
      var text = new StringBuilder(points.ofAny() + "\n" + lastIndex + "\n");
      if (!points.byDevice().isEmpty()) {
        text.append(points.ofAll()).append('\n');
        new TreeMap<>(points.byDevice())
            .forEach((device, time) -> text.append(device + "\n" + time + "\n"));
      }
      return text.toString();
    }

    Mark max(Mark other) {
      return new Mark(points.union(other.points), Math.max(lastIndex, other.lastIndex));
    }
  }

  ExpiredPoints points() throws IOException {
    return read().points();
  }

  /** Returns the log index at which the newest removed file ends, or 0 if it is unknown. */
  long lastIndex() throws IOException {
    return read().lastIndex();
  }

  private Mark read() throws IOException {
    try {
      return StateFile.unversioned(file)
          .read(Mark::parse, "")
          .orElse(new Mark(ExpiredPoints.NONE, 0));
    } catch (StateFile.DamagedException e) {
      // Without a readable mark, any point may have been removed.
      return new Mark(ExpiredPoints.before(Long.MAX_VALUE), 0);
    }
  }

  /** Raises the mark durably above the expired points of these files, before they are removed. */
  void cover(List<SealedFile> files, long expiredBefore, LongFunction<ExpiredPoints> scope)
      throws IOException {
    Mark mark = read();
    for (SealedFile one : files) {
      mark =
          mark.max(
              new Mark(
                  scope.apply(Math.min(one.times().last(), expiredBefore - 1) + 1), one.end()));
    }
    raiseTo(mark);
  }

  private void raiseTo(Mark mark) throws IOException {
    if (!mark.equals(read())) {
      StateFile.unversioned(file).write(mark.text());
    }
  }

  /** Links the mark, if there is one, into an image that a peer copies. */
  Optional<DurableImage.Entry> linkInto(Path image) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Path link = Files.createLink(image.resolve(NAME), file);
    return Optional.of(
        new DurableImage.Entry(NAME, link, Files.size(link), DurableFiles.crc32c(link)));
  }

  /**
   * Raises the mark to that of a peer's image. Call this before the image's manifest is adopted.
   */
  void adopt(Path image) throws IOException {
    raiseTo(read().max(new ExpiryMark(new RegionFolder(image)).read()));
  }
}
