package io.sluice.confignode.controller;

import io.sluice.common.config.Parameters;
import io.sluice.common.rpc.BalanceRow;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.balance.BalancePlan;
import io.sluice.confignode.core.balance.BalancePlan.Scope;
import io.sluice.confignode.core.balance.BalanceStep;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a {@link BalancePlan} now and then, and begins its next steps. Thread-safe. */
public final class Balancer {
  private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);

  /**
   * Heartbeats between two plans of a cluster in which nothing changes, and after a node has come
   * or gone.
   */
  private static final int QUIET_TICKS = 10;

  /** Heartbeats after a change of the metadata by which all replicas have reported its effect. */
  private static final int SETTLING_TICKS = 3;

  /** What a replica reports while its copy proceeds. */
  private static final Pattern COPY_PROGRESS = Pattern.compile("copying|it is installing a copy");

  private final LeaderContext context;
  private final LogSplits splits;
  private final BooleanSupplier backingUp;
  private final Executor executor;
  private final WallClock clock;
  private final Supplier<Map<String, String>> settings;

  /**
   * The steps of the latest plan that were rejected, by log. The next plan leaves these logs out.
   */
  private volatile Map<Integer, String> refusals = Map.of();

  // Used by the task.
  private Set<Integer> up = Set.of();
  private long revision;
  private long ticksSinceNodes;
  private long ticksSinceRevision;
  private long ticksSincePlan;
  private boolean active;
  private Outcome outcome = Outcome.DONE;

  Balancer(
      LeaderContext context,
      LogSplits splits,
      BooleanSupplier backingUp,
      Executor executor,
      WallClock clock,
      Supplier<Map<String, String>> settings) {
    this.context = context;
    this.splits = splits;
    this.backingUp = backingUp;
    this.executor = executor;
    this.clock = clock;
    this.settings = settings;
  }

  private boolean isEnabled(ClusterImage image) {
    return LoadSurvey.isMeasured(image)
        && Boolean.parseBoolean(settings.get().get(Parameters.BALANCER_ENABLED.key()));
  }

  /** Does not wait for DataNodes. */
  void tick() {
    context.tasks().start("The balancer", this::step);
  }

  private Outcome step() throws StatusException, NotLeadingException, InterruptedException {
    ClusterImage now = context.image();
    Set<Integer> upNow = context.health().up(now.nodes().stayingDataNodes());
    ticksSinceNodes = upNow.equals(up) ? ticksSinceNodes + 1 : 0;
    ticksSinceRevision = now.revision() == revision ? ticksSinceRevision + 1 : 0;
    ticksSincePlan++;
    up = upNow;
    revision = now.revision();
    boolean requested = !now.balance().resizing().isEmpty() || !now.nodes().removing().isEmpty();
    boolean automatic = context.health().diskCount(up) > 1 && isEnabled(now);
    if (!requested && !automatic) {
      refusals = Map.of();
      outcome = Outcome.DONE;
    } else if (ticksSincePlan >= QUIET_TICKS
        || ticksSinceNodes == QUIET_TICKS
        || ((active || requested) && ticksSinceRevision < SETTLING_TICKS)) {
      ticksSincePlan = 0;
      // Nodes are often started one after the other, and evening out some of them would be wasted.
      Scope scope = ticksSinceNodes < QUIET_TICKS || yieldsToBackup(now) ? Scope.NEEDED : Scope.ALL;
      outcome = beginSteps(automatic ? scope : Scope.REQUESTED);
    }
    return outcome;
  }

  /** A backup needs a pause between two moves, but waiting for a stuck one would not bring that. */
  private boolean yieldsToBackup(ClusterImage image) {
    return backingUp.getAsBoolean()
        && image.databases().logs().stream().allMatch(log -> failure(image, log).isEmpty());
  }

  private Outcome beginSteps(Scope scope)
      throws StatusException, NotLeadingException, InterruptedException {
    context.decide(new BalanceCommand.EndResizing());
    LoadSurvey survey = LoadSurvey.take(context, executor);
    ClusterLoad load = survey.load(log -> failure(survey.image(), log));
    BalancePlan plan = BalancePlan.of(survey.image(), load, scope);
    active = !plan.planned().isEmpty() || !plan.underWay().isEmpty();
    Map<Integer, String> refused = new HashMap<>();
    for (BalanceStep step : plan.next()) {
      try {
        context.decide(step.command(survey.image(), load.known(), UUID::randomUUID));
        LOG.info("The balancer begins {}", step);
      } catch (StatusException e) {
        refused.put(step.logId(), e.getMessage());
      }
    }
    refusals = refused;
    splits.tick();
    return plan.blocked().map(Outcome::waiting).orElse(Outcome.DONE);
  }

  /** Returns why the latest attempt at the step of a log has failed. */
  private Optional<String> failure(ClusterImage image, Region log) {
    LogSplit split = image.balance().splits().get(log.id());
    RegionChange change = image.databases().changes().get(log.id());
    if (split != null) {
      return context.tasks().reason(LogSplits.task(split));
    } else if (change == null) {
      return Optional.ofNullable(refusals.get(log.id()));
    }
    // The call that adds a replica times out repeatedly during a long copy.
    Optional<String> copy =
        ReplicaSeen.at(context.health().replicas(log), change.to()).map(ReplicaSeen::message);
    return change.takesIn() && copy.isPresent()
        ? copy.filter(text -> !COPY_PROGRESS.matcher(text).lookingAt())
        : context.tasks().reason(RegionChanges.task(log.uuid()));
  }

  /** Makes a plan for SHOW BALANCER. Blocks. */
  public List<BalanceRow> report() {
    LoadSurvey survey = LoadSurvey.take(context, executor);
    ClusterImage image = survey.image();
    long limit =
        Long.parseLong(
            settings.get().getOrDefault(Parameters.MIGRATION_BYTES_PER_SECOND.key(), "0"));
    return new BalanceReport(survey, survey.load(log -> failure(image, log)), limit, clock.nowMs())
        .rows(isEnabled(image));
  }
}
