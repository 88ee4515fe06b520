package io.sluice.confignode.controller;

import io.sluice.common.rpc.BalanceRow;
import io.sluice.confignode.core.balance.BalancePlan;
import io.sluice.confignode.core.balance.BalanceStep;
import io.sluice.confignode.core.balance.BalanceSummary;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The rows of SHOW BALANCER: a summary, the steps under way, the planned steps, and the pinned
 * logs.
 *
 * @param bytesPerSecondMax the rate limit of copies; 0 for none
 */
record BalanceReport(LoadSurvey survey, ClusterLoad load, long bytesPerSecondMax, long nowMs) {
  /** Assumed for a copy without a limit, until one has made progress. */
  private static final long USUAL_BYTES_PER_SECOND = 100_000_000;

  private static final long STEP_SECONDS = 3;

  List<BalanceRow> rows(boolean enabled) {
    ClusterImage image = survey.image();
    BalancePlan plan =
        BalancePlan.of(image, load, enabled ? BalancePlan.Scope.ALL : BalancePlan.Scope.REQUESTED);
    List<BalanceRow> rows = new ArrayList<>();
    plan.underWay().forEach(step -> rows.add(running(step)));
    plan.planned().forEach(step -> rows.add(row(step, "Planned", 0, rate())));
    rows.add(0, summary(rows, BalanceSummary.of(image, load, plan, enabled)));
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
    ClusterImage image = survey.image();
    Region log = image.databases().regions().get(step.logId());
    RegionChange change = image.databases().changes().get(log.id());
    Optional<String> waiting = load.waiting(image, log.id());
    boolean copying = change != null && change.takesIn();
    long copied =
        copying ? Math.min(step.copiedBytes(), survey.bytesOf(log, step.to())) : step.copiedBytes();
    long observed = copying ? 1_000 * copied / Math.max(1, nowMs - change.startedAtMs()) : 0;
    return row(
            step,
            waiting.isPresent() ? "Waiting" : "Running",
            copied,
            observed > 0 ? Math.min(observed, rate()) : rate())
        .setMessage(waiting.orElse(null));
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

  private static BalanceRow summary(List<BalanceRow> steps, BalanceSummary summary) {
    String name = summary.status().name();
    String status = name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
    return new BalanceRow("TOTAL", status, List.of())
        .setBytes(steps.stream().mapToLong(BalanceRow::getBytes).sum())
        .setCopiedBytes(steps.stream().mapToLong(BalanceRow::getCopiedBytes).sum())
        .setSecondsLeft(steps.stream().mapToLong(BalanceRow::getSecondsLeft).sum())
        .setMessage(summary.message().isEmpty() ? null : summary.message());
  }
}
