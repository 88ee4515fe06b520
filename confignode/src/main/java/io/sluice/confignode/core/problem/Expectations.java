package io.sluice.confignode.core.problem;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WeeklyHours;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.WorkingHours;
import java.util.List;
import java.util.Optional;

/**
 * What the operator expects of the devices of one sender.
 *
 * @param rules those that cover the sender, in their order of precedence
 * @param limitMsMin the pause that every device may make
 */
public record Expectations(PathPrefix prefix, List<WorkingHours> rules, long limitMsMin) {
  /** Selects the rules of a sender from all, which are in their order of precedence. */
  public static Expectations of(Sender.Profile sender, List<WorkingHours> all, long limitMsMin) {
    return new Expectations(
        prefixOf(sender), all.stream().filter(rule -> rule.covers(sender)).toList(), limitMsMin);
  }

  private static PathPrefix prefixOf(Sender.Profile sender) {
    try {
      return sender.prefix().isEmpty() ? PathPrefix.NONE : PathPrefix.parse(sender.prefix());
    } catch (IllegalArgumentException e) {
      return PathPrefix.NONE;
    }
  }

  /**
   * Returns the rule for a path of the sender. A pattern can also name it without the prefix,
   * unless its first node below {@code root} could stand for the prefix.
   */
  Optional<WorkingHours> ruleFor(String path) {
    if (rules.isEmpty()) {
      return Optional.empty();
    }
    List<String> atSender = PathPattern.split(path);
    List<String> here = PathPattern.split(prefix.map(path));
    return rules.stream()
        .filter(
            rule ->
                rule.devices().isEmpty()
                    || rule.devices().stream()
                        .anyMatch(
                            pattern ->
                                covers(pattern, here)
                                    || (!pattern.isWildcard(1) && covers(pattern, atSender))))
        .findFirst();
  }

  /**
   * Returns whether a pattern matches a path, a path above it, or all that is directly below it.
   */
  static boolean covers(PathPattern pattern, List<String> path) {
    for (int size = 2; size <= path.size(); size++) {
      if (pattern.matches(path.subList(0, size))) {
        return true;
      }
    }
    return pattern.lastNode().startsWith("*") && pattern.includes(PathPattern.of(path).child("*"));
  }

  /** Returns the pause that a path may make if it has learned a limit. */
  long allowedMs(Optional<WorkingHours> rule, long limitMs) {
    return Math.max(Math.max(limitMs, limitMsMin), rule.map(WorkingHours::pauseMs).orElse(0L));
  }

  /**
   * Returns the time for which a path may be without readings. It begins at {@code fromMs} or with
   * the next working hours. All times are in epoch milliseconds.
   */
  TimeRange allowance(String path, long fromMs, long limitMs) {
    Optional<WorkingHours> rule = ruleFor(path);
    long allowedMs = allowedMs(rule, limitMs);
    var byClock = new TimeRange(fromMs, fromMs + allowedMs);
    if (rule.isEmpty()) {
      return byClock;
    }
    // A limit of days was learned with its nights, so it does not stand for that much working time.
    WeeklyHours hours = rule.get().hours();
    TimeRange working = hours.earliest(fromMs, Math.min(allowedMs, hours.weeklyMs()));
    return new TimeRange(working.first(), Math.max(working.last(), byClock.last()));
  }
}
