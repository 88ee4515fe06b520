package io.sluice.confignode.controller;

import io.sluice.common.config.Parameters;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.BalanceRow;
import io.sluice.confignode.core.balance.BalancePlan;
import io.sluice.confignode.core.balance.BalanceStep;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rows of SHOW BALANCER: a summary, the steps under way, the planned steps, and the pinned
 * logs.
 *
 * @param bytesPerSecondMax the rate limit of copies; 0 for none
 * @param troubles why the step of a log waits
 */
record BalanceReport(
    ClusterImage image,
    LoadSurvey survey,
    NodeHealth health,
    long bytesPerSecondMax,
    long nowMs,
    IntFunction<Optional<String>> troubles) {
  /** Assumed for a copy without a limit, until one has made progress. */
  private static final long USUAL_BYTES_PER_SECOND = 100_000_000;

  private static final long STEP_SECONDS = 3;

  /** What a replica reports while its copy proceeds. */
  private static final Pattern COPY_PROGRESS = Pattern.compile("copying|it is installing a copy");

  List<BalanceRow> rows(boolean enabled) {
    BalancePlan plan = BalancePlan.of(image, survey.load(), enabled);
    List<BalanceRow> rows = new ArrayList<>();
    plan.underWay().forEach(step -> rows.add(running(step)));
    plan.planned()
        .forEach(
            step ->
                rows.add(
                    row(step, "Planned", 0, rate())
                        .setMessage(
                            rows.isEmpty() ? troubles.apply(step.logId()).orElse(null) : null)));
    rows.add(0, summary(rows, plan, enabled));
    image.databases().liveRegions().stream()
        .filter(region -> image.balance().pinned().containsKey(region.logId()))
        .collect(
            Collectors.groupingBy(
                Region::logId, TreeMap::new, Collectors.mapping(Region::id, Collectors.toList())))
        .values()
        .forEach(regions -> rows.add(new BalanceRow("KEEP", "Pinned", regions)));
    return rows;
  }

  /** Returns whether a row other than the summary describes a step that has begun. */
  static boolean isUnderWay(BalanceRow step) {
    return step.getStatus().equals("Running") || step.getStatus().equals("Waiting");
  }

  private long rate() {
    return bytesPerSecondMax > 0 ? bytesPerSecondMax : USUAL_BYTES_PER_SECOND;
  }

  private BalanceRow running(BalanceStep step) {
    Region log = image.databases().regions().get(step.logId());
    RegionChange change = image.databases().changes().get(log.id());
    Optional<String> trouble = troubles.apply(log.id());
    if (change == null || !change.takesIn()) {
      return row(step, trouble.isPresent() ? "Waiting" : "Running", step.copiedBytes(), rate())
          .setMessage(trouble.orElse(null));
    }
    long copied = Math.min(step.copiedBytes(), survey.bytesOf(log, step.to()));
    long observed = 1_000 * copied / Math.max(1, nowMs - change.startedAtMs());
    Optional<String> obstacle = obstacleOfCopy(log, step.to(), trouble);
    return row(
            step,
            obstacle.isPresent() ? "Waiting" : "Running",
            copied,
            observed > 0 ? Math.min(observed, rate()) : rate())
        .setMessage(obstacle.orElse(null));
  }

  private Optional<String> obstacleOfCopy(Region log, int node, Optional<String> trouble) {
    if (!survey.load().nodes().containsKey(node)) {
      return Optional.of(
          "DataNode " + node + " does not answer. Start it, or run CANCEL ALL MIGRATIONS.");
    }
    Optional<String> copy = ReplicaSeen.at(health.replicas(log), node).map(ReplicaSeen::message);
    // The call that adds a replica times out repeatedly during a long copy.
    return copy.isPresent()
        ? copy.filter(text -> !COPY_PROGRESS.matcher(text).lookingAt())
        : trouble;
  }

  private static BalanceRow row(
      BalanceStep step, String status, long copiedBytes, long bytesPerSecond) {
    BalanceRow row =
        new BalanceRow(step.action().name(), status, step.regionIds())
            .setBytes(step.copiedBytes())
            .setCopiedBytes(copiedBytes)
            .setSecondsLeft(STEP_SECONDS + (step.copiedBytes() - copiedBytes) / bytesPerSecond);
    if (step.from() != RegionChange.NOBODY) {
      row.setFromNode(step.from());
    }
    return step.to() == RegionChange.NOBODY ? row : row.setToNode(step.to());
  }

  private BalanceRow summary(List<BalanceRow> steps, BalancePlan plan, boolean enabled) {
    String status = "Even";
    String message = plan.obstacle();
    Optional<String> shortage = BalancePlan.shortage(image, this::serving);
    if (image.featureLevel() < Feature.BALANCING.level()) {
      status = "Off";
      message = "The balancer starts when all nodes have been upgraded.";
    } else if (!survey.silent().isEmpty()) {
      status = "Waiting";
      message = "DataNodes " + survey.silent() + " do not answer.";
    } else if (!steps.isEmpty()) {
      status =
          steps.stream().anyMatch(step -> step.getStatus().equals("Waiting"))
              ? "Waiting"
              : "Balancing";
    } else if (shortage.isPresent()) {
      status = "Degraded";
      message =
          message.isEmpty() || image.balance().resizing().isEmpty() ? shortage.get() : message;
    } else if (!enabled) {
      status = "Off";
      message = Parameters.BALANCER_ENABLED.key() + " is false.";
    } else if (!message.isEmpty()) {
      status = "Uneven";
    }
    return new BalanceRow("TOTAL", status, List.of())
        .setBytes(steps.stream().mapToLong(BalanceRow::getBytes).sum())
        .setCopiedBytes(steps.stream().mapToLong(BalanceRow::getCopiedBytes).sum())
        .setSecondsLeft(steps.stream().mapToLong(BalanceRow::getSecondsLeft).sum())
        .setMessage(message.isEmpty() ? null : message);
  }

  private Set<Integer> serving(Region log) {
    return health.replicas(log).stream()
        .filter(replica -> replica.running() && replica.message() == null)
        .map(ReplicaSeen::dataNode)
        .collect(Collectors.toSet());
  }
}
