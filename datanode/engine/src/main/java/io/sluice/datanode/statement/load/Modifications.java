package io.sluice.datanode.statement.load;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.storage.point.DeletedRanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** The deletions that IoTDB has applied to a TsFile. Immutable. */
final class Modifications {
  private final Map<String, List<Deleted>> byPath = new HashMap<>();
  private final List<Deleted> withWildcards = new ArrayList<>();

  /**
   * One deletion.
   *
   * @param spelled the pattern as IoTDB wrote it; IoTDB quotes more names than Sluice does
   * @param normalized the pattern without the back-quotes that Sluice does not need
   * @param fileOffset the deletion applies to chunks before it
   */
  record Deleted(PathPattern spelled, PathPattern normalized, long fileOffset, TimeRange times) {
    static Deleted of(PathPattern spelled, long fileOffset, TimeRange times)
        throws StatusException {
      return new Deleted(
          spelled.skippingQuoted(), LegalPath.pattern(spelled.toString()), fileOffset, times);
    }

    /**
     * IoTDB applies a partial wildcard to a name with its back-quotes, so {@code pump*} does not
     * delete {@code `pump-1`}. Any other node matches in either spelling.
     */
    private boolean matches(List<String> spelledPath, List<String> normalizedPath) {
      return spelled.matches(spelledPath)
          || (spelled.nodes().stream().noneMatch(Deleted::isPartialWildcard)
              && normalized.matches(normalizedPath));
    }

    private static boolean isPartialWildcard(String node) {
      return node.contains("*") && !node.startsWith("`") && !node.equals("*") && !node.equals("**");
    }
  }

  Modifications(List<Deleted> all) {
    for (Deleted one : all) {
      if (one.normalized().hasWildcard()) {
        withWildcards.add(one);
      } else {
        byPath.computeIfAbsent(one.normalized().toString(), path -> new ArrayList<>()).add(one);
      }
    }
  }

  /**
   * Returns the deleted times of a series, as a function of a chunk's offset.
   *
   * @param spelled the series' path as in the TsFile
   * @param normalized its path in Sluice
   */
  LongFunction<DeletedRanges> of(String spelled, String normalized) {
    List<Deleted> own = new ArrayList<>(byPath.getOrDefault(normalized, List.of()));
    List<String> spelledPath = PathPattern.split(spelled);
    List<String> normalizedPath = PathPattern.split(normalized);
    withWildcards.stream()
        .filter(one -> one.matches(spelledPath, normalizedPath))
        .forEach(own::add);
    return chunkOffset ->
        DeletedRanges.of(
            own.stream()
                .filter(one -> chunkOffset < one.fileOffset())
                .map(Deleted::times)
                .toList());
  }
}
