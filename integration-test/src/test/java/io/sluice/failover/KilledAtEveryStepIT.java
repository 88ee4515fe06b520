package io.sluice.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.confignode.core.statement.Milestone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Halts the leader of three ConfigNode processes at every step of every pipe statement. The next
 * leader must complete the statement, every DataNode must get the ConfigNodes' pipe table, and the
 * client's answer, if there was one, must be true.
 *
 * <p>The steps are recorded from the production state machine; a milestone without a step fails
 * {@link #everyMilestoneIsKilledAt()}.
 *
 * <p>Since all statements share their code, each build tests only a random selection for each
 * milestone; {@code mvn verify -Pkill} tests all.
 */
@Tag("pipes")
class KilledAtEveryStepIT {
  /** With two clusters, one can be tested while a process of the other restarts. */
  private static final int CLUSTERS = 2;

  /** How many of the five statements are tested for each milestone of each course. */
  private static final int STATEMENTS_PER_MILESTONE = Integer.getInteger("sluice.kill.each", 2);

  /** The commit, so that every run of it samples the same steps. */
  private static final String SEED = System.getProperty("sluice.kill.seed", "");

  /** How long a kill waits for a cluster to start. */
  private static final long CLUSTER_MINUTES_MAX = 3;

  @TempDir static Path folder;
  private static final BlockingQueue<KilledCluster> IDLE = new ArrayBlockingQueue<>(CLUSTERS);
  private static final List<KilledCluster> STARTED = new CopyOnWriteArrayList<>();
  private static final Map<Step, Future<?>> KILLS = new LinkedHashMap<>();
  private static ExecutorService killers;

  /** Starts all kills in the background; each test waits for its own. */
  @BeforeAll
  static void start() throws Exception {
    QuickStart quick = new QuickStart(folder.resolve("quick"));
    killers = Executors.newFixedThreadPool(CLUSTERS);
    List<Future<?>> starts = new ArrayList<>();
    for (int i = 0; i < CLUSTERS; i++) {
      Path own = folder.resolve("cluster" + i);
      KilledCluster cluster = new KilledCluster();
      STARTED.add(cluster);
      starts.add(killers.submit(() -> IDLE.add(cluster.start(quick, own))));
    }
    for (Future<?> start : starts) {
      start.get();
    }
    for (Step step : steps()) {
      KILLS.put(step, killers.submit(() -> kill(step)));
    }
  }

  private static Void kill(Step step) throws Exception {
    KilledCluster cluster = IDLE.poll(CLUSTER_MINUTES_MAX, TimeUnit.MINUTES);
    assertThat(cluster).as("a cluster that runs").isNotNull();
    try {
      new Kill(cluster, step).run();
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(step + " timed out: " + cluster.describe(), e);
    } finally {
      IDLE.add(cluster);
    }
    return null;
  }

  /** Kills are still in progress if only some of the tests were run. */
  @AfterAll
  static void stop() throws InterruptedException {
    killers.shutdownNow();
    killers.awaitTermination(CLUSTER_MINUTES_MAX, TimeUnit.MINUTES);
    STARTED.forEach(KilledCluster::close);
    STARTED.clear();
    IDLE.clear();
    KILLS.clear();
  }

  static Set<Step> steps() {
    return Steps.sample(STATEMENTS_PER_MILESTONE, SEED.hashCode());
  }

  @Test
  void everyMilestoneIsKilledAt() {
    Set<Milestone> milestones = new TreeSet<>();
    steps().forEach(step -> milestones.add(step.milestone()));
    assertThat(milestones).containsExactly(Milestone.values());
  }

  @ParameterizedTest
  @MethodSource("steps")
  void theNextLeaderEndsIt(Step step) throws Throwable {
    try {
      KILLS.get(step).get();
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }
}
