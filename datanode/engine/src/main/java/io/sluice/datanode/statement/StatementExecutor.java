package io.sluice.datanode.statement;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.node.DailyUsage;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.pipe.SinkProbe;
import io.sluice.datanode.pipe.fetch.ReceiverHistory;
import io.sluice.datanode.query.mistake.QueryCheck;
import io.sluice.datanode.query.plan.ColumnOrder;
import io.sluice.datanode.query.user.CatalogFunctions;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.rights.RightsStatements;
import io.sluice.datanode.rights.StatementNeeds;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.cluster.ClusterStatements;
import io.sluice.datanode.statement.cluster.ConfigurationStatements;
import io.sluice.datanode.statement.cluster.ServerVersion;
import io.sluice.datanode.statement.load.FileLoads;
import io.sluice.datanode.statement.management.CollectorNodesCheck;
import io.sluice.datanode.statement.management.ManagementStatements;
import io.sluice.datanode.statement.management.MqttRuleCheck;
import io.sluice.datanode.statement.management.SettingParser;
import io.sluice.datanode.statement.pipe.DirectedPipes;
import io.sluice.datanode.statement.pipe.PipeFetch;
import io.sluice.datanode.statement.pipe.PipeRegions;
import io.sluice.datanode.statement.pipe.PipeSinkStatements;
import io.sluice.datanode.statement.pipe.PipeStatements;
import io.sluice.datanode.statement.pipe.PipeVerification;
import io.sluice.datanode.statement.pipe.ReceivedPipes;
import io.sluice.datanode.statement.pipe.SinkMove;
import io.sluice.datanode.statement.running.QueryStatements;
import io.sluice.datanode.statement.running.RunningQueries;
import io.sluice.datanode.statement.schema.QuotaStatements;
import io.sluice.datanode.statement.sender.JoinStatements;
import io.sluice.datanode.statement.sender.ProblemStatements;
import io.sluice.datanode.statement.sender.ReceiptLedger;
import io.sluice.datanode.statement.sender.RetentionPolicies;
import io.sluice.datanode.statement.sender.SenderStatements;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.task.TaskTable;
import io.sluice.datanode.verify.PipeVerifier;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.datanode.write.InferredTypes;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.ConfigurationStatement;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.DatabaseStatement;
import io.sluice.sql.statement.DeleteData;
import io.sluice.sql.statement.Explain;
import io.sluice.sql.statement.Insert;
import io.sluice.sql.statement.JoinStatement;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.sql.statement.ManagementStatement;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.ProblemStatement;
import io.sluice.sql.statement.QueryStatement;
import io.sluice.sql.statement.QuotaStatement;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.SenderStatement;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SessionStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.sql.statement.TtlStatement;
import io.sluice.sql.statement.UserStatement;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Executes SQL. Thread-safe; a call returns when its result is final. */
public final class StatementExecutor {
  private final WallClock clock;
  private final ClusterRegions regions;
  private final UserViews views;
  private final ClusterStatements cluster;
  private final ConfigurationStatements configuration;
  private final TaskStatements tasks;
  private final QueryStatements openQueries;
  private final PipeSinkStatements pipeSinks;
  private final PipeStatements pipes;
  private final SenderStatements senders;
  private final JoinStatements joins;
  private final ProblemStatements problems;
  private final ManagementStatements management;
  private final DirectedPipes directed;
  private final ReceiptLedger receipts;
  private final RetentionPolicies policies;
  private final UserStatements users;
  private final QuotaStatements quotas;
  private final RightsStatements roles;
  private final ContinuousQueries continuousQueries;
  private final FileLoads loads;
  private final LoadStatements loadStatements;

  /**
   * The node's services that statements need.
   *
   * @param received pipes of other clusters that send to this one
   * @param configuration for LOAD CONFIGURATION ON LOCAL
   * @param verifier for VERIFY PIPE
   * @param sinkProbe for ALTER PIPESINK
   * @param history for FETCH PIPE
   * @param scrub for SCRUB REGIONS
   * @param tasks runs what may take hours
   * @param clusterTasks for SHOW TASKS
   * @param running for SHOW QUERIES
   * @param usage for SHOW USAGE
   * @param mqttRules for ALTER SENDERS
   */
  public record Ports(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      ReceivedPipes received,
      NodeConfiguration configuration,
      PipeVerifier verifier,
      SinkProbe sinkProbe,
      ReceiverHistory history,
      ClusterScrub scrub,
      BackgroundTasks tasks,
      TaskTable clusterTasks,
      RunningQueries running,
      DailyUsage usage,
      MqttRuleCheck mqttRules,
      CollectorNodesCheck collectorNodes,
      Supplier<List<CollectorInfo>> collectors) {}

  /**
   * @param storage default encodings and compression of series
   * @param inferred types of new series that an INSERT creates without types
   * @param timesChecked whether time stamps too large for milliseconds are refused
   * @param continuousEveryMsMin between two runs of a continuous query
   * @param ownFolders of this node, whose files LOAD must not read
   * @param loadScratch directory for the temporary files of LOAD
   * @param functionJars folder of the classes of users' functions
   * @param columnOrder of the columns that a wildcard selects
   * @param version what SHOW VERSION prints
   */
  public record Options(
      DefaultStorage storage,
      InferredTypes inferred,
      boolean timesChecked,
      int continuousEveryMsMin,
      List<Path> ownFolders,
      Path loadScratch,
      Path functionJars,
      ColumnOrder columnOrder,
      ServerVersion version) {
    public static Options defaults(Path functionJars) {
      return new Options(
          DefaultStorage.standard(),
          InferredTypes.defaults(),
          true,
          1_000,
          List.of(),
          Path.of(System.getProperty("java.io.tmpdir"), "sluice-load-" + UUID.randomUUID()),
          functionJars,
          ColumnOrder.IOTDB,
          ServerVersion.ofBuild());
    }

    public static Options of(Settings settings) {
      return new Options(
          DefaultStorage.standard(),
          InferredTypes.of(settings),
          settings.get(Parameters.TIMES_CHECKED),
          settings.get(Parameters.CONTINUOUS_QUERY_EVERY_MS_MIN),
          Stream.of(
                  Parameters.DN_DATA_DIR,
                  Parameters.DN_SYSTEM_DIR,
                  Parameters.DN_SYNC_DIR,
                  Parameters.CN_SYSTEM_DIR)
              .flatMap(parameter -> settings.folders(parameter).stream())
              .toList(),
          settings.folder(Parameters.DN_SYNC_DIR).resolve("load"),
          settings.folder(Parameters.DN_FUNCTION_DIR),
          ColumnOrder.valueOf(
              settings.get(Parameters.WILDCARD_COLUMN_ORDER).toUpperCase(Locale.ROOT)),
          ServerVersion.ofBuild());
    }
  }

  public StatementExecutor(
      Ports ports,
      Options options,
      UserViews views,
      CatalogFunctions functions,
      ContinuousQueries continuousQueries,
      WallClock clock) {
    this.clock = clock;
    this.regions = ports.regions();
    this.views = views;
    this.configuration =
        new ConfigurationStatements(
            ports.configNode(), ports.configuration(), ports.regions()::features);
    this.cluster =
        new ClusterStatements(
            ports.configNode(),
            ports.configuration(),
            options.version(),
            ports.usage(),
            ports.collectors(),
            functions);
    this.pipeSinks =
        new PipeSinkStatements(
            ports.configNode(),
            ports.regions()::features,
            new SinkMove(ports.configNode(), ports.regions(), ports.sinkProbe()),
            ports.sinkProbe());
    PipeRegions sent = new PipeRegions(ports.configNode(), ports.regions(), ports.received());
    this.senders = new SenderStatements(ports.configNode(), ports.regions());
    this.joins = new JoinStatements(ports.configNode(), ports.regions(), clock);
    this.problems = new ProblemStatements(ports.configNode(), ports.regions(), clock);
    this.receipts = new ReceiptLedger(ports.configNode(), ports.regions()::features);
    this.policies = new RetentionPolicies(regions, receipts);
    this.pipes =
        new PipeStatements(
            ports.configNode(),
            ports.received(),
            senders,
            sent,
            ports.regions()::features,
            pipeSinks,
            clock);
    this.management =
        new ManagementStatements(
            ports.configNode(),
            regions,
            new SettingParser(ports.mqttRules(), ports.collectorNodes(), regions::precision, clock),
            clock);
    var verification = new PipeVerification(sent, ports.verifier());
    this.directed = new DirectedPipes(sent, pipes, pipeSinks, verification, ports.sinkProbe());
    TaskOwners owners = new TaskOwners(new CatalogRights(ports.regions()::catalog));
    this.tasks =
        new TaskStatements(
            ports.tasks(),
            owners,
            ports.clusterTasks(),
            verification,
            new PipeFetch(sent, ports.history()),
            ports.scrub(),
            new RegionRepair(regions),
            new RestoreStatements(
                regions, ports.configNode(), ports.configuration(), options.loadScratch()));
    this.quotas = new QuotaStatements(ports.regions(), ports.configNode());
    this.openQueries = new QueryStatements(ports.running());
    this.users = new UserStatements(ports.configNode(), ports.regions());
    this.roles = new RightsStatements(ports.configNode(), ports.regions());
    this.continuousQueries = continuousQueries;
    this.loads =
        new FileLoads(
            ports.regions(), ports.configNode(), options.ownFolders(), options.loadScratch());
    this.loadStatements = new LoadStatements(loads, ports.tasks(), owners);
  }

  /**
   * @throws StatusException with the code and text for the client
   */
  public StatementResult execute(String sql, StatementContext context) throws StatusException {
    return execute(sql, parse(sql, context), context);
  }

  /**
   * Executes the statement that {@link #parse} has returned for {@code sql}, and logs it if it is
   * audited.
   */
  public StatementResult execute(String sql, Statement statement, StatementContext context)
      throws StatusException {
    Optional<String> action = AuditedStatements.describe(statement, sql);
    return action.isEmpty()
        ? dispatch(sql, statement, context)
        : context.audit().call(action.get(), () -> dispatch(sql, statement, context));
  }

  /** Executes a SHOW statement that this node has built, and that therefore has no text. */
  public StatementResult execute(Statement statement, StatementContext context)
      throws StatusException {
    return dispatch("", statement, context);
  }

  private QueryCheck queryCheck(UserView view, StatementContext context) {
    return new QueryCheck(
        view.queries(), new TimeBase(context.zone(), regions.precision()), clock.now());
  }

  private StatementResult dispatch(String sql, Statement statement, StatementContext context)
      throws StatusException {
    if (statement instanceof UserStatement.SetPassword && !context.passwordSent()) {
      throw new StatusException(
          StatusCode.NO_PERMISSION,
          "Cannot change a password with the token of a console login. Send the request with your"
              + " current password, and without the header X-CSRF-Token.");
    }
    if (statement instanceof UserStatement.SetPassword
        || statement instanceof ContinuousQueryStatement.Create) {
      // The ConfigNode knows their user by name only, and another node may just have recreated it.
      regions.refresh();
    }
    UserView view = views.allowed(context.account(), StatementNeeds.of(statement, context.user()));
    if (statement instanceof Insert insert) {
      InsertStatements.write(insert, view.writer(), context.zone());
      return new StatementResult.Done(insert.note());
    }
    if (statement instanceof Select select) {
      StatementResult result = queryCheck(view, context).select(select, sql);
      return context.exports() ? view.queries().exported(select, result, clock.now()) : result;
    }
    if (statement instanceof Explain
        || statement instanceof SelectInto
        || statement instanceof ContinuousQueryStatement.Create) {
      queryCheck(view, context).check(statement, sql);
    }
    if (statement instanceof Explain explain) {
      return view.queries().explain(explain, context.zone());
    }
    if (statement instanceof SelectInto into) {
      return view.copies().rows(into, context.zone());
    }
    if (statement instanceof DeleteData delete) {
      List<PathPattern> series = delete.patterns().stream().map(PathPattern::of).toList();
      if (delete.numeric()) {
        view.schema().rejectMistakenBounds(series, delete.times());
      }
      view.schema().deleteData(series, delete.times());
      return new StatementResult.Done(continuousQueries.noteOnDeletion(series, delete.times()));
    }
    if (statement instanceof SeriesStatement series) {
      return view.schema().execute(series);
    }
    if (statement instanceof TemplateStatement template) {
      return view.templates().execute(template);
    }
    if (statement instanceof DatabaseStatement database) {
      return view.databases().execute(database);
    }
    if (statement instanceof QuotaStatement quota) {
      return quotas.execute(quota);
    }
    if (statement instanceof TtlStatement ttl) {
      return view.ttls().execute(ttl);
    }
    if (statement instanceof PipeSinkStatement sink) {
      return pipeSinks.execute(sink);
    }
    if (statement instanceof PipeStatement pipe) {
      return pipes.execute(pipe, context.zone());
    }
    if (statement instanceof SenderStatement sender) {
      return senders.execute(sender, context.zone());
    }
    if (statement instanceof ManagementStatement managing) {
      return management.execute(managing, context.user(), context.zone());
    }
    if (statement instanceof JoinStatement join) {
      return joins.execute(join, context.user(), context.zone());
    }
    if (statement instanceof ProblemStatement problem) {
      return problems.execute(problem, context.user(), context.zone());
    }
    if (statement instanceof UserStatement user) {
      return users.execute(user);
    }
    if (statement instanceof RightsStatement role) {
      return roles.execute(role);
    }
    if (statement instanceof LoadFiles load) {
      return loadStatements.execute(load, view.writer(), context);
    }
    if (statement instanceof ContinuousQueryStatement continuous) {
      return continuousQueries.execute(continuous, context, view);
    }
    if (statement instanceof ClusterStatement.Flush flush) {
      return view.databases().flush(flush);
    }
    if (statement instanceof QueryStatement query) {
      return openQueries.execute(query);
    }
    if (statement instanceof TaskStatement task) {
      return tasks.execute(task, context);
    }
    if (statement instanceof ConfigurationStatement settings) {
      return configuration.execute(settings);
    }
    if (statement instanceof SessionStatement session) {
      return SessionStatements.execute(
          session, context.user(), regions.precision().timestamp(clock.now()));
    }
    if (statement instanceof ClusterStatement.SetTimeZone set) {
      return new StatementResult.ZoneSet(set.zone());
    }
    return cluster.execute((ClusterStatement) statement, context.zone());
  }

  /**
   * Executes statements one after another, but consecutive INSERTs together. A failed one does not
   * stop the others.
   *
   * @return outcomes in the order of the statements
   */
  public List<WriteOutcome> executeBatch(List<String> sqls, StatementContext context) {
    List<WriteOutcome> outcomes = new ArrayList<>();
    List<Insert> inserts = new ArrayList<>();
    PointWriter writer = null;
    for (String sql : sqls) {
      try {
        Statement statement = parse(sql, context);
        if (statement instanceof Insert insert) {
          writer =
              views.allowed(context.account(), StatementNeeds.of(insert, context.user())).writer();
          InsertStatements.check(insert);
          inserts.add(insert);
          continue;
        }
        insertAll(inserts, writer, context.zone(), outcomes);
        StatementResult result = execute(sql, statement, context);
        if (result instanceof StatementResult.ZoneSet set) {
          context = context.changeZone(set.zone());
        }
        if (result instanceof StatementResult.Rows rows) {
          rows.blocks().close();
          outcomes.add(
              new WriteOutcome(
                  StatusCode.UNSUPPORTED, "a batch cannot hold a query: " + sql, false));
        } else {
          outcomes.add(WriteOutcome.DONE);
        }
      } catch (StatusException e) {
        insertAll(inserts, writer, context.zone(), outcomes);
        outcomes.add(WriteOutcome.refused(e));
      }
    }
    insertAll(inserts, writer, context.zone(), outcomes);
    return outcomes;
  }

  private static void insertAll(
      List<Insert> inserts, PointWriter writer, ZoneId zone, List<WriteOutcome> outcomes) {
    if (!inserts.isEmpty()) {
      outcomes.addAll(InsertStatements.write(inserts, writer, zone));
      inserts.clear();
    }
  }

  /** Returns the executor of LOAD, which also loads the files of IoTDB senders. */
  public FileLoads loads() {
    return loads;
  }

  /** Returns the receipts for the changes of IoTDB senders. */
  public ReceiptLedger receipts() {
    return receipts;
  }

  /** Returns the executor of the directives that this cluster's receivers send. */
  public DirectedPipes directed() {
    return directed;
  }

  /** Returns the parser of the settings in ALTER SENDERS. */
  public SettingParser settingParser() {
    return management.parser();
  }

  /** Returns the executor of the statements about join tokens. */
  public JoinStatements joins() {
    return joins;
  }

  /** Returns the paths of InfluxDB's retention policies. */
  public RetentionPolicies policies() {
    return policies;
  }

  /** Parses a statement in the session's time zone. */
  public Statement parse(String sql, StatementContext context) throws StatusException {
    if (sql == null) {
      throw new StatusException(StatusCode.SQL_PARSE_ERROR, "there is no statement");
    }
    try {
      return SqlParser.parse(sql, new TimeBase(context.zone(), regions.precision()), clock.now());
    } catch (SqlException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
  }
}
