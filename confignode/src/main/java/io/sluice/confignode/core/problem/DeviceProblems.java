package io.sluice.confignode.core.problem;

import io.sluice.common.device.Cadence;
import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.device.ListedDevice;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.Names;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.metadata.WorkingHours;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Derives the problems of one sender from its {@link DeviceRoster}. It reads the list only when the
 * result can have changed. Not thread-safe.
 */
public final class DeviceProblems {
  /** The state of a row that is a problem. */
  public static final String STOPPED = "STOPPED";

  /** Leaves room for the rest of a text. */
  private static final int NAMES_CHARS_MAX = 330;

  private final DeviceRoster roster;

  /** With the usual pause of the most frequent device of each. */
  private Map<Problem, Long> found = Map.of();

  private long nextDueMs;

  // The inputs of the latest result. Null before the first one.
  private ProblemMemo.Devices judged;
  private Expectations expected;
  private Subject edge;

  /**
   * A row of SHOW SENDER DEVICES.
   *
   * @param cause null unless it is quiet
   */
  public record Row(
      String path,
      String state,
      long sinceMs,
      String cause,
      long limitMs,
      Optional<WorkingHours> rule) {}

  public DeviceProblems(DeviceRoster roster) {
    this.roster = roster;
  }

  /**
   * Adds the problems.
   *
   * @param databaseOf returns the database that has a path of this cluster
   */
  public void survey(
      Survey survey,
      Subject sender,
      Expectations latest,
      Function<String, Optional<String>> databaseOf) {
    ProblemMemo.Devices memo = roster.memo();
    if (memo.quiet() == 0) {
      found = Map.of();
      judged = null;
      return;
    }
    boolean outdated =
        !memo.equals(judged)
            || !latest.equals(expected)
            || !sender.equals(edge)
            || roster.confirmedMs() >= nextDueMs;
    if (outdated && survey.affords(roster.size())) {
      boolean rulesChanged = judged != null && !latest.equals(expected);
      expected = latest;
      edge = sender;
      judge(survey.epochMs(), rulesChanged, databaseOf);
    } else if (judged == null) {
      survey.unknown(sender, ProblemCode.Origin.OBSERVER);
    }
    // The devices of a new edge need a moment to connect.
    long notBeforeMs = memo.replacedMs() + latest.limitMsMin() / 2;
    found.forEach(
        (problem, pauseMs) -> survey.add(problem, new Survey.Timing(notBeforeMs, pauseMs, true)));
  }

  private void judge(
      long nowMs, boolean rulesChanged, Function<String, Optional<String>> databaseOf) {
    NavigableMap<String, ListedDevice> all = roster.load();
    var incidents =
        new Incidents(
            all,
            expected,
            rulesChanged,
            roster.memo().listeningSinceMs(),
            roster.confirmedMs(),
            nowMs);
    if (incidents.haveChanged()) {
      roster.store(all);
    }
    judged = roster.memo();
    nextDueMs = incidents.nextDueMs();
    List<ListedDevice> devices =
        all.values().stream().filter(ListedDevice::isWatchedDevice).toList();
    found = new HashMap<>();
    all.values().stream()
        .filter(ListedDevice::isStopped)
        .collect(Collectors.groupingBy(one -> List.of(one.incident(), one.entry().isDevice())))
        .values()
        .forEach(this::addIncident);
    if (!devices.isEmpty() && devices.stream().allMatch(ListedDevice::isStopped)) {
      add(
          ProblemCode.DATA_STOPPED,
          "all devices have stopped: " + describe(devices),
          newestMs(devices),
          "",
          devices);
    } else if (judged.replacedMs() != 0
        && devices.stream().anyMatch(one -> isAwaited(one, nowMs))) {
      add(
          ProblemCode.DATA_STOPPED,
          "the edge has been replaced, and none of its devices has delivered since",
          judged.replacedMs(),
          "",
          devices);
    } else if (devices.stream().anyMatch(ListedDevice::isStopped)) {
      addDatabases(devices, databaseOf);
    }
  }

  private void addIncident(List<ListedDevice> members) {
    ListedDevice first = members.get(0);
    add(
        first.entry().isDevice() ? ProblemCode.DEVICE_STOPPED : ProblemCode.SERIES_STOPPED,
        describe(members)
            + (first.entry().isDevice() ? "" : ", while other series of the device continue"),
        first.stoppedMs(),
        Integer.toHexString(first.incident()),
        members);
  }

  /** Returns whether a device should deliver as soon as it can. */
  private boolean isAwaited(ListedDevice device, long nowMs) {
    TimeRange allowance =
        expected.allowance(device.entry().path(), nowMs, device.entry().limitMs());
    return device.isStopped() || allowance.last() <= nowMs + expected.limitMsMin();
  }

  private void addDatabases(
      List<ListedDevice> devices, Function<String, Optional<String>> databaseOf) {
    Map<String, List<ListedDevice>> byDatabase = new TreeMap<>();
    for (ListedDevice device : devices) {
      databaseOf
          .apply(expected.prefix().map(device.entry().device()))
          .ifPresent(
              name -> byDatabase.computeIfAbsent(name, absent -> new ArrayList<>()).add(device));
    }
    byDatabase.values().removeIf(members -> !members.stream().allMatch(ListedDevice::isStopped));
    if (!byDatabase.isEmpty()) {
      List<ListedDevice> members = byDatabase.values().stream().flatMap(List::stream).toList();
      Finding finding = Arrivals.databasesStopped(byDatabase.keySet());
      add(finding.code(), finding.text(), newestMs(members), "", members);
    }
  }

  private void add(
      ProblemCode code, String text, long sinceMs, String part, List<ListedDevice> members) {
    long limitMs = members.stream().mapToLong(one -> one.entry().limitMs()).min().orElse(0);
    found.put(
        new Problem(edge, new Finding(code, text), sinceMs, part), limitMs / Cadence.STEADY_FACTOR);
  }

  private static long newestMs(List<ListedDevice> stopped) {
    return stopped.stream().mapToLong(ListedDevice::stoppedMs).max().orElse(0);
  }

  private String describe(List<ListedDevice> quiet) {
    Map<State, List<String>> byState = new EnumMap<>(State.class);
    for (ListedDevice one : quiet) {
      byState
          .computeIfAbsent(one.entry().state(), absent -> new ArrayList<>())
          .add(expected.prefix().map(one.entry().path()));
    }
    var text = new StringJoiner("; ");
    byState.forEach(
        (state, paths) ->
            text.add(
                causeOf(state) + " from " + Names.list(paths, NAMES_CHARS_MAX / byState.size())));
    return text.toString();
  }

  private static String causeOf(State state) {
    return switch (state) {
      case OLD_TIMES -> "only old timestamps";
      case BAD_QUALITY -> "only bad quality";
      case OFFLINE -> "no connection";
      default -> "no readings";
    };
  }

  /**
   * Lists the devices, and the series that are quiet.
   *
   * @param heard whether the sender is in contact
   */
  public List<Row> rows(Expectations latest, boolean heard, long nowMs) {
    List<Row> rows = new ArrayList<>();
    for (ListedDevice one : roster.load().values()) {
      if (one.isQuiet() || (one.entry().isDevice() && !one.isRetired())) {
        Optional<WorkingHours> rule = latest.ruleFor(one.entry().path());
        boolean working = rule.map(hours -> hours.hours().includes(nowMs)).orElse(true);
        rows.add(
            new Row(
                latest.prefix().map(one.entry().path()),
                stateOf(one, heard, working),
                one.sinceMs(),
                one.isQuiet() ? causeOf(one.entry().state()) : null,
                latest.allowedMs(rule, one.entry().limitMs()),
                rule));
      }
    }
    return rows;
  }

  private static String stateOf(ListedDevice one, boolean heard, boolean working) {
    if (one.isStopped()) {
      return STOPPED;
    } else if (!heard) {
      return "UNKNOWN";
    } else if (!one.isQuiet()) {
      return one.entry().state().name();
    }
    return working ? "WAITING" : "RESTING";
  }
}
