package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryDialect;
import io.sluice.common.feature.Feature;
import io.sluice.common.net.LogText;
import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.ReceivedQuery;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.FunctionNames;
import io.sluice.datanode.query.into.Footprint;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.StatementNeeds;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.ContinuousQueries;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.UserView;
import io.sluice.datanode.statement.UserViews;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Select;
import io.sluice.storage.region.DeletionEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** CREATE, DROP, RECOMPUTE and SHOW CONTINUOUS QUERY. Thread-safe. */
public final class ContinuousQueryStatements implements ContinuousQueries {
  private static final Logger LOG = LoggerFactory.getLogger(ContinuousQueryStatements.class);

  /** Shorter than the timeouts of common clients and proxies. */
  private static final long RECOMPUTE_WAIT_MS = 25_000;

  private static final long POLL_MS = 200;

  private final ConfigNodeClient configNode;
  private final ClusterRegions regions;
  private final UserViews views;
  private final QueryDefinitions definitions;
  private final int everyMsMin;

  public ContinuousQueryStatements(
      ConfigNodeClient configNode,
      ClusterRegions regions,
      UserViews views,
      QueryDefinitions definitions,
      int everyMsMin) {
    this.configNode = configNode;
    this.regions = regions;
    this.views = views;
    this.definitions = definitions;
    this.everyMsMin = everyMsMin;
  }

  @Override
  public StatementResult execute(
      ContinuousQueryStatement statement, StatementContext context, UserView view)
      throws StatusException {
    if (statement instanceof ContinuousQueryStatement.Create create) {
      return new StatementResult.Done(create(create, context, view));
    } else if (statement instanceof ContinuousQueryStatement.Recompute recompute) {
      return new StatementResult.Done(recompute(recompute, context));
    } else if (statement instanceof ContinuousQueryStatement.Drop drop) {
      RemoteFailure.check(configNode.call(node -> node.dropContinuousQuery(drop.name())));
      return new StatementResult.Done();
    }
    return new QueryTable(timeBase(context)).of(list());
  }

  private TimeBase timeBase(StatementContext context) {
    return new TimeBase(context.zone(), regions.precision());
  }

  private List<ContinuousQueryInfo> list() throws StatusException {
    ContinuousQueriesResp answer = configNode.read(node -> node.getContinuousQueries(0));
    RemoteFailure.check(answer.getStatus());
    return answer.getQueries();
  }

  private ContinuousQueryInfo find(String name) throws StatusException {
    return list().stream()
        .filter(query -> query.getName().equals(name))
        .findAny()
        .orElseThrow(
            () ->
                new StatusException(
                    StatusCode.NO_SUCH_CONTINUOUS_QUERY, "CQ %s doesn't exist.".formatted(name)));
  }

  private String create(
      ContinuousQueryStatement.Create create, StatementContext context, UserView view)
      throws StatusException {
    // Not a part of check: a sender must accept the queries that its receiver has stored before.
    Optional<String> falsePeriods = RunBorders.falsePeriods(create, regions.precision());
    if (falsePeriods.isPresent()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Cannot create continuous query " + create.name() + ". " + falsePeriods.get());
    }
    String notes = check(new NewQuery(create, view, definitions, context));
    ContinuousQueryInfo query = info(create, context);
    RemoteFailure.check(
        configNode.call(node -> node.createContinuousQuery(query, create.boundaryMs())));
    return notes;
  }

  /**
   * Checks the queries of a receiver together, and returns them for the ConfigNode.
   *
   * @param former the names of the receiver's present queries
   */
  public List<ReceivedQuery> prepare(
      List<ContinuousQueryStatement.Create> wanted,
      List<String> former,
      ManagedSelection allowed,
      StatementContext context)
      throws StatusException {
    Map<String, String> existing =
        list().stream()
            .collect(
                Collectors.toMap(ContinuousQueryInfo::getName, ContinuousQueryInfo::getStatement));
    QueryDefinitions planned = definitions.after(former, wanted);
    List<ReceivedQuery> prepared = new ArrayList<>();
    for (ContinuousQueryStatement.Create create : wanted) {
      String replaced = existing.get(create.name());
      try {
        if (replaced != null && !former.contains(create.name())) {
          requireWithin(replaced, allowed);
          String text = StoredQueries.read(replaced);
          LOG.warn(
              "A receiver asks to replace this continuous query: {}",
              LogText.sanitize(text, text.length()));
        }
        requireFunctions(create);
        check(new NewQuery(create, views.everything(), planned, context));
      } catch (StatusException e) {
        throw new StatusException(e.code(), "Query " + create.name() + ": " + e.getMessage(), e);
      }
      ContinuousQueryInfo query = info(create, context);
      // The ConfigNode lets a query continue only if its stored text is the same.
      if (replaced != null
          && StoredQueries.read(replaced).equals(StoredQueries.read(query.getStatement()))) {
        query.setStatement(replaced);
      }
      prepared.add(new ReceivedQuery(query, create.boundaryMs()).setReplaces(replaced));
    }
    return prepared;
  }

  private void requireFunctions(ContinuousQueryStatement.Create create) throws StatusException {
    Optional<String> unknown = FunctionNames.firstUnknown(create.query().query(), udfs());
    if (unknown.isPresent()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR, "The sender has no function " + unknown.get() + ".");
    }
  }

  private Set<String> udfs() {
    return Objects.requireNonNullElse(regions.catalog().getFunctions(), Map.<String, String>of())
        .keySet();
  }

  /** Every DataNode must be able to parse and run a query. */
  private void requireFeatures(Select query) throws StatusException {
    boolean byHours =
        query.groupBy().rows() instanceof GroupBy.Windows windows
            && windows.calendar() != null
            && Set.of(CalendarWindows.Unit.HOUR, CalendarWindows.Unit.SHIFT)
                .contains(windows.calendar().unit());
    if (query.hasHold() || byHours || FunctionNames.callsDefault(query, udfs())) {
      regions.features().require(Feature.HELD_VALUES);
    }
  }

  private boolean isWithin(String statement, ManagedSelection allowed) throws StatusException {
    return Footprint.bounds(
            QueryDefinitions.parse(statement, "UTC", regions.precision(), 0).query())
        .stream()
        .allMatch(allowed::includes);
  }

  private void requireWithin(String statement, ManagedSelection allowed) throws StatusException {
    if (!isWithin(statement, allowed)) {
      throw new StatusException(
          StatusCode.CONTINUOUS_QUERY_EXISTS,
          "The sender has a query of this name outside its managed_selection. Choose another name.");
    }
  }

  private String check(NewQuery query) throws StatusException {
    ContinuousQueryStatement.Create create = query.create();
    if (create.everyMs() < everyMsMin) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "CQ: Every interval [%d] should not be lower than the `continuous_query_minimum_every_interval` [%d] configured."
              .formatted(create.everyMs(), everyMsMin));
    }
    requireFeatures(create.query().query());
    return query.check();
  }

  private ContinuousQueryInfo info(ContinuousQueryStatement.Create create, StatementContext context)
      throws StatusException {
    String stored = StoredQueries.store(create.text());
    if (QueryDialect.isMarked(stored)) {
      regions.features().require(Feature.QUERY_DIALECT);
    }
    return new ContinuousQueryInfo(
        create.name(),
        stored,
        context.zone().getId(),
        context.user(),
        create.everyMs(),
        create.startOffsetMs(),
        create.endOffsetMs(),
        create.discards());
  }

  private String recompute(ContinuousQueryStatement.Recompute request, StatementContext context)
      throws StatusException {
    beginRecomputation(request, context);
    ContinuousQueryInfo query = awaitRecomputation(request.name(), done -> {});
    if (isRecomputing(query)) {
      return "The recomputation continues. SHOW CONTINUOUS QUERIES lists it until it has finished."
          + (query.isSetLastError()
              ? " Its latest attempt has failed: " + query.getLastError()
              : "");
    }
    return noteOnSkipped(query, request, context);
  }

  /** Recomputes a query for a receiver, and returns the result when it has finished. */
  public String recomputeWithin(
      ManagedSelection allowed,
      ContinuousQueryStatement.Recompute request,
      StatementContext context,
      TaskProgress progress)
      throws StatusException {
    Optional<ContinuousQueryInfo> named =
        list().stream().filter(one -> one.getName().equals(request.name())).findAny();
    if (named.isEmpty() || !isWithin(named.get().getStatement(), allowed)) {
      throw new StatusException(
          StatusCode.NO_SUCH_CONTINUOUS_QUERY,
          "The sender has no continuous query %s within its managed_selection."
              .formatted(request.name()));
    }

    beginRecomputation(request, context);
    while (true) {
      ContinuousQueryInfo query = awaitRecomputation(request.name(), progress);
      if (!isRecomputing(query)) {
        return ("The results were recomputed. " + noteOnSkipped(query, request, context)).strip();
      } else if (query.isSetLastError()) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "The sender keeps trying, but its latest attempt has failed: " + query.getLastError());
      }
    }
  }

  private void beginRecomputation(
      ContinuousQueryStatement.Recompute request, StatementContext context) throws StatusException {
    regions.features().require(Feature.RESULT_STATES);
    ContinuousQueryInfo query = find(request.name());
    ContinuousQueryStatement.Create definition =
        QueryDefinitions.parse(query.getStatement(), query.getZone(), regions.precision(), 0);
    views.allowed(context.account(), StatementNeeds.of(definition.query(), context.user()));
    if (QueryWindows.of(definition, 0, timeBase(context)).isEmpty()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Cannot recompute continuous query "
              + request.name()
              + " because its results depend on the range of each run. Run its SELECT INTO with a time range instead.");
    }
    RemoteFailure.check(
        configNode.call(
            node ->
                node.recomputeContinuousQuery(
                    request.name(),
                    request.times().first(),
                    request.times().last(),
                    request.force())));
  }

  /** Returns a query when its recomputation has finished, or after {@link #RECOMPUTE_WAIT_MS}. */
  private ContinuousQueryInfo awaitRecomputation(String name, TaskProgress progress)
      throws StatusException {
    Backoff wait = Backoff.within(MonotonicClock.SYSTEM, RECOMPUTE_WAIT_MS, POLL_MS);
    while (true) {
      ContinuousQueryInfo query = find(name);
      if (!isRecomputing(query) || wait.expired()) {
        return query;
      }
      progress.report("recomputing");
      wait.pause(
          e -> new StatusException(StatusCode.INTERNAL_ERROR, "This DataNode is stopping.", e));
    }
  }

  private static boolean isRecomputing(ContinuousQueryInfo query) {
    return !QueryTable.resultsOf(query).request().isEmpty();
  }

  private String noteOnSkipped(
      ContinuousQueryInfo query,
      ContinuousQueryStatement.Recompute request,
      StatementContext context) {
    String skipped = new QueryTable(timeBase(context)).skipped(query, request.times());
    return skipped.isEmpty()
        ? ""
        : "Skipped: " + skipped + ". Add FORCE to compute these windows from the rows that exist.";
  }

  @Override
  public String noteOnDeletion(List<PathPattern> series, TimeRange times) {
    if (DeletionEffect.Kind.of(times) != DeletionEffect.Kind.CORRECTION) {
      return "";
    }
    try {
      List<PathPattern> results =
          definitions.probe().derivedFrom(series.stream().map(Footprint::unquoted).toList());
      return !results.isEmpty() && areSentWithoutDeletions(results)
          ? "A pipe without SyncDelOp sends summaries of these series. If a window has become empty, delete its result at the receiver too."
          : "";
    } catch (StatusException e) {
      LOG.debug("Cannot tell whether a deletion concerns the summaries of a receiver", e);
      return "";
    }
  }

  private boolean areSentWithoutDeletions(List<PathPattern> series) throws StatusException {
    PipesResp answer = configNode.probe(node -> node.getPipes(""));
    RemoteFailure.check(answer.getStatus());
    return answer.getPipes().stream()
        .map(PipeView::getPipe)
        .filter(pipe -> !pipe.isSyncDeletions())
        .flatMap(pipe -> PipeScopeConverter.of(pipe).selection().patterns().stream())
        .map(Footprint::unquoted)
        .anyMatch(selected -> series.stream().anyMatch(selected::overlaps));
  }
}
