package io.sluice.datanode.engine;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.device.NodeReadings;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.continuous.ContinuousQueryStatements;
import io.sluice.datanode.continuous.QueryDefinitions;
import io.sluice.datanode.continuous.StartedRuns;
import io.sluice.datanode.internal.server.PointClaims;
import io.sluice.datanode.management.DirectiveExecutor;
import io.sluice.datanode.management.Inspections;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.pipe.AwaitedSeries;
import io.sluice.datanode.query.user.CatalogFunctions;
import io.sluice.datanode.query.user.JarFolder;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionLeaders;
import io.sluice.datanode.session.SavedViewStore;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.UserViews;
import io.sluice.datanode.statement.running.QueryLimit;
import io.sluice.datanode.statement.running.RunningQueries;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.datanode.template.TemplateDevices;
import io.sluice.datanode.template.TemplateStatements;
import io.sluice.datanode.template.Templates;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.SeriesTypes;
import io.sluice.storage.read.QueryMemory;
import java.nio.file.Path;

/** Creates the long-lived objects that execute statements and writes on one DataNode. */
public final class Engine {
  private final QueryLimit limit = new QueryLimit();
  private final ClusterRegions regions;
  private final RunningQueries running;
  private final DefaultStorage storage;
  private final UserViews views;
  private final SavedViewStore savedViews;
  private final QueryDefinitions queryDefinitions;
  private final PointWriter writer;
  private final NodeReadings readings;
  private final ConfigNodeClient configNode;
  private final ContinuousQueryStatements continuous;
  private final StatementExecutor statements;

  /** Creates an engine on top of the node's services. It starts no threads. */
  public Engine(
      StatementExecutor.Ports ports,
      StatementExecutor.Options options,
      RegionLeaders leaders,
      NodeReadings readings,
      WallClock clock) {
    this.readings = readings;
    this.regions = ports.regions();
    this.running = ports.running();
    this.storage = options.storage();
    SeriesDefinitions definitions = new SeriesDefinitions(storage);
    Templates known = new Templates(regions);
    TemplateDevices devices = new TemplateDevices(regions, ports.configNode(), known);
    SeriesTypes types = new SeriesTypes(regions, known);
    this.writer =
        new PointWriter(
                regions,
                leaders,
                storage,
                options.inferred(),
                types,
                devices,
                options.timesChecked())
            .watchedBy(readings);
    TemplateStatements templates =
        new TemplateStatements(regions, ports.configNode(), known, devices, definitions::spec);
    CatalogFunctions functions =
        new CatalogFunctions(regions::catalog, new JarFolder(options.functionJars()));
    this.savedViews = new SavedViewStore(ports.configNode(), regions);
    this.views =
        new UserViews(
            regions,
            ports.configNode(),
            limit,
            new UserViews.Shared(
                writer, types, known, definitions, templates, functions, options.columnOrder()));
    this.queryDefinitions = new QueryDefinitions(ports.configNode(), regions);
    this.configNode = ports.configNode();
    this.continuous =
        new ContinuousQueryStatements(
            ports.configNode(), regions, views, queryDefinitions, options.continuousEveryMsMin());
    this.statements = new StatementExecutor(ports, options, views, functions, continuous, clock);
  }

  /** Applies a changed {@code timestamp_precision_check_enabled}. */
  public void checkTimes(boolean checked) {
    writer.checkTimes(checked);
  }

  /** Returns what other DataNodes call to keep colliding points apart. */
  public PointClaims claims() {
    return writer.claims();
  }

  /** Returns the SQL executor, which applies no session limits. Protocols use {@link #sessions}. */
  public StatementExecutor statements() {
    return statements;
  }

  /** Creates the session API. All client protocols of a node share one instance. */
  public Sessions sessions(
      Credentials credentials,
      Sessions.Options options,
      QueryMemory memory,
      MeterRegistry registry,
      MonotonicClock clock) {
    var sessions =
        new Sessions(
            new Sessions.Services(
                credentials,
                statements,
                views,
                savedViews,
                storage,
                running,
                limit,
                memory,
                regions::precision,
                readings),
            options,
            registry,
            clock);
    writer.onCoarserUnit(sessions.writeProblems()::coarserUnit);
    return sessions;
  }

  /** Returns the series that new continuous queries will create. */
  public AwaitedSeries awaitedResults() {
    return queryDefinitions::overlapsPendingTargets;
  }

  /** Limits the watch of each pipe to the series that it sends or whose summaries it sends. */
  public void updateWatchScopes() {
    if (readings.isWatching()) {
      queryDefinitions.withSources().ifPresent(readings::updateScopes);
    }
  }

  /** Creates the runner of continuous queries, which the caller must close. */
  public StartedRuns continuousRuns(QueryMemory memory, MonotonicClock clock) {
    return new StartedRuns(regions, views, queryDefinitions, running, limit, memory, clock);
  }

  /** Creates the executor of the directives that this cluster's receivers send. */
  public DirectiveExecutor directives(CatalogCache catalog, Path logs) {
    return new DirectiveExecutor(
        statements.directed(),
        statements.settingParser(),
        continuous,
        new Inspections(statements, regions, logs),
        configNode,
        catalog);
  }
}
