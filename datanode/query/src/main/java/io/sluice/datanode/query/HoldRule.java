package io.sluice.datanode.query;

import io.sluice.common.time.Sampling;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.aggregate.Integrals;
import io.sluice.datanode.query.plan.AggregateCalls;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SortKey;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Decides which parts of a query without HOLD and RAW hold their values (ADR 132). It looks only at
 * the statement and the schema. A <em>term</em> is an aggregate, or a column of a query without
 * aggregates. Not thread-safe.
 */
public final class HoldRule {
  /** These weigh values, so the stored points of a series that is sent on change mislead them. */
  private static final Set<String> WEIGHING =
      Set.of(
          "avg",
          "median",
          "mode",
          "percentile",
          "stddev",
          "stddev_pop",
          "stddev_samp",
          "sum",
          "time_duration",
          "time_integral",
          "time_weighted_avg",
          "var_pop",
          "var_samp",
          "variance");

  /** These return true values of the stored points too, but miss the one at a window's start. */
  private static final Set<String> SELECTING =
      Set.of(
          "counter_increase",
          "extreme",
          "first_value",
          "last_value",
          "max_by",
          "max_value",
          "min_by",
          "min_value");

  private final Select select;
  private final SelectedSeries series;
  private final HeldClauses clauses;
  private final Function<Expression, List<SelectedSeries.Found>> lookup;
  private final Map<Expression.Path, List<SelectedSeries.Found>> byPath = new HashMap<>();

  /** The series of each path in WHERE and GROUP BY. */
  private final List<List<SelectedSeries.Found>> conditions;

  private final boolean deepDevices;

  /**
   * Why a term calls for held values.
   *
   * @param required whether the query fails if they are impossible
   * @param reason the beginning of that error
   */
  private record Demand(boolean required, String reason) {}

  /** Creates the rule for a query with {@linkplain Queries#resolved marked calls}. */
  HoldRule(Select select, SelectedSeries series) {
    this(
        select,
        series,
        new HeldClauses(select),
        series::at,
        Stream.of(select.where(), select.groupBy().value()));
  }

  /** Returns the rule for one device, whose series replace the paths of the conditions. */
  HoldRule ofDevice(Function<String, SelectedSeries.Found> named, Stream<Expression> conditions) {
    return new HoldRule(select, series, clauses, named, conditions);
  }

  private HoldRule(
      Select select,
      SelectedSeries series,
      HeldClauses clauses,
      Function<String, SelectedSeries.Found> named,
      Stream<Expression> conditions) {
    this.select = select;
    this.series = series;
    this.clauses = clauses;
    this.deepDevices = Paths.hasDeepDevices(select);
    this.lookup =
        leaf ->
            leaf instanceof Expression.Series one
                ? Stream.ofNullable(named.apply(one.name())).toList()
                : leaf instanceof Expression.Path path
                    ? byPath.computeIfAbsent(path, this::matching)
                    : List.of();
    this.conditions = conditions.flatMap(this::inputs).toList();
  }

  /** Returns whether the sampling can change the result of a query. */
  static boolean applies(Select select) {
    return fills(select)
        || select.groupBy().value() != null
        || terms(select)
            .anyMatch(
                term ->
                    WEIGHING.contains(functionOf(term))
                        || SELECTING.contains(functionOf(term))
                        || needsHeldValues(select, term)
                        || Stream.concat(Paths.in(term), Paths.in(select.where()))
                                .distinct()
                                .count()
                            > 1);
  }

  /** Returns the terms of a query. */
  public static Stream<Expression> terms(Select select) {
    List<Expression> all =
        Stream.of(
                select.columns().stream().map(Select.Column::value),
                Stream.ofNullable(select.having()),
                select.orderBy().stream().map(SortKey::value))
            .flatMap(clause -> clause)
            .toList();
    return all.stream().anyMatch(AggregateCalls::in)
        ? all.stream().flatMap(Expression::flatten).filter(AggregateCalls::is)
        : all.stream();
  }

  private List<SelectedSeries.Found> matching(Expression.Path path) {
    return Paths.ofCondition(select.prefixes(), path, deepDevices).stream()
        .flatMap(pattern -> series.matching(pattern).stream())
        .toList();
  }

  /**
   * Returns the series of each path. A quality has the timestamps of its series, and is omitted.
   */
  private Stream<List<SelectedSeries.Found>> inputs(Expression expression) {
    return Expression.flatten(expression)
        .map(lookup)
        .filter(
            all ->
                all.stream().anyMatch(one -> Quality.subjectOf(one.key().measurement()).isEmpty()));
  }

  /** Returns whether the query holds any value. */
  boolean holdsAny() {
    return holdsAny(terms(select));
  }

  /** The same for the columns of one device. */
  boolean holdsAny(Stream<Expression> terms) {
    return terms.anyMatch(term -> demandOf(term).isPresent() && obstacleTo(term).isEmpty());
  }

  /** Returns whether a term of a query that holds any value does so. */
  boolean holds(Expression term) {
    return !select.isAutomatic() || !decidesEachTerm() || holdsAny(Stream.of(term));
  }

  /** Returns why the query needs held values but cannot have them, if that is so. */
  public static Optional<String> refusal(Select select, SelectedSeries series) {
    if (!select.isAutomatic() || !applies(select)) {
      return Optional.empty();
    }
    var rule = new HoldRule(select, series);
    return terms(select).flatMap(term -> rule.refusalOf(term).stream()).findFirst();
  }

  private Optional<String> refusalOf(Expression term) {
    return demandOf(term)
        .filter(Demand::required)
        .flatMap(demand -> obstacleTo(term).map(why -> demand.reason() + " " + why));
  }

  /**
   * Aggregates of the same windows are independent of each other. Rows and periods are not, and
   * only held values can have a condition for each match of FROM.
   */
  boolean decidesEachTerm() {
    GroupBy.Rows rows = select.groupBy().rows();
    return clauses.isAggregated()
        && (rows == null || rows instanceof GroupBy.Windows)
        && (select.where() == null || select.groupBy().tags().isEmpty())
        && (select.byDevice() || conditions.stream().allMatch(all -> all.size() == 1));
  }

  private Optional<String> obstacleTo(Expression term) {
    return decidesEachTerm() ? clauses.obstacleTo(term) : clauses.obstacle();
  }

  private Optional<Demand> demandOf(Expression term) {
    if (needsHeldValues(select, term)) {
      return Optional.of(new Demand(/* required= */ true, "The query needs held values."));
    }
    List<List<SelectedSeries.Found>> inputs =
        Stream.concat(inputs(term), conditions.stream()).toList();
    Optional<SelectedSeries.Found> changing = first(inputs, one -> samplingOf(one).isOnChange());
    Optional<SelectedSeries.Found> published = first(inputs, HoldRule::isPublished);
    String function = functionOf(term);
    boolean combines =
        !(function.equals("count_time") && conditions.isEmpty())
            && inputs.stream().skip(1).anyMatch(one -> !one.equals(inputs.get(0)));
    if (combines && changing.or(() -> published).isPresent()) {
      return demand(
          /* required= */ true,
          changing.or(() -> published),
          changing.isPresent() ? "is sent on change" : "has the timestamps of its MQTT messages");
    } else if (relatesPoints(term) || relatesPoints(select.where())) {
      return Optional.empty();
    } else if (changing.isPresent()) {
      return ofChanges(function, inputs, changing);
    } else if (published.isPresent()
        && (Integrals.is(term) || function.equals("counter_increase"))) {
      return demand(/* required= */ false, published, "is unknown after missing readings");
    }
    return Integrals.hasSteps(term, this::isBoolean) ? ofSteps(term) : Optional.empty();
  }

  /** The node's own decision refuses nothing here, because MQTT messages can also be events. */
  private Optional<Demand> ofChanges(
      String function,
      List<List<SelectedSeries.Found>> inputs,
      Optional<SelectedSeries.Found> changing) {
    String cause = "is sent on change";
    if (select.groupBy().value() != null && !(select.groupBy().rows() instanceof GroupBy.Count)) {
      return demand(/* required= */ true, changing, cause);
    }
    boolean filled = fills(select) && (function.isEmpty() || SELECTING.contains(function));
    if (!filled && !WEIGHING.contains(function)) {
      return demand(
          /* required= */ false, changing.filter(one -> SELECTING.contains(function)), cause);
    }
    Optional<SelectedSeries.Found> declared =
        first(
            inputs,
            one -> samplingOf(one).isOnChange() && samplingOf(one).setBy() != Sampling.SetBy.MQTT);
    return demand(declared.isPresent(), declared.or(() -> changing), cause);
  }

  /** Steps of stored points are held values, except that they bridge gaps and rejected states. */
  private Optional<Demand> ofSteps(Expression integral) {
    return bridged(integral).map(reason -> new Demand(/* required= */ true, reason));
  }

  /** Returns which time a linear integral of stored points would count although it must not. */
  public static Optional<String> bridgedByLines(Select select, SelectedSeries series) {
    List<Expression> integrals = terms(select).filter(Integrals::is).toList();
    if (integrals.isEmpty()) {
      return Optional.empty();
    }
    var rule = new HoldRule(select, series);
    return integrals.stream()
        .filter(integral -> !series.isHeld() || !rule.holds(integral))
        .flatMap(integral -> rule.bridged(integral).stream())
        .findFirst();
  }

  private Optional<String> bridged(Expression integral) {
    if (Integrals.limitsGaps(integral)) {
      return Optional.empty();
    }
    Optional<SelectedSeries.Found> state =
        first(inputs(select.where()).toList(), one -> one.type() == TSDataType.BOOLEAN);
    return state
        .map(
            one ->
                "The time in which the condition on "
                    + one.key().path()
                    + " is false must not count.")
        .or(
            () ->
                first(inputs(integral).toList(), series::hasGapSeries)
                    .map(one -> "The recorded gaps of " + one.key().path() + " must not count."));
  }

  private boolean isBoolean(Expression leaf) {
    return lookup.apply(leaf).stream().allMatch(one -> one.type() == TSDataType.BOOLEAN);
  }

  private static Optional<Demand> demand(
      boolean required, Optional<SelectedSeries.Found> series, String cause) {
    return series.map(
        one ->
            new Demand(
                required, one.key().path() + " " + cause + ", so the query holds its values."));
  }

  private static Optional<SelectedSeries.Found> first(
      List<List<SelectedSeries.Found>> inputs, Predicate<SelectedSeries.Found> wanted) {
    for (List<SelectedSeries.Found> all : inputs) {
      for (SelectedSeries.Found one : all) {
        if (wanted.test(one)) {
          return Optional.of(one);
        }
      }
    }
    return Optional.empty();
  }

  private static Sampling samplingOf(SelectedSeries.Found one) {
    return one.series().sampling();
  }

  private static boolean isPublished(SelectedSeries.Found one) {
    Sampling.SetBy setBy = samplingOf(one).setBy();
    return setBy == Sampling.SetBy.MQTT || setBy == Sampling.SetBy.RULE;
  }

  private static boolean fills(Select select) {
    return select.fill() != null && !(select.fill() instanceof Fill.With);
  }

  private static boolean needsHeldValues(Select select, Expression term) {
    return Stream.of(term, select.where(), select.groupBy().value())
            .flatMap(HeldClauses::callsOfHeldValues)
            .findAny()
            .isPresent()
        || (select.groupBy().rows() instanceof GroupBy.Condition given && given.listsPeriods());
  }

  /** Returns whether an expression, which may be null, has a function such as {@code diff}. */
  private static boolean relatesPoints(Expression expression) {
    return Expression.flatten(expression)
        .anyMatch(
            part ->
                part instanceof Expression.Call call
                    && !AggregateCalls.is(call)
                    && ScalarFunctions.needsOtherRows(call.name()));
  }

  /**
   * Returns the name of a built-in aggregate in lower case, a question mark for another, or else an
   * empty text.
   */
  private static String functionOf(Expression term) {
    if (!AggregateCalls.is(term)) {
      return "";
    }
    Expression call = term instanceof Expression.DefaultCall builtIn ? builtIn.call() : term;
    return call instanceof Expression.Call named ? named.name().toLowerCase(Locale.ROOT) : "?";
  }
}
