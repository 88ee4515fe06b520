package io.sluice.datanode.http.data;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.RequestHead;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.sql.statement.GroupBy;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The checked parameters of a link.
 *
 * @param windowing null unless the table has windows
 */
record Link(
    Table table,
    List<PathPattern> patterns,
    TimeRange times,
    Holding holding,
    Windowing windowing,
    CellFormat format) {
  /** Each pattern is a request to every region that it can match. */
  private static final int PATTERNS_MAX = 500;

  /**
   * Matches Excel, LibreOffice, and browsers, whose downloads are opened in these. It does not
   * match Power Query, which evaluates no text.
   */
  private static final Pattern SPREADSHEET_AGENTS = Pattern.compile("[Oo]ffice|Gecko");

  /** Power Query, which keeps the number of columns of its first import. */
  private static final String FIXED_COLUMNS_AGENT = "Microsoft.Data.Mashup";

  /**
   * The parameters that only {@code windows.csv} has.
   *
   * @param wide whether each series has its own columns instead of its own rows
   * @param marksHeld whether the table says which series are held
   */
  record Windowing(
      GroupBy.Windows windows, Aggregates aggregates, boolean wide, boolean marksHeld) {}

  /** Parses a link without reading any data, or throws an error with status 400. */
  static Link parse(Table table, RequestHead head, TimePrecision precision, Instant now)
      throws HttpException {
    var parameters = new LinkParameters(table, head.parameters());
    List<PathPattern> patterns = patterns(parameters);
    var times = new LinkTimes(parameters, precision, now);
    Holding holding = times.holding();
    Windowing windowing =
        table == Table.WINDOWS
            ? new Windowing(
                times.windows(),
                Aggregates.parse(parameters, times, holding),
                parameters.chosen("layout", "long", "wide"),
                parameters.chosen("mark_held", "false", "true"))
            : null;
    String agent = head.headers().get("User-Agent", "");
    boolean fixedColumns =
        !parameters.chosen("columns", "auto", "any") && agent.contains(FIXED_COLUMNS_AGENT);
    if (fixedColumns
        && windowing != null
        && windowing.wide()
        && patterns.stream().anyMatch(PathPattern::hasWildcard)) {
      throw HttpException.badRequest(
          "Excel and Power BI keep the number of columns of their first import, so this table would"
              + " lose columns when a wildcard matches a new series. Remove layout=wide, or name each series."
              + " If you remove Columns= from the step Source, add columns=any instead.");
    }
    TimeRange range =
        switch (table) {
          case SERIES, LATEST -> times.openRange();
          case READINGS -> times.range();
          case WINDOWS -> windowing.windows().times();
        };
    if (table == Table.SERIES || table == Table.LATEST) {
      holding = Holding.NONE;
    } else if (windowing != null) {
      holding = holding.forFunctions(windowing.aggregates());
    }
    var format =
        new CellFormat(
            times.base(),
            parameters.chosen("decimal", "point", "comma"),
            parameters.has("spreadsheet")
                ? parameters.chosen("spreadsheet", "false", "true")
                : SPREADSHEET_AGENTS.matcher(agent).find());
    return new Link(table, patterns, range, holding, windowing, format);
  }

  private static List<PathPattern> patterns(LinkParameters parameters) throws HttpException {
    parameters.require("series", "root.*.line.oven.temp");
    List<String> texts = parameters.all("series");
    if (texts.size() > PATTERNS_MAX) {
      throw HttpException.badRequest(
          "A link can have at most %d patterns in series. Combine them with wildcards."
              .formatted(PATTERNS_MAX));
    }
    Set<PathPattern> patterns = new LinkedHashSet<>();
    for (String text : texts) {
      try {
        patterns.add(LegalPath.pattern(text));
      } catch (StatusException e) {
        throw HttpException.badRequest(
            ("'%s' is not a pattern of series. Begin it with root, and enclose numbers and names"
                    + " with special characters in backquotes, as in root.*.`oven 1`.temp. For"
                    + " several patterns, repeat the parameter series.")
                .formatted(LinkParameters.shown(text)));
      }
    }
    return List.copyOf(patterns);
  }
}
