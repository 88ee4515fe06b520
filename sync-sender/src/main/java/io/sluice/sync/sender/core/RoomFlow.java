package io.sluice.sync.sender.core;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.util.List;
import java.util.Optional;

/**
 * Asks the receiver for room while series wait for it, and describes them (ADR 110). Pure; owned by
 * one feed.
 */
final class RoomFlow {
  /** The interval between two questions, in multiples of {@link SyncSenderOptions#heartbeatMs}. */
  private static final int INTERVAL_FACTOR = 5;

  private static final int METERED_INTERVAL_FACTOR = 15;
  private static final int DOUBLINGS_MAX = 8;
  private static final long NOT_ASKED = -1;

  // Bounds on the receiver's schema memory, which decide only the text of the problem.
  private static final long SERIES_BYTES_MIN = 88;
  private static final long DEVICE_BYTES_MAX = 34 << 10;

  private final SyncSenderOptions options;
  private final List<FeedEffect> effects;
  private boolean metered;
  private boolean supported;
  private int waiting;
  private Optional<String> example = Optional.empty();
  private Optional<SeriesRoom> lastRoom = Optional.empty();
  private long askAtMs = Long.MIN_VALUE;

  /** The position at the oldest open question of this connection. */
  private long askedAtPosition = NOT_ASKED;

  /** Whether series were released and have not arrived yet. */
  private boolean releasing;

  /** The releases in a row that the receiver has rejected. Each has cost a transfer. */
  private int rejectedReleases;

  RoomFlow(SyncSenderOptions options, List<FeedEffect> effects) {
    this.options = options;
    this.effects = effects;
  }

  void metered(boolean wanted) {
    metered = wanted;
  }

  /** Begins a connection. */
  void greeted(int protocolVersion) {
    supported = protocolVersion >= Opening.VERSION_7;
    askedAtPosition = NOT_ASKED;
  }

  /** Follows the region. When a part of a large release has arrived, the next follows at once. */
  void follow(FeedEvent.QuarantineChanged now) {
    if (releasing && !now.releasing()) {
      askAtMs = Long.MIN_VALUE;
      rejectedReleases = 0;
    }
    releasing = now.releasing();
    waiting = now.waiting();
    example = now.example();
  }

  boolean anyWaiting() {
    return waiting > 0;
  }

  /** The receiver has rejected a changeset for its new series. */
  void rejected(long nowMs) {
    if (releasing) {
      rejectedReleases = Math.min(rejectedReleases + 1, DOUBLINGS_MAX);
      askAtMs = nowMs + (intervalMs() << rejectedReleases);
    }
    releasing = false;
    lastRoom = Optional.empty();
  }

  /** Asks if that is due. A receiver that cannot measure its room does not answer. */
  void poll(long position, long nowMs) {
    if (supported && anyWaiting() && nowMs >= askAtMs) {
      askAtMs = nowMs + intervalMs();
      askedAtPosition = askedAtPosition == NOT_ASKED ? position : askedAtPosition;
      effects.add(new FeedEffect.Send(new Frame.RoomWanted()));
    }
  }

  void received(SeriesRoom room) {
    if (askedAtPosition != NOT_ASKED) {
      effects.add(new FeedEffect.AdmitWaiting(askedAtPosition, room));
      askedAtPosition = NOT_ASKED;
      lastRoom = Optional.of(room);
    }
  }

  private long intervalMs() {
    return (metered ? METERED_INTERVAL_FACTOR : INTERVAL_FACTOR) * options.heartbeatMs();
  }

  /** The number is rounded, because each change of the text crosses the link. */
  Health health() {
    if (!anyWaiting()) {
      return Health.NORMAL;
    }
    long atLeast = Math.round(Math.pow(10, Math.floor(Math.log10(waiting))));
    return Health.warning(
        ProblemCode.SERIES_WAITING,
        "at least %d new series must wait at the sender because %s%s"
            .formatted(
                atLeast,
                lastRoom.map(this::limit).orElse("the receiver has no room"),
                example.map(path -> ", for example " + path).orElse("")));
  }

  private String limit(SeriesRoom room) {
    if (Math.min(room.devices(), room.series()) < waiting) {
      return "a space quota of the receiver is reached";
    }
    return room.bytes() < DEVICE_BYTES_MAX + SERIES_BYTES_MIN * waiting
        ? "it has used up its share of the receiver's memory for series"
        : "they are sent in parts";
  }
}
