package io.sluice.datanode.collector;

import io.sluice.common.net.LogText;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.problem.Durations;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.EdgeClock;
import io.sluice.datanode.collector.core.Gaps;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Recorder;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an operator sees of one collector. The texts of problems name no variable, because they
 * reach receivers and users that may not read it. Thread-safe.
 */
final class CollectorStatus implements Recorder.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(CollectorStatus.class);

  /** For how long an event is reported. */
  private static final long STANDS_MS = 120_000;

  private static final String NOT_RUNNING = "the collector was not running";
  private static final int VARIABLES_SHOWN = 20;
  private static final int VARIABLES_LOGGED = 1_000;
  private static final int TEXT_CHARS_MAX = 700;

  private final MonotonicClock clock;
  private final Map<Event, Occurrence> events = new EnumMap<>(Event.class);

  /** By browse path. An entry stays until a value of the variable is stored. */
  private final Map<String, String> rejectedValues = new HashMap<>();

  /** The browse paths of the variables whose latest quality is bad. */
  private final Set<String> bad = new HashSet<>();

  private final RefusalLog logged;
  private SortedMap<String, String> rejectedVariables = new TreeMap<>();
  private CollectorSettings settings;
  private Progress progress = Progress.NONE;
  private boolean connected;
  private Optional<String> failure = Optional.empty();
  private Optional<String> stall = Optional.empty();

  /** Why the open gap has begun; empty for the first one, in which nothing is lost. */
  private Optional<String> interruption = Optional.empty();

  /** Empty before the first search. */
  private Optional<GrantedTerms> grants = Optional.empty();

  private OptionalLong clockOffset = OptionalLong.empty();
  private long measuredAt = Ticks.NONE;
  private int variables;
  private long storedValues;
  private long retimedValues;

  private enum Event {
    GAP(ProblemCode.COLLECTOR_GAP, "values may be missing, and a gap is recorded"),
    OVERFLOW(ProblemCode.COLLECTOR_GAP, "a queue of the server has overflowed"),
    RETIMED(
        ProblemCode.COLLECTOR_CLOCK,
        "source timestamps do not advance or are wrong, so those of the server are used. To accept that, set time = server"),
    LATE(
        ProblemCode.COLLECTOR_LAG,
        "source timestamps are over a minute old. For a wrong clock, set time = server. For a slow gateway, set clock = server"),
    REASSIGNED(
        ProblemCode.COLLECTOR_VARIABLES,
        "the server has given node IDs to other variables, so the values since the previous search are marked as stale"),
    SEARCH(ProblemCode.COLLECTOR_VARIABLES, "the search for variables has failed");

    final ProblemCode code;
    final String text;

    Event(ProblemCode code, String text) {
      this.code = code;
      this.text = text;
    }
  }

  private record Occurrence(String detail, long atMs) {}

  CollectorStatus(CollectorSettings settings, MonotonicClock clock) {
    this.settings = settings;
    this.clock = clock;
    this.logged = new RefusalLog(clock);
  }

  synchronized void configured(CollectorSettings fresh) {
    settings = fresh;
  }

  synchronized void connected() {
    if (!connected) {
      LOG.info("Collector {} receives from {}", settings.name(), settings.server().url());
    }
    connected = true;
    failure = Optional.empty();
  }

  synchronized void disconnected(String cause) {
    if (!failure.equals(Optional.of(cause)) && logged.isNews(cause)) {
      warn(cause);
    }
    if (connected || (interruption.isPresent() && progress.phase() != Progress.Phase.ENDED)) {
      interruption = Optional.of(cause);
    }
    connected = false;
    failure = Optional.of(cause);
  }

  /** Reports why a write is being retried, or that it has ended. */
  synchronized void stalled(Optional<String> cause) {
    stall = cause;
  }

  synchronized void measured(EdgeClock.Comparison clocks, long now) {
    clockOffset =
        clocks.wallIsSet()
            ? OptionalLong.of(clocks.server() - clocks.wall())
            : OptionalLong.empty();
    measuredAt = now;
  }

  synchronized void progressed(Progress latest) {
    if (progress.equals(Progress.NONE)) {
      interruption = latest.generation() == 0 ? Optional.empty() : Optional.of(NOT_RUNNING);
    } else if (!latest.gaps().last().equals(progress.gaps().last())) {
      interruption.ifPresent(cause -> note(Event.GAP, cause));
    }
    if (!latest.gaps().isOpen() && latest.generation() > 0) {
      interruption =
          Optional.of("a pause was longer than the queues of the server, or the clock has jumped");
    }
    progress = latest;
  }

  synchronized void subscribed(
      GrantedTerms granted, SortedMap<String, String> rejected, Set<String> paths) {
    rejected.entrySet().stream()
        .filter(one -> !rejectedVariables.containsKey(one.getKey()))
        .limit(VARIABLES_LOGGED)
        .forEach(one -> warn(describe(one)));
    rejectedVariables = rejected;
    events.remove(Event.SEARCH);
    rejectedValues.keySet().retainAll(paths);
    bad.retainAll(paths);
    variables = paths.size();
    grants = Optional.of(granted);
  }

  @Override
  public synchronized void rejectedValue(Variable variable, String cause) {
    if (rejectedValues.put(variable.path(), cause) == null && logged.isNews(variable.path())) {
      warn(variable.path() + ": " + cause);
    }
  }

  synchronized void stored(Batch batch, Map<Variable, String> rejected) {
    for (Batch.Sample sample : batch.samples()) {
      if (sample.type() != null
          && (rejected.isEmpty() || !rejected.containsKey(sample.variable()))) {
        storedValues++;
        rejectedValues.remove(sample.variable().path());
        bad.remove(sample.variable().path());
      } else if (sample.quality() == Quality.BAD) {
        bad.add(sample.variable().path());
      }
    }
    rejected.forEach(this::rejectedValue);
  }

  @Override
  public synchronized void overflowed(Variable variable) {
    note(Event.OVERFLOW, variable.path());
  }

  @Override
  public synchronized void retimed(Variable variable) {
    retimedValues++;
    note(Event.RETIMED, variable.path());
  }

  @Override
  public synchronized void late(Variable variable) {
    note(Event.LATE, variable.path());
  }

  synchronized void reassigned(Variable variable) {
    note(Event.REASSIGNED, variable.path());
  }

  synchronized void searchFailed(String cause) {
    note(Event.SEARCH, cause);
  }

  synchronized void removed() {
    interrupted(NOT_RUNNING);
  }

  synchronized void interrupted(String cause) {
    connected = false;
    interruption = Optional.of(cause);
    events.keySet().removeAll(Set.of(Event.LATE, Event.RETIMED));
  }

  private void note(Event event, String detail) {
    if (events.put(event, new Occurrence(detail, clock.nowMs())) == null) {
      warn(event.text + " (" + detail + ")");
    }
  }

  private void warn(String text) {
    LOG.warn("Collector {}: {}", settings.name(), LogText.sanitize(text, TEXT_CHARS_MAX));
  }

  /** Returns the standing problems. */
  synchronized List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(conditions());
    standingEvents().keySet().forEach(event -> findings.add(new Finding(event.code, event.text)));
    int rejected = rejectedVariables.size() + rejectedValues.size();
    if (rejected > 0) {
      findings.add(new Finding(ProblemCode.COLLECTOR_VARIABLES, "some variables are not stored"));
    }
    return findings.stream()
        .map(one -> new Finding(one.code(), "collector " + settings.name() + ": " + one.text()))
        .toList();
  }

  private List<Finding> conditions() {
    List<Finding> findings = new ArrayList<>();
    stall
        .map(cause -> "the node cannot store the values")
        .or(() -> failure)
        .or(
            () ->
                Optional.of("it has no variables")
                    .filter(text -> grants.isPresent() && variables == 0))
        .or(
            () ->
                Optional.of("all its variables have bad quality")
                    .filter(text -> variables > 0 && bad.size() >= variables))
        .ifPresent(cause -> findings.add(new Finding(ProblemCode.COLLECTOR_DOWN, cause)));
    if (connected && progress.lagsAt(measuredAt)) {
      findings.add(new Finding(ProblemCode.COLLECTOR_LAG, "values arrive more than a minute late"));
    }
    grants.stream()
        .flatMap(granted -> granted.shortfalls().stream())
        .forEach(text -> findings.add(new Finding(ProblemCode.COLLECTOR_GAP, text)));
    long offset = clockOffset.orElse(0);
    if (Math.abs(offset) > ClockOffsets.TOLERANCE) {
      boolean corrected = Math.abs(offset + progress.offsets().present()) <= ClockOffsets.TOLERANCE;
      findings.add(
          new Finding(
              ProblemCode.COLLECTOR_CLOCK,
              "the clock of the server is %s %s that of this node. Its timestamps are %s"
                  .formatted(
                      Durations.roughly(offset / Ticks.MS),
                      offset > 0 ? "ahead of" : "behind",
                      corrected ? "corrected" : "not corrected")));
    }
    return findings;
  }

  private Map<Event, Occurrence> standingEvents() {
    events.values().removeIf(one -> clock.nowMs() - one.atMs >= STANDS_MS);
    return events;
  }

  /** Returns the row of SHOW COLLECTORS. */
  synchronized CollectorInfo info(int nodeId) {
    SortedMap<String, String> rejected = new TreeMap<>(rejectedVariables);
    rejected.putAll(rejectedValues);
    var info =
        new CollectorInfo(
            settings.name(),
            nodeId,
            state(),
            settings.server().url(),
            settings.path(),
            variables,
            rejected.size(),
            storedValues,
            retimedValues,
            cause(rejected));
    grants.ifPresent(granted -> info.setBufferSeconds(granted.outageMax() / Ticks.SECOND));
    clockOffset.ifPresent(ticks -> info.setClockOffsetMs(ticks / Ticks.MS));
    Gaps gaps = progress.gaps();
    inMs(progress.confirmed()).ifPresent(info::setConfirmedAtMs);
    inMs(gaps.isOpen() ? gaps.offlineFrom() : gaps.last().start()).ifPresent(info::setGapStartMs);
    inMs(gaps.isOpen() ? Ticks.NONE : gaps.last().end()).ifPresent(info::setGapEndMs);
    return info;
  }

  private String state() {
    if (stall.isPresent()) {
      return "STALLED";
    }
    if (!connected) {
      return failure.isPresent() ? "DISCONNECTED" : "CONNECTING";
    }
    if (grants.isPresent() && variables == 0) {
      return "EMPTY";
    }
    return progress.gaps().isOpen() || progress.lagsAt(measuredAt) ? "RECOVERING" : "RUNNING";
  }

  private String cause(SortedMap<String, String> rejected) {
    List<String> causes = new ArrayList<>();
    conditions().forEach(finding -> causes.add(finding.text()));
    stall.ifPresent(causes::add);
    grants.ifPresent(
        granted -> granted.notes().stream().limit(VARIABLES_SHOWN).forEach(causes::add));
    standingEvents().forEach((event, last) -> causes.add(event.text + " (" + last.detail + ")"));
    rejected.entrySet().stream().limit(VARIABLES_SHOWN).forEach(one -> causes.add(describe(one)));
    if (rejected.size() > VARIABLES_SHOWN) {
      causes.add("node.log names further variables");
    }
    return causes.stream()
        .map(text -> LogText.sanitize(text, TEXT_CHARS_MAX))
        .collect(Collectors.joining("; "));
  }

  private static String describe(Map.Entry<String, String> rejection) {
    return rejection.getKey() + ": " + rejection.getValue();
  }

  private static OptionalLong inMs(long time) {
    return time == Ticks.NONE
        ? OptionalLong.empty()
        : OptionalLong.of(Math.floorDiv(time, Ticks.MS));
  }
}
