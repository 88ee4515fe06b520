package io.sluice.datanode.statement.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.sql.SqlParser;
import java.util.ArrayList;
import java.util.List;

/** Writes the CREATE PIPE statement that describes a pipe as it is now. */
final class PipeDefinition {
  /** Timestamps outside the years 1970 to 9999 are written as numbers. */
  private static final TimeRange DATES_MS = new TimeRange(0, 253_402_300_799_999L);

  private PipeDefinition() {}

  static String of(PipeInfo pipe, TimePrecision precision) {
    PipeScope scope = PipeScopeConverter.of(pipe);
    String prefix =
        scope.prefix().isNone() ? "" : ", prefix=" + quoted(scope.prefix().toString(), "'");
    return "CREATE PIPE "
        + quoted(pipe.getName(), "`")
        + " TO "
        + quoted(pipe.getSink().getName(), "`")
        + " FROM ("
        + select(scope.selection(), precision)
        + ") WITH SyncDelOp="
        + pipe.isSyncDeletions()
        + ", SyncProperties="
        + scope.syncProperties()
        + prefix;
  }

  private static String select(PipeSelection selection, TimePrecision precision) {
    List<String> columns = new ArrayList<>();
    for (PathPattern pattern : selection.patterns()) {
      columns.add(SqlParser.spelling(pattern.nodes().subList(1, pattern.nodes().size())));
    }
    List<String> conditions = new ArrayList<>();
    if (selection.times().first() > Long.MIN_VALUE) {
      conditions.add("time >= " + time(selection.times().first(), precision));
    }
    if (selection.times().last() < Long.MAX_VALUE) {
      conditions.add("time < " + time(selection.times().last() + 1, precision));
    }
    String where = conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions);
    return "SELECT " + String.join(", ", columns) + " FROM root" + where;
  }

  private static String time(long time, TimePrecision precision) {
    return DATES_MS.contains(precision.toMs(time))
        ? precision.instant(time).toString()
        : Long.toString(time);
  }

  private static String quoted(String text, String quote) {
    return quote + text.replace(quote, quote + quote) + quote;
  }
}
