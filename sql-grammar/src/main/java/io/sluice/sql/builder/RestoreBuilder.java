package io.sluice.sql.builder;

import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.sql.time.TimeContext;
import java.util.List;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.TerminalNode;

/** Builds RESTORE and SHOW BACKUPS. */
final class RestoreBuilder {
  /** The patterns become an argument of another process, in which each byte can take three. */
  private static final int PATTERN_CHARS_MAX = 10_000;

  private RestoreBuilder() {}

  static TaskStatement.Restore restore(SqlGrammar.RestoreContext context, TimeContext moment) {
    if (context.INT() == null) {
      throw ParseRefusal.semantic(
          "RESTORE needs the number of a backup after FROM BACKUP. SHOW BACKUPS lists them.");
    }
    List<List<String>> patterns =
        Words.patterns(context.series).stream()
            .map(
                path ->
                    context.DATABASE() == null
                        ? path
                        : Stream.concat(path.stream(), Stream.of("**")).toList())
            .distinct()
            .toList();
    if (patterns.stream().flatMap(List::stream).mapToLong(node -> node.length() + 1L).sum()
        > PATTERN_CHARS_MAX) {
      throw ParseRefusal.semantic(
          "The paths of RESTORE have more than "
              + PATTERN_CHARS_MAX
              + " characters. Use wildcards, or several statements.");
    }
    return new TaskStatement.Restore(
        patterns,
        NodeNumbers.one(context.INT().getSymbol()),
        location(context.STRING()),
        new SelectionBuilder(moment).timesOf(context.condition(), "RESTORE"),
        context.into == null ? List.of("root") : Words.exact(context.into),
        context.DETACHED() != null);
  }

  static String location(TerminalNode text) {
    return text == null ? "" : Words.unquoted(text.getText());
  }
}
