package io.sluice.confignode.controller;

import io.sluice.common.config.Parameters;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.BalanceRow;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.balance.BalancePlan;
import io.sluice.confignode.core.balance.BalanceStep;
import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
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

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Decisions decisions;
  private final RegionChanges changes;
  private final LogSplits splits;
  private final Executor executor;
  private final WallClock clock;
  private final Supplier<Map<String, String>> settings;
  private final AtomicBoolean working = new AtomicBoolean();
  private final Map<Integer, String> refusals = new ConcurrentHashMap<>();
  private volatile boolean active;

  // Used by the thread that ticks.
  private Set<Integer> up = Set.of();
  private int ticksSinceNodes;
  private int ticksSincePlan;
  private long plannedVersion;

  Balancer(
      Supplier<ClusterImage> image,
      DataNodeCalls calls,
      NodeHealth health,
      Decisions decisions,
      RegionChanges changes,
      Executor executor,
      WallClock clock,
      Supplier<Map<String, String>> settings) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.decisions = decisions;
    this.changes = changes;
    this.splits = new LogSplits(image, calls, health, decisions, executor, clock);
    this.executor = executor;
    this.clock = clock;
    this.settings = settings;
  }

  private boolean isEnabled() {
    return Boolean.parseBoolean(settings.get().get(Parameters.BALANCER_ENABLED.key()));
  }

  /** Does not wait for DataNodes. */
  void tick() {
    splits.tick();
    ClusterImage now = image.get();
    Set<Integer> upNow = health.up(now.nodes().stayingDataNodes());
    ticksSinceNodes = upNow.equals(up) ? Math.min(ticksSinceNodes + 1, QUIET_TICKS) : 0;
    up = upNow;
    ticksSincePlan = Math.min(ticksSincePlan + 1, QUIET_TICKS);
    boolean resizing = !now.balance().resizing().isEmpty();
    boolean due =
        ticksSincePlan == QUIET_TICKS || ((active || resizing) && now.revision() != plannedVersion);
    if (!due || now.featureLevel() < Feature.BALANCING.level()) {
      return;
    }
    // Nodes are often started one after the other, and a plan for some of them would be wasted.
    boolean evenOut = ticksSinceNodes == QUIET_TICKS && health.diskCount(upNow) > 1 && isEnabled();
    if ((evenOut || resizing) && working.compareAndSet(false, true)) {
      ticksSincePlan = 0;
      plannedVersion = now.revision();
      executor.execute(() -> run(evenOut));
    }
  }

  private void run(boolean evenOut) {
    try {
      LoadSurvey survey = LoadSurvey.take(image.get(), health, calls, executor);
      ClusterImage now = image.get();
      if (!new BalanceCommand.EndResizing().decide(now, 0).isEmpty()) {
        decisions.decide(new BalanceCommand.EndResizing());
      }
      BalancePlan plan = BalancePlan.of(now, survey.load(), evenOut);
      active = !plan.planned().isEmpty();
      refusals.clear();
      if (survey.silent().isEmpty()) {
        for (BalanceStep step : plan.next(now)) {
          begin(now, step);
        }
      }
      splits.tick();
    } catch (NotLeadingException | StatusException e) {
      LOG.debug("The balancer continues later", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      working.set(false);
    }
  }

  private void begin(ClusterImage now, BalanceStep step)
      throws NotLeadingException, InterruptedException {
    Region log = now.databases().regions().get(step.logId());
    List<ReplicaSeen> seen = health.replicas(log);
    Optional<Integer> unfit =
        log.replicas().stream()
            .filter(node -> step.action() != BalanceStep.Action.REMOVE || node != step.from())
            .filter(
                node ->
                    ReplicaSeen.at(seen, node)
                        .filter(replica -> replica.running() && !replica.catchingUp())
                        .isEmpty())
            .findFirst();
    if (unfit.isPresent()) {
      refusals.put(log.id(), "The replica on DataNode " + unfit.get() + " is not running yet.");
      return;
    }
    try {
      decisions.decide(step.command(changes.known(), UUID::randomUUID));
      LOG.info("The balancer begins {}", step);
    } catch (StatusException e) {
      refusals.put(log.id(), e.getMessage());
    }
  }

  /** Makes a plan for SHOW BALANCER. Blocks. */
  public List<BalanceRow> report() {
    LoadSurvey survey = LoadSurvey.take(image.get(), health, calls, executor);
    ClusterImage now = image.get();
    long limit =
        Long.parseLong(
            settings.get().getOrDefault(Parameters.MIGRATION_BYTES_PER_SECOND.key(), "0"));
    return new BalanceReport(now, survey, health, limit, clock.nowMs(), this::trouble)
        .rows(isEnabled());
  }

  private Optional<String> trouble(int log) {
    return splits
        .trouble(log)
        .or(() -> changes.trouble(log))
        .or(() -> Optional.ofNullable(refusals.get(log)));
  }
}
