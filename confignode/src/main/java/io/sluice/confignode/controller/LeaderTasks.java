package io.sluice.confignode.controller;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Rehearsal;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.net.NodeTls;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.NodeCommand;
import io.sluice.confignode.core.command.PipeRequest;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.command.WidenSelections;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.statement.MilestoneListener;
import io.sluice.confignode.problems.ProblemMonitor;
import io.sluice.confignode.raft.Decider;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.raft.UnknownOutcomeException;
import io.sluice.confignode.senders.SenderMonitor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything a ConfigNode does while it leads; made anew for each term, closed when it ends. */
public final class LeaderTasks implements AutoCloseable {
  /**
   * @param heartbeatMs between two questions to the same DataNode
   * @param unknownAfterMs of silence after which a node is Unknown
   * @param callTimeoutMs for one call to a DataNode
   * @param statementTimeoutMs for which a statement waits for another on the same pipe
   * @param leadPauseMs between two tries to give a region's lead to its preferred replica
   * @param settings the parameters that this ConfigNode runs with now, by key
   */
  public record Options(
      int heartbeatMs,
      long unknownAfterMs,
      int callTimeoutMs,
      long statementTimeoutMs,
      long leadPauseMs,
      NodeTls tls,
      Supplier<Map<String, String>> settings,
      boolean rehearsal) {}

  /**
   * Calls to DataNodes under way at once; beyond it, and after closing, the caller's own thread
   * makes the call: nobody waits for a task that was dropped.
   */
  private static final int CALLS_MAX = 256;

  /** For which a statement waits until a new leader has asked every DataNode once. */
  private static final long FIRST_ROUND_MS_MAX = 3_000;

  /** For which a new ConfigNode may take to catch up, and for which the lead may take to move. */
  private static final long CHANGE_MEMBER_MS_MAX = 30_000;

  /** For which REMOVE CONFIGNODE waits before it is left to the background. */
  private static final long REMOVE_CONFIG_NODE_MS_MAX = 20_000;

  /** For connecting to a node, and for an answer that is there at once. */
  private static final int PROBE_MS_MAX = 3_000;

  /**
   * For which CREATE and DELETE DATABASE wait for the DataNodes before it is left to the
   * background.
   */
  private static final long SETTLE_MS_MAX = 5_000;

  /** After which a ConfigNode that says nothing is not counted on. */
  private static final long CONFIG_NODE_SILENCE_MS_MAX = 5_000;

  /** If no DataNode has answered for this long, the silence of senders is not their fault. */
  private static final long LISTENING_MS_MAX = 5_000;

  private static final int POLL_MS = 50;

  private static final Logger LOG = LoggerFactory.getLogger(LeaderTasks.class);

  private final MetadataGroup group;
  private final int self;
  private final MonotonicClock clock;
  private final Decider decider;
  private final Options options;
  private final NodeHealth health;
  private final DataNodeCalls calls;
  private final Lane callers = Lane.of("confignode-call", CALLS_MAX, 0);
  private final Lane duties = Lane.serial("confignode-duties");
  private final ConfigurationTask configuration;
  private final Heartbeats heartbeats;
  private final CatalogBroadcast broadcast;
  private final LeaderContext context;
  private final FeatureLevelTracker featureLevels;
  private final SecretRollout secret;
  private final RegionKeeper regions;
  private final PendingDropRegions pendingDrops;
  private final DatabaseDeletion deletion;
  private final RegionChanges changes;
  private final LogSplits splits;
  private final Removals removals;
  private final ScheduledBackups backups;
  private final Balancer balancer;
  private final MemberKeeper members;
  private final DuplicateNodeCheck duplicateNodeCheck;
  private final PipeController pipes;
  private final PipeHealthCheck pipeHealth;
  private final ContinuousQueryRuns continuousQueries;
  private final SenderMonitor senders;
  private final ProblemWatch problems;
  private final CompletableFuture<Void> firstRound = new CompletableFuture<>();

  /**
   * @param term in which this ConfigNode leads
   * @param milestones hears how far pipe statements come
   */
  public LeaderTasks(
      MetadataGroup group,
      int self,
      Decider decider,
      long term,
      Options options,
      MeterRegistry registry,
      MilestoneListener milestones,
      MonotonicClock clock,
      WallClock wallClock) {
    this.group = group;
    this.self = self;
    this.clock = clock;
    this.decider = decider;
    this.options = options;
    this.health =
        new NodeHealth(clock, group.image().nodes().heardDataNodes(), options.unknownAfterMs());
    this.calls =
        new DataNodeCalls(
            options.tls(),
            Math.min(PROBE_MS_MAX, options.callTimeoutMs()),
            options.callTimeoutMs());
    Executor workers =
        task -> {
          if (!callers.offer(task)) {
            task.run();
          }
        };
    this.context =
        new LeaderContext(group::image, calls, health, this::decide, new Reconciler(workers));
    this.configuration =
        new ConfigurationTask(
            group, self, health, calls, options.tls(), options.callTimeoutMs(), workers);
    this.featureLevels =
        new FeatureLevelTracker(
            group::image, self, decider::submit, context.tasks(), options.tls(), PROBE_MS_MAX);
    this.secret = new SecretRollout(group::image, options.tls(), PROBE_MS_MAX);
    this.continuousQueries =
        new ContinuousQueryRuns(
            group::image, calls, health, this::decide, registry, clock, wallClock);
    this.heartbeats =
        new Heartbeats(
            group::image, calls, health, featureLevels, this::addProblems, clock, wallClock);
    this.broadcast = new CatalogBroadcast(group::image, calls, health, workers);
    this.regions = new RegionKeeper(context);
    this.pendingDrops = new PendingDropRegions(context);
    this.deletion =
        new DatabaseDeletion(
            group::image,
            broadcast,
            health,
            pendingDrops,
            new RegionEnds(calls, health),
            this::decide,
            this::settleRegions,
            clock,
            options.callTimeoutMs());
    this.changes = new RegionChanges(context, clock, options.leadPauseMs());
    this.splits = new LogSplits(context, wallClock);
    this.removals = new Removals(context);
    this.backups = new ScheduledBackups(context, broadcast, options, clock, wallClock);
    this.balancer =
        new Balancer(context, splits, backups::isActive, workers, wallClock, options.settings());
    this.members =
        new MemberKeeper(group, self, featureLevels::isCompatible, context, CHANGE_MEMBER_MS_MAX);
    this.duplicateNodeCheck =
        new DuplicateNodeCheck(group::image, calls, health, wallClock, options.tls(), PROBE_MS_MAX);
    this.pipes =
        new PipeController(
            new PipeController.Ports(
                group::image,
                command -> decider.submit(command, term),
                health,
                calls,
                heartbeats::soon,
                new StatementCounters(registry),
                milestones,
                clock),
            options.statementTimeoutMs(),
            options.callTimeoutMs(),
            FIRST_ROUND_MS_MAX);
    this.pipeHealth = new PipeHealthCheck(health, calls, workers, wallClock);

    Parameter<Long> pause = Parameters.SENDER_PAUSE_MS_MAX;
    this.senders =
        new SenderMonitor(
            group::image,
            command -> decider.submit(command, term),
            () ->
                Long.parseLong(
                    options.settings().get().getOrDefault(pause.key(), pause.defaultText())),
            registry,
            clock,
            wallClock);
    this.problems =
        new ProblemWatch(
            group,
            self,
            health,
            balancer,
            this::findings,
            senders,
            new ProblemMonitor(
                group::image,
                command -> decider.submit(command, term),
                this::isolation,
                registry,
                clock,
                wallClock),
            clock,
            wallClock);
  }

  /** Returns why this cluster must not call its webhooks. */
  private Optional<String> isolation() {
    return options.rehearsal() ? Optional.of(Rehearsal.NO_CONNECTIONS) : context.waitingCopy();
  }

  /** Returns whether the DataNodes other than this one wait as copies. */
  public boolean othersWaitAsCopies(int node) {
    Set<Integer> others = new TreeSet<>(group.image().nodes().dataNodes().keySet());
    others.remove(node);
    return health.waitingCopy(others).isPresent();
  }

  private Stream<Finding> findings() {
    List<Finding> all = new ArrayList<>(backups.findings());
    all.addAll(continuousQueries.findings());
    context
        .tasks()
        .reason(SecretRollout.TASK)
        .map(reason -> "the internal ports need no secret yet: " + reason)
        .ifPresent(text -> all.add(new Finding(ProblemCode.OPEN_PORTS, text)));
    return all.stream();
  }

  /** Tells a DataNode what only the leader knows, for its pipes and their heartbeats. */
  private void addProblems(HeartbeatReq heartbeat) {
    continuousQueries.failureSummary().ifPresent(heartbeat::setContinuousQueryFailure);
    long everyMs =
        group.image().continuousQueries().values().stream()
            .mapToLong(ContinuousQuery::everyMs)
            .max()
            .orElse(0);
    heartbeat
        .setSenders(
            group.image().senders().values().stream()
                .filter(sender -> !sender.retired())
                .map(sender -> sender.profile().clusterId().toString())
                .distinct()
                .limit(FreeDelivered.SENDERS_MAX + 1)
                .toList())
        .setFindings(FindingConverter.toWire(problems.forReceivers()))
        .setSummarySeconds((int) Math.min(everyMs / 1_000, Integer.MAX_VALUE));
  }

  public void start() {
    // A node that hangs is not to make each statement wait for its answer.
    duties.schedule(FIRST_ROUND_MS_MAX, () -> firstRound.complete(null));
    CompletableFuture<Void> probes =
        upgrading() ? featureLevels.probeConfigNodes() : CompletableFuture.completedFuture(null);
    CompletableFuture.allOf(heartbeats.start(options.heartbeatMs()), probes)
        .whenComplete(
            (done, error) -> {
              firstRound.complete(null);
              pipes.firstRoundOver();
            });
    duties.repeat(options.heartbeatMs(), options.heartbeatMs(), this::tick);
    problems.start();
  }

  private void tick() {
    featureLevels.probeConfigNodes();
    featureLevels.raise();
    if (secret.isDue()) {
      context.tasks().start(SecretRollout.TASK, secret::step);
    }
    context.tasks().start("The record of the Unknown DataNodes", this::recordSilence);
    regions.tick(region -> true);
    regions.tickStale();
    pendingDrops.tick(region -> true);
    changes.tick();
    splits.tick();
    removals.tick();
    backups.tick();
    balancer.tick();
    members.tick();
    pipes.tick();
    context.tasks().start("The upgrade of the selections of pipes", this::widenSelections);
    pipeHealth.tick(group.image());
    continuousQueries.tick();
    senders.tick(health.anyAnsweredWithin(LISTENING_MS_MAX));
    context.tasks().endTick();
  }

  private Reconciler.Outcome widenSelections()
      throws StatusException, NotLeadingException, InterruptedException {
    context.decide(new WidenSelections());
    return Reconciler.Outcome.DONE;
  }

  /** Lets the next leader tell the nodes that are down from those that it has not heard yet. */
  private Reconciler.Outcome recordSilence()
      throws StatusException, NotLeadingException, InterruptedException {
    TreeSet<Integer> unknown = new TreeSet<>(group.image().nodes().dataNodes().keySet());
    unknown.removeAll(health.up(unknown));
    context.decide(new NodeCommand.NoteSilent(unknown));
    return Reconciler.Outcome.DONE;
  }

  /** Returns the table of the pipes that other clusters send to this one. */
  public SenderMonitor senders() {
    return senders;
  }

  /** Returns why the latest run of each failing continuous query has failed, by name. */
  public Map<String, String> continuousQueryFailures() {
    return continuousQueries.failures();
  }

  /** How pipes are; ask after {@link #awaitFirstRound}. */
  public PipeHealthCheck pipeHealth() {
    return pipeHealth;
  }

  public ProblemWatch problems() {
    return problems;
  }

  public ScheduledBackups backups() {
    return backups;
  }

  public Balancer balancer() {
    return balancer;
  }

  public NodeHealth health() {
    return health;
  }

  /**
   * Returns the DataNodes that can take new regions. Waits briefly if there is none, because a node
   * serves clients before it has answered its first heartbeat.
   */
  public List<Integer> awaitRunningDataNodes() throws InterruptedException {
    awaitFirstRound();
    Supplier<List<Integer>> running =
        () -> health.running(group.image().nodes().stayingDataNodes());
    Backoff.within(MonotonicClock.SYSTEM, FIRST_ROUND_MS_MAX, POLL_MS)
        .await(() -> !running.get().isEmpty());
    return running.get();
  }

  public DuplicateNodeCheck duplicateNodeCheck() {
    return duplicateNodeCheck;
  }

  /** Waits, for a bounded time, until each DataNode was asked once in this term. */
  public void awaitFirstRound() throws InterruptedException {
    try {
      firstRound.get(FIRST_ROUND_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.debug("some DataNode has not answered yet", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Decides a command and waits for it to be a fact. */
  public Decider.Decided decide(Command command)
      throws StatusException, NotLeadingException, InterruptedException {
    Optional<Feature> feature = command.requiredFeature();
    if (feature.isPresent()) {
      features().require(feature.get());
    }
    try {
      return decider.submit(command).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StatusException refusal) {
        throw refusal;
      } else if (e.getCause() instanceof NotLeadingException elsewhere) {
        throw elsewhere;
      } else if (e.getCause() instanceof UnknownOutcomeException unknown) {
        throw unknown.status();
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /** The same, known to every DataNode that answers by the time that this returns. */
  public void decideForAll(Command command)
      throws StatusException, NotLeadingException, InterruptedException {
    decide(command);
    broadcast.run();
  }

  /** Runs DELETE DATABASE; see {@link DatabaseDeletion}. */
  public void deleteDatabases(List<String> names, boolean force)
      throws StatusException, NotLeadingException, InterruptedException {
    deletion.run(names, force);
  }

  /** Returns what the cluster may use, after raising the feature level as far as possible. */
  public ClusterFeatures features() throws InterruptedException {
    if (upgrading()) {
      awaitFirstRound();
      featureLevels.raise().join();
    }
    return featureLevels.current();
  }

  private boolean upgrading() {
    return group.image().featureLevel() < FeatureLevels.SUPPORTED;
  }

  public FeatureLevelTracker featureLevels() {
    return featureLevels;
  }

  /** Pipes that have a statement under way or waiting. */
  public int pipesBusy() {
    return pipes.pipesBusy();
  }

  /** See {@link PipeController#run}. */
  public void pipeStatement(PipeRequest statement)
      throws StatusException, NotLeadingException, InterruptedException {
    pipes.run(statement);
  }

  /**
   * Sends the pipe table to the DataNodes and waits for a bounded time, so that the next statement
   * finds a changed sink in force.
   */
  public void settlePipeTable() throws InterruptedException {
    try {
      heartbeats.sendTables().get(SETTLE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException | RejectedExecutionException e) {
      LOG.info("A DataNode gets the pipe table with a later heartbeat: {}", e.toString());
    }
  }

  /**
   * Has regions of these databases made, removed, or kept for their pipes now, and shared logs
   * made. Waits for one call each, for a bounded time; what is not done then is done in the
   * background.
   */
  public void settleRegions(Set<String> databases) throws InterruptedException {
    try {
      CompletableFuture.allOf(
              pendingDrops.tick(region -> databases.contains(region.database())),
              regions.tick(region -> region.sharedLog() || databases.contains(region.database())))
          .get(SETTLE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.info("regions are settled in the background: a DataNode does not answer in time");
    } catch (ExecutionException e) {
      LOG.warn("regions are settled in the background", e);
    }
  }

  /**
   * Decides a change of where replicas are, given what is known of the nodes; it begins at once.
   */
  public void changeRegions(Function<RegionCommand.Nodes, Command> change)
      throws StatusException, NotLeadingException, InterruptedException {
    awaitFirstRound();
    decide(change.apply(health.known(group.image().nodes())));
    changes.tick();
    removals.tick();
  }

  /**
   * Removes a ConfigNode; this one gives the lead away first, and the new leader is to be asked.
   *
   * @return whether it is done; else it is done in the background
   */
  public boolean removeConfigNode(int id)
      throws StatusException, NotLeadingException, InterruptedException {
    Set<Integer> alive = new TreeSet<>();
    try {
      for (Map.Entry<Integer, Long> follower : group.members().followerSilenceMs().entrySet()) {
        if (follower.getValue() < CONFIG_NODE_SILENCE_MS_MAX) {
          alive.add(follower.getKey());
        }
      }
      alive.add(self);
      if (id == self && alive.size() > 1) {
        new RemovalCommand.RemoveConfigNode(id, alive).decide(group.image(), 0);
        members.giveLeadAway();
        throw new NotLeadingException();
      }
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "ConfigNode "
              + id
              + " is the leader and could not transfer leadership: "
              + e.getMessage(),
          e);
    }
    decide(new RemovalCommand.RemoveConfigNode(id, alive));
    Backoff backoff = Backoff.within(clock, REMOVE_CONFIG_NODE_MS_MAX, POLL_MS);
    while (group.image().nodes().configNodes().containsKey(id)) {
      if (backoff.expired()) {
        return false;
      }
      members.tick();
      backoff.pause();
    }
    return true;
  }

  /**
   * Notes that a node has registered.
   *
   * @param level the feature level in its request
   */
  public void processRegistered(int node, long processId, int level) {
    featureLevels.registered(node, processId, level);
    secret.registered(node);
  }

  /** A DataNode registered: its first answer is wanted soon. */
  public void nodeRegistered(int node) {
    heartbeats.expect(node);
  }

  /** LOAD CONFIGURATION: see {@link ConfigurationTask#load}. */
  public Status loadConfiguration() throws StatusException, InterruptedException {
    awaitFirstRound();
    return configuration.load();
  }

  /** See {@link ConfigurationTask#set}. */
  public Status setConfiguration(SetConfigurationReq request)
      throws StatusException, InterruptedException {
    awaitFirstRound();
    return configuration.set(request);
  }

  /** See {@link ConfigurationTask#runningOn}. */
  public Map<String, String> settingsOf(int node) throws StatusException {
    return configuration.runningOn(node);
  }

  /** See {@link ConfigurationTask#running}. */
  public Map<String, String> runningSettings() throws InterruptedException {
    awaitFirstRound();
    return configuration.running();
  }

  @Override
  public void close() {
    duties.shutdownNow();
    firstRound.complete(null);
    heartbeats.close();
    regions.close();
    pipes.close();
    continuousQueries.close();
    backups.close();
    problems.close();
    senders.close();
    callers.shutdown();
    configuration.close();
    calls.close();
    duplicateNodeCheck.close();
    featureLevels.close();
    secret.close();
  }
}
