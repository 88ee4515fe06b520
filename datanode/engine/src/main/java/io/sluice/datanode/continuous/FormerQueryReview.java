package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryReview;
import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.statement.management.SettingParser;
import io.sluice.sql.FormerDialect;
import io.sluice.sql.SqlParser;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Explains which continuous queries of 0.6.0 may not compute what their authors meant, or compute
 * something else after the upgrade. It decides from the text alone.
 */
public final class FormerQueryReview implements QueryReview {
  private static final Set<String> WEIGHTED = Set.of("avg", "time_weighted_avg", "time_integral");

  @Override
  public List<Finding> of(String stored, TimePrecision precision) {
    List<Finding> findings = new ArrayList<>();
    try {
      for (FormerDialect.Translation statement :
          FormerDialect.each(SettingParser.content(stored))) {
        var create =
            (ContinuousQueryStatement.Create)
                SqlParser.parse(
                    statement.text(), new TimeBase(ZoneOffset.UTC, precision), Instant.EPOCH);
        Stream.of(
                ofSpelling(statement),
                ofMeaning(create.query().query()),
                RunBorders.falsePeriods(create, precision).stream()
                    .map(cause -> "It keeps running, but a new one would be rejected. " + cause)
                    .toList())
            .flatMap(List::stream)
            .forEach(text -> findings.add(new Finding(create.name(), text)));
      }
    } catch (SqlException e) {
      findings.add(
          new Finding("", "It will fail, so correct it and create it again: " + e.getMessage()));
    }
    return findings;
  }

  private static List<String> ofSpelling(FormerDialect.Translation statement) {
    List<String> texts = new ArrayList<>();
    for (String advice : statement.misleadingTimes().stream().distinct().toList()) {
      texts.add(
          advice
              + " The query keeps reading M as minutes and a partial date as a number. If you meant something else, create it again.");
    }
    if (statement.constantKeys()) {
      texts.add(
          "A constant in its ORDER BY does not sort, and will not after the upgrade. If you meant a column, create the query again with the name of that column.");
    }
    return texts;
  }

  private static List<String> ofMeaning(Select query) {
    List<String> texts = new ArrayList<>();
    if (!query.hasHold()) {
      if (RunBorders.functions(query).anyMatch(WEIGHTED::contains) || combinesSeries(query)) {
        texts.add(
            "It averages, integrates or combines stored points, and will continue to with the clause RAW. If its series are sent on change, create it again after the upgrade, without RAW and with a new target.");
      }
      if (Paths.in(query.where()).anyMatch(path -> matchesSeveral(path, query))) {
        texts.add(
            "Its condition can match several series, and must then hold for all of them. To apply it to each device, create the query again with HOLD or ALIGN BY DEVICE.");
      }
      if (query.columns().stream().anyMatch(column -> isProduct(column.value(), query))) {
        texts.add(
            "It combines each series of one pattern with every series of another. To combine those of the same device, create the query again with HOLD or ALIGN BY DEVICE.");
      }
    }
    if (descends(query)
        && (query.fill() instanceof Fill.Previous
            || RunBorders.functions(query).anyMatch(ScalarFunctions::needsOtherRows))) {
      texts.add(
          "In descending order, FILL(PREVIOUS) and differences will use the earlier row instead of the later one. Check that new results are meant to, or create the query again in ascending order.");
    }
    if (RunBorders.functions(query).anyMatch("counter_increase"::equals)) {
      texts.add(
          "counter_increase no longer takes a small dip or a single zero for a reset. To correct the stored results, run RECOMPUTE CONTINUOUS QUERY after the upgrade.");
    }
    QueryReview.ofPatterns(
            query
                .expressions()
                .flatMap(expression -> Paths.patterns(query.prefixes(), expression).stream())
                .toList())
        .ifPresent(texts::add);
    return texts;
  }

  private static boolean combinesSeries(Select query) {
    return query.columns().stream()
        .anyMatch(
            column ->
                Stream.concat(Paths.in(column.value()), Paths.in(query.where())).distinct().count()
                    > 1);
  }

  private static boolean isProduct(Expression column, Select query) {
    return Paths.in(column).filter(path -> matchesSeveral(path, query)).count() > 1;
  }

  /** With ALIGN BY DEVICE, the paths of FROM are evaluated separately. */
  private static boolean matchesSeveral(Expression.Path path, Select query) {
    List<PathPattern> patterns =
        query.byDevice()
            ? List.of(PathPattern.of(path.nodes()))
            : Paths.patterns(query.prefixes(), path);
    return patterns.size() > 1 || patterns.get(0).hasWildcard();
  }

  private static boolean descends(Select query) {
    return query.orderBy().stream()
        .filter(key -> key.value() instanceof Expression.Time)
        .anyMatch(SortKey::descending);
  }
}
