package io.sluice.confignode.controller;

import io.sluice.common.feature.Feature;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.problem.Survey;
import io.sluice.confignode.problems.ProblemMonitor;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.senders.SenderMonitor;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Surveys the cluster and its senders regularly during one term, for the {@link ProblemMonitor}.
 * Thread-safe.
 */
public final class ProblemWatch implements AutoCloseable {
  private static final long INTERVAL_MS = 2_000;

  /** A check of the moves waits for DataNodes, and must not delay the surveys. */
  private final Lane lane = Lane.of("problems", 2, 0);

  private final MetadataGroup group;
  private final NodeHealth health;
  private final Balancer balancer;
  private final SenderMonitor senders;
  private final ProblemMonitor monitor;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final StuckMoves moves;
  private final ClusterSurvey cluster;

  ProblemWatch(
      MetadataGroup group,
      int self,
      NodeHealth health,
      Balancer balancer,
      Supplier<Stream<Finding>> duties,
      SenderMonitor senders,
      ProblemMonitor monitor,
      MonotonicClock clock,
      WallClock wallClock) {
    this.group = group;
    this.health = health;
    this.balancer = balancer;
    this.senders = senders;
    this.monitor = monitor;
    this.clock = clock;
    this.wallClock = wallClock;
    ProblemMemo stored =
        group
            .image()
            .problems()
            .memos()
            .get(Problem.key(Subject.cluster(group.image()), ProblemCode.MOVE_STUCK));
    this.moves =
        new StuckMoves(
            stored instanceof Problem stuck ? Optional.of(stuck.finding()) : Optional.empty());
    this.cluster = new ClusterSurvey(group, self, health, moves, duties);
  }

  void start() {
    lane.repeat(INTERVAL_MS, INTERVAL_MS, this::survey);
    lane.repeat(
        StuckMoves.CHECK_MS,
        StuckMoves.CHECK_MS,
        () ->
            moves.check(
                StuckMoves.isMoving(group.image()) ? balancer.report() : List.of(), clock.nowMs()));
  }

  /** Brings the monitor up to date. */
  public synchronized void survey() {
    var survey =
        new Survey(
            wallClock.nowMs(), group.image().featureLevel() >= Feature.WATCHED_DEVICES.level());
    cluster.run(survey);
    List<ProblemMemo> flows = senders.survey(survey);
    boolean serving = !health.up(group.image().nodes().dataNodes().keySet()).isEmpty();
    monitor.update(survey, flows, serving, health.awaitsFirstAnswer());
  }

  public ProblemMonitor monitor() {
    return monitor;
  }

  List<Finding> forReceivers() {
    return cluster.forReceivers();
  }

  @Override
  public void close() {
    lane.shutdownNow();
    monitor.close();
  }
}
