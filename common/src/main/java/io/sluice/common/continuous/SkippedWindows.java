package io.sluice.common.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The windows that a continuous query has not stored or not updated. The size is limited, so an
 * entry can also contain other windows and targets.
 */
public record SkippedWindows(List<Entry> entries) {
  public static final SkippedWindows NONE = new SkippedWindows(List.of());

  private static final int ENTRIES_OF_CAUSE_MAX = 16;
  private static final int RANGES_MAX = 8;

  /** Why a window was skipped. The names are stored. */
  public enum Cause {
    EXPIRED("the TTL has removed rows"),
    CLEANED_UP("a cleanup has deleted rows"),
    DROPPED("drop_oldest has removed rows"),
    LEFT_OUT("a repair or a fetch has left out rows"),
    RESTORED("a restore has lost the preceding row"),
    DELETED("a series was deleted or emptied"),
    INHERITED("an earlier version has stored results that differ from the rows"),
    LONG_GAP("too many consecutive windows have no row");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  /**
   * Skipped windows of some targets.
   *
   * @param windows from the start of each window to that of the next
   */
  public record Entry(Cause cause, PathPattern targets, TimeSet windows) {
    public Entry {
      windows = windows.coarsened(RANGES_MAX);
    }
  }

  public SkippedWindows {
    entries = entries.stream().filter(entry -> !entry.windows().isEmpty()).toList();
  }

  /** Returns the windows of a target that were skipped for one cause. */
  public TimeSet of(Cause cause, String target) {
    return entries.stream()
        .filter(entry -> entry.cause() == cause && entry.targets().matches(target))
        .map(Entry::windows)
        .reduce(TimeSet.EMPTY, TimeSet::union);
  }

  /** Adds windows. If there are too many entries, the most similar one is widened. */
  public SkippedWindows with(Cause cause, String target, TimeSet windows) {
    if (windows.isEmpty()) {
      return this;
    }
    PathPattern path = PathPattern.parse(target);
    List<Entry> ofCause = entries.stream().filter(entry -> entry.cause() == cause).toList();
    Optional<Entry> nearest =
        ofCause.stream().filter(entry -> entry.targets().includes(path)).findFirst();
    if (nearest.isEmpty() && ofCause.size() >= ENTRIES_OF_CAUSE_MAX) {
      nearest =
          ofCause.stream()
              .max(Comparator.comparingInt(entry -> commonNodes(entry.targets(), path).size()));
    }
    var added =
        nearest
            .map(
                entry ->
                    new Entry(
                        cause, widened(entry.targets(), path), entry.windows().union(windows)))
            .orElseGet(() -> new Entry(cause, path, windows));
    List<Entry> all = new ArrayList<>(entries);
    all.removeIf(
        entry ->
            entry.cause() == cause
                && added.targets().includes(entry.targets())
                && entry.windows().minus(added.windows()).isEmpty());
    nearest.ifPresent(all::remove);
    all.add(added);
    return new SkippedWindows(all);
  }

  private static PathPattern widened(PathPattern targets, PathPattern path) {
    if (targets.includes(path)) {
      return targets;
    }
    return PathPattern.of(commonNodes(targets, path)).child("**");
  }

  /** Returns the leading nodes that the devices of both have in common. */
  private static List<String> commonNodes(PathPattern one, PathPattern other) {
    return IntStream.range(0, Math.min(one.nodes().size(), other.nodes().size()) - 1)
        .takeWhile(i -> one.nodes().get(i).equals(other.nodes().get(i)))
        .mapToObj(one.nodes()::get)
        .toList();
  }

  /** Removes windows from the entries of some targets. */
  public SkippedWindows without(Predicate<PathPattern> targets, TimeSet windows) {
    return new SkippedWindows(
        entries.stream()
            .map(
                entry ->
                    targets.test(entry.targets())
                        ? new Entry(entry.cause(), entry.targets(), entry.windows().minus(windows))
                        : entry)
            .toList());
  }
}
