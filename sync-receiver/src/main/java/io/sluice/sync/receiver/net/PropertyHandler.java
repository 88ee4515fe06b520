package io.sluice.sync.receiver.net;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetProperties;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Receives the tags, attributes and aliases of one session. It asks for one batch at a time. If a
 * batch cannot be applied, it warns the sender and asks again later, so that points keep flowing.
 * Used on the session's lane.
 */
final class PropertyHandler {
  /** Interval at which a warning or an unavailable region is checked again. */
  static final long CHECK_INTERVAL_MS = 1_000;

  /** The delay before a failed batch crosses the link again. */
  static final RetryDelay RETRY = new RetryDelay(CHECK_INTERVAL_MS, 60_000);

  private final TargetProperties targets;
  private final Function<List<DeviceSeries>, Optional<String>> missingPrivilege;
  private final LongSupplier pointsPosition;
  private final MonotonicClock clock;
  private final Consumer<Frame.FromReceiver> sender;

  private boolean offered;

  /** The states that the next batch must find; null while no batch has been requested. */
  private Map<UUID, PropertyState> expected;

  /** The last batch if it is not known to be applied, otherwise null. */
  private Failure failure;

  private String warning;
  private long dueAtMs = Long.MAX_VALUE;

  private record Failure(PropertyPosition position, String cause, long retryDelayMs) {}

  /**
   * Creates the handler of a session.
   *
   * @param pointsPosition the log index up to which the session has applied changesets
   */
  PropertyHandler(
      TargetProperties targets,
      Function<List<DeviceSeries>, Optional<String>> missingPrivilege,
      LongSupplier pointsPosition,
      MonotonicClock clock,
      Consumer<Frame.FromReceiver> sender) {
    this.targets = targets;
    this.missingPrivilege = missingPrivilege;
    this.pointsPosition = pointsPosition;
    this.clock = clock;
    this.sender = sender;
  }

  void receive(Frame.OfProperties frame) {
    if (frame instanceof Frame.PropertiesOffered && !offered) {
      offered = true;
      check();
    } else if (frame instanceof Frame.Properties properties && expected != null) {
      load(properties);
    } else {
      sender.accept(new Frame.Refused(Refusal.PROTOCOL, "properties were sent out of turn"));
    }
  }

  void tick() {
    if (clock.nowMs() >= dueAtMs) {
      check();
    }
  }

  /** Updates the sender's warning, and asks for the next batch unless it has been requested. */
  private void check() {
    Map<UUID, PropertyState> states;
    try {
      states = targets.states();
    } catch (TargetUnavailableException e) {
      warn(waiting(e.getMessage()), CHECK_INTERVAL_MS);
      return;
    }
    List<PropertyPosition> positions =
        states.values().stream().map(PropertyState::position).distinct().toList();
    if (failure != null && positions.equals(List.of(failure.position()))) {
      failure = null;
    }
    warn(failure == null ? firstWarning(states) : waiting(failure.cause()), CHECK_INTERVAL_MS);
    if (expected == null) {
      expected = states;
      sender.accept(new Frame.PropertyPositions(positions));
    }
  }

  private static String firstWarning(Map<UUID, PropertyState> states) {
    return states.values().stream()
        .map(PropertyState::warning)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  private void load(Frame.Properties properties) {
    Map<UUID, PropertyState> expect = expected;
    expected = null;
    try {
      TargetProperties.Batch batch = targets.decode(properties.content());
      Optional<String> missing = missingPrivilege.apply(batch.series());
      if (missing.isPresent()) {
        retryLater(properties.position(), missing.get());
        return;
      }
      List<SeriesConflict> conflicts = batch.load(expect, properties.position());
      if (conflicts.isEmpty()) {
        failure = null;
        check();
      } else {
        dueAtMs = Long.MAX_VALUE;
        sender.accept(new Frame.Conflict(pointsPosition.getAsLong() + 1, conflicts));
      }
    } catch (CorruptChangesetException | TargetUnavailableException e) {
      retryLater(properties.position(), e.getMessage());
    }
  }

  private void retryLater(PropertyPosition position, String cause) {
    long delayMs = RETRY.following(failure == null ? 0 : failure.retryDelayMs());
    failure = new Failure(position, cause, delayMs);
    warn(waiting(cause), delayMs);
  }

  private static String waiting(String cause) {
    return "the receiver cannot store tags, attributes and aliases yet: " + cause;
  }

  /** Sends the warning if it has changed. Unless it is empty, schedules the next check. */
  private void warn(String text, long checkAfterMs) {
    dueAtMs = text.isEmpty() ? Long.MAX_VALUE : clock.nowMs() + checkAfterMs;
    if (!text.equals(warning)) {
      warning = text;
      sender.accept(new Frame.PropertyWarning(text));
    }
  }
}
