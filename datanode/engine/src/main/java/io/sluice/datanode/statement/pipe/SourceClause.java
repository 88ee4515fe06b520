package io.sluice.datanode.statement.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.sql.time.TimeContext;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A SOURCE clause of IoTDB 2.x in Sluice's terms.
 *
 * @param deletions whether the pipe sends deletions, like SyncDelOp
 */
record SourceClause(PipeSelection selection, boolean deletions) {
  static final SourceClause DEFAULT = new SourceClause(PipeSelection.ALL, false);

  private static final String INSERT = "data.insert";
  private static final String DELETE = "data.delete";

  /** Every DataNode stores the patterns. */
  private static final int PATTERNS_MAX = 1_000;

  /** Returns this source with the values that a clause specifies. */
  SourceClause with(ClauseAttributes clause, TimeContext moment) throws StatusException {
    clause.plugin("iotdb-(source|extractor)", "Use 'iotdb-source'");
    checkModes(clause);
    TimeRange times =
        new TimeRange(
            time(clause, "start-time", moment).orElse(selection.times().first()),
            time(clause, "end-time", moment).orElse(selection.times().last()));
    if (times.empty()) {
      throw clause.rejected(
          clause.take("end-time").isPresent() ? "end-time" : "start-time",
          "the start time is after the end time");
    }
    return new SourceClause(new PipeSelection(patterns(clause), times), sendsDeletions(clause));
  }

  private static void checkModes(ClauseAttributes clause) throws StatusException {
    String continuous =
        "A pipe sends existing and new data until it is stopped. To limit the timestamps, use 'start-time' and 'end-time'";
    clause.require("history.enable", "true", continuous);
    clause.require("realtime.enable", "true", continuous);
    clause.require("mode", "live|subscribe", continuous);
    clause.require("mode.snapshot", "false", continuous);
    clause.forbid("history.start-time", "Use 'start-time', which also applies to new data");
    clause.forbid("history.end-time", "Use 'end-time', which also applies to new data");
    String forwards =
        "A pipe also sends what other pipes have brought, but never back to the Sluice cluster that it came from";
    clause.require("forwarding-pipe-requests", "true", forwards);
    clause.require("mode.double-living", "false", forwards);
    String treeOnly = "Sluice has the tree model only, not the table model";
    clause.require("capture.tree", "true", treeOnly);
    clause.require("capture.table", "false", treeOnly);
    for (String name : List.of("database", "database-name", "table", "table-name")) {
      clause.forbid(name, treeOnly + ". Use 'path'");
    }
    clause.ignore(
        "realtime.mode",
        "mode.streaming",
        "mode.strict",
        "history.loose-range",
        "realtime.loose-range",
        "mods",
        "mods.enable");
  }

  private static Optional<Long> time(ClauseAttributes clause, String name, TimeContext moment)
      throws StatusException {
    Optional<String> given = clause.take(name).map(String::strip);
    if (given.isEmpty()) {
      return Optional.empty();
    }
    String text = given.get();
    if (text.equalsIgnoreCase("now")) {
      return Optional.of(moment.now());
    }
    try {
      return Optional.of(Long.parseLong(text));
    } catch (NumberFormatException e) {
      return Optional.of(
          moment
              .date(text)
              .orElseThrow(
                  () ->
                      clause.rejected(
                          name,
                          "its value is not a time. Use a timestamp, 'now' or a date such as 2024-01-31T08:00:00+01:00")));
    }
  }

  private boolean sendsDeletions(ClauseAttributes clause) throws StatusException {
    Set<String> included =
        kinds(clause, "inclusion").orElse(deletions ? Set.of(INSERT, DELETE) : Set.of(INSERT));
    Set<String> excluded = kinds(clause, "inclusion.exclusion").orElse(Set.of());
    if (excluded.contains(INSERT) || !included.contains(INSERT)) {
      throw clause.rejected(
          included.contains(INSERT) ? "inclusion.exclusion" : "inclusion",
          "every pipe sends " + INSERT);
    }
    return included.contains(DELETE) && !excluded.contains(DELETE);
  }

  private static Optional<Set<String>> kinds(ClauseAttributes clause, String name)
      throws StatusException {
    Optional<String> list = clause.take(name);
    if (list.isEmpty()) {
      return Optional.empty();
    }
    Set<String> kinds = new HashSet<>();
    for (String kind : list.get().toLowerCase(Locale.ROOT).split(",", -1)) {
      switch (kind.strip()) {
        case "" -> {}
        case "data" -> kinds.addAll(List.of(INSERT, DELETE));
        case INSERT -> kinds.add(INSERT);
        case DELETE, "delete" -> kinds.add(DELETE);
        default ->
            throw clause.rejected(
                name,
                "a pipe cannot send '"
                    + ClauseAttributes.shown(kind.strip())
                    + "'. Use 'data.insert', or 'data' to include deletions");
      }
    }
    return Optional.of(kinds);
  }

  private List<PathPattern> patterns(ClauseAttributes clause) throws StatusException {
    boolean prefixes =
        !clause
            .require("pattern.format", "prefix|iotdb", "Use 'prefix' or 'iotdb'")
            .equals(Optional.of("iotdb"));
    Optional<String> list = clause.take("path", "pattern.inclusion", "pattern");
    if (list.isEmpty()) {
      return selection.patterns();
    }
    String name =
        clause.take("path").isPresent()
            ? "path"
            : clause.take("pattern").isPresent() ? "pattern" : "pattern.inclusion";
    try {
      Set<PathPattern> patterns = new LinkedHashSet<>();
      for (String text : PatternList.split(list.get(), PATTERNS_MAX)) {
        patterns.addAll(
            prefixes && name.equals("pattern")
                ? startingWith(text)
                : List.of(PatternList.pattern(text)));
      }
      return List.copyOf(patterns);
    } catch (IllegalArgumentException e) {
      throw clause.rejected(name, ClauseAttributes.shown(e.getMessage()));
    }
  }

  /**
   * Returns the patterns of the series whose path begins with a text, which may end within a node.
   */
  private static List<PathPattern> startingWith(String text) {
    if (text.equals("root") || text.endsWith(".")) {
      return List.of(PatternList.pattern(text + (text.endsWith(".") ? "**" : ".**")));
    }
    if (PathPattern.parse(text).hasWildcard()) {
      throw new IllegalArgumentException("a prefix cannot have wildcards. Use 'path' instead");
    }
    String start = text.endsWith("`") ? text : text + "*";
    PathPattern below = PatternList.pattern(start + ".**");
    return below.nodes().size() > 3 ? List.of(PatternList.pattern(start), below) : List.of(below);
  }
}
