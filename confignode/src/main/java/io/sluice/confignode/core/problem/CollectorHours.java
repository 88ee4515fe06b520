package io.sluice.confignode.core.problem;

import io.sluice.common.device.DeviceEntry;
import io.sluice.common.problem.ProblemCode;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.WorkingHours;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells whether the OPC UA servers of a sender may be switched off. Not thread-safe. */
public final class CollectorHours {
  private final DeviceRoster roster;

  /** The rules of the collected devices. */
  private Set<Optional<WorkingHours>> rules = Set.of();

  // The inputs of that set. Null before the first call.
  private ProblemMemo.Devices listed;
  private Expectations expected;

  public CollectorHours(DeviceRoster roster) {
    this.roster = roster;
  }

  /** Returns whether a problem is normal, because all collected devices may rest at this time. */
  public boolean excuse(ProblemCode code, Expectations latest, long epochMs) {
    if (latest.rules().isEmpty()
        || (code != ProblemCode.COLLECTOR_DOWN && code != ProblemCode.COLLECTOR_GAP)) {
      return false;
    }
    if (!roster.memo().equals(listed) || !latest.equals(expected)) {
      listed = roster.memo();
      expected = latest;
      rules =
          roster.load().values().stream()
              .filter(
                  one ->
                      one.isWatchedDevice() && one.entry().source() == DeviceEntry.Source.COLLECTED)
              .map(one -> latest.ruleFor(one.entry().path()))
              .collect(Collectors.toSet());
    }
    // Like its devices, a server gets a moment at the start of the working hours.
    Predicate<WorkingHours> rests =
        rule ->
            !rule.hours().includes(epochMs)
                || !rule.hours().includes(epochMs - latest.limitMsMin());
    return !rules.isEmpty() && rules.stream().allMatch(rule -> rule.filter(rests).isPresent());
  }
}
