package io.sluice.datanode.continuous;

import io.sluice.common.continuous.ResultState;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.continuous.core.QueryGraph;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.into.Footprint;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's copy of the graph of all continuous queries. Thread-safe. */
public final class QueryDefinitions {
  private static final Logger LOG = LoggerFactory.getLogger(QueryDefinitions.class);

  private final ConfigNodeClient configNode;
  private final ClusterRegions regions;

  /** The graph that a change would produce, or null for the real one. */
  private final QueryGraph planned;

  private volatile Known known = new Known(0, Map.of(), new QueryGraph(Map.of()));

  private record Known(long version, Map<String, Footprint> byStatement, QueryGraph graph) {}

  public QueryDefinitions(ConfigNodeClient configNode, ClusterRegions regions) {
    this(configNode, regions, null);
  }

  private QueryDefinitions(
      ConfigNodeClient configNode, ClusterRegions regions, QueryGraph planned) {
    this.planned = planned;
    this.configNode = configNode;
    this.regions = regions;
  }

  /** Parses a stored CREATE statement such that {@code now()} is the given time. */
  static ContinuousQueryStatement.Create parse(
      String statement, String zone, TimePrecision precision, long nowMs) throws StatusException {
    try {
      return (ContinuousQueryStatement.Create)
          SqlParser.parse(
              StoredQueries.read(statement),
              new TimeBase(ZoneId.of(zone), precision),
              TimePrecision.MILLISECOND.instant(nowMs));
    } catch (SqlException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
  }

  /** Returns the definitions as they would be after a change, in order to check new queries. */
  QueryDefinitions after(List<String> dropped, List<ContinuousQueryStatement.Create> created)
      throws StatusException {
    QueryGraph graph = current().without(dropped);
    for (ContinuousQueryStatement.Create query : created) {
      graph = graph.with(query.name(), Footprint.of(query.query()));
    }
    return new QueryDefinitions(configNode, regions, graph);
  }

  /** Returns the graph of the current definitions. */
  QueryGraph current() throws StatusException {
    if (planned != null) {
      return planned;
    }
    Known before = known;
    return update(before, configNode.read(node -> node.getContinuousQueries(before.version())))
        .graph();
  }

  /** Like {@link #current}, but fails quickly if no ConfigNode is reachable. */
  QueryGraph probe() throws StatusException {
    Known before = known;
    return update(before, configNode.probe(node -> node.getContinuousQueries(before.version())))
        .graph();
  }

  /**
   * Returns what adds to patterns the sources of the results that they match; empty without a
   * ConfigNode.
   */
  public Optional<UnaryOperator<List<PathPattern>>> withSources() {
    try {
      return Optional.of(probe()::withSources);
    } catch (StatusException e) {
      LOG.debug("The continuous queries are not known: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns whether a pattern can match a target of a query that still waits for its first run. */
  public boolean overlapsPendingTargets(List<PathPattern> patterns) throws StatusException {
    ContinuousQueriesResp answer = configNode.probe(node -> node.getContinuousQueries(0));
    RemoteFailure.check(answer.getStatus());
    List<PathPattern> selected = patterns.stream().map(Footprint::unquoted).toList();
    for (ContinuousQueryInfo query : answer.getQueries()) {
      if (!query.isSetLastError()
          && QueryTable.resultsOf(query).stage() == ResultState.Stage.CREATED
          && footprint(query).stream()
              .flatMap(footprint -> footprint.targets().stream())
              .anyMatch(target -> selected.stream().anyMatch(target::overlaps))) {
        return true;
      }
    }
    return false;
  }

  private Known update(Known before, ContinuousQueriesResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    if (!answer.isSetQueries()) {
      return before;
    }
    Map<String, Footprint> byStatement = new HashMap<>();
    Map<String, Footprint> byName = new HashMap<>();
    for (ContinuousQueryInfo query : answer.getQueries()) {
      Optional.ofNullable(before.byStatement().get(query.getStatement()))
          .or(() -> footprint(query))
          .ifPresent(
              footprint -> {
                byStatement.put(query.getStatement(), footprint);
                byName.put(query.getName(), footprint);
              });
    }
    var current = new Known(answer.getVersion(), byStatement, new QueryGraph(byName));
    known = current;
    return current;
  }

  private Optional<Footprint> footprint(ContinuousQueryInfo query) {
    try {
      return Optional.of(
          Footprint.of(
              parse(query.getStatement(), query.getZone(), regions.precision(), 0).query()));
    } catch (StatusException e) {
      LOG.debug("Continuous query {} cannot run, so it writes nothing", query.getName(), e);
      return Optional.empty();
    }
  }
}
