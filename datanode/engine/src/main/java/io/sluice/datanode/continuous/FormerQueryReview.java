package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryReview;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.Paths;
import io.sluice.datanode.query.Term;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.datanode.query.mistake.QueryCheck;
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
      if (RunBorders.functions(query).anyMatch(WEIGHTED::contains)
          || Term.allOf(query).anyMatch(Term::hasSeveralPaths)) {
        texts.add(
            "It averages, integrates or combines stored points, and will continue to with the clause RAW. If its series are sent on change, create it again after the upgrade, without RAW and with a new target.");
      }
      QueryCheck.wildcardsOf(query)
          .ifPresent(
              mistake ->
                  texts.add("It keeps running, but a new one would be rejected. " + mistake));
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

  private static boolean descends(Select query) {
    return query.orderBy().stream()
        .filter(key -> key.value() instanceof Expression.Time)
        .anyMatch(SortKey::descending);
  }
}
