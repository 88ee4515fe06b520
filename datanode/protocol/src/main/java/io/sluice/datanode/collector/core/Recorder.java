package io.sluice.datanode.collector.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Turns the messages of a subscription into samples and gaps, so that every value that the server
 * has sampled is stored or lies in a recorded gap.
 *
 * <p>A server sends its values in rounds of one or more messages. The end of a round confirms the
 * time of its start. The caller makes the results durable in this order: the subscription, the
 * batch, the progress, and the marks of the gaps. After a failure, it begins again with what it has
 * saved.
 */
public final class Recorder {
  /** The clocks within one server differ by less than this. */
  private static final long JITTER = Ticks.SECOND / 2;

  /** A clock that goes back further was wrong before, and does not reach the stored points soon. */
  private static final long OVERLAP_MAX = 2 * 3_600 * Ticks.SECOND;

  /** A rare source must still find its lag in the delay, so that falls by about a second a day. */
  private static final long DELAY_DECAY = Ticks.MS / 100;

  private final Listener listener;
  private final Samples samples;
  private final EdgeClock edgeClock;

  /** When the latest messages were accepted. Each of them has made room for one request. */
  private final Deque<Long> acceptedAt = new ArrayDeque<>();

  /** The paths of the variables with a long lag since the last search. */
  private final Set<String> late = new HashSet<>();

  /** Null before the first one. */
  private Subscription subscription;

  private Options options;
  private int seriesCount;
  private long buffer;
  private long samplingDelay;
  private long generation;
  private Progress.Phase phase;
  private long sequence;
  private long confirmed;
  private long roundStart;
  private long delay;
  private ClockOffsets offsets;
  private Gaps gaps;
  private long trustedRun;
  private long verifiedAt;
  private long now = Ticks.NONE;
  private long repeatedAt = Ticks.NONE;

  /**
   * The rules for timestamps, and the limit of series.
   *
   * @param step the distance of two adjacent timestamps
   * @param rounding 0 for none
   * @param repeat how often unchanged values are stored again; 0 for never
   */
  public record Options(
      boolean usesSourceTime,
      boolean correctsClock,
      long step,
      long rounding,
      long repeat,
      int seriesMax) {}

  /** Learns what an operator should know. */
  public interface Listener {
    void overflowed(Variable variable);

    void retimed(Variable variable);

    void late(Variable variable);

    void rejectedValue(Variable variable, String cause);
  }

  /** Returns the stored points that some lookups ask for. */
  @FunctionalInterface
  public interface Series<E extends Exception> {
    List<Batch.Sample> read(List<StoredSamples.Lookup> lookups) throws E;
  }

  private record PublishTime(long earliest, long latest) {}

  public Recorder(
      Progress saved,
      Optional<Subscription> granted,
      Options options,
      EdgeClock edgeClock,
      Listener listener) {
    this.edgeClock = edgeClock;
    this.options = options;
    this.listener = listener;
    samples = new Samples(saved.substitutedUntil());
    granted.ifPresent(this::change);
    generation = Math.max(saved.generation(), granted.map(Subscription::generation).orElse(0L));
    phase =
        granted.filter(one -> one.generation() == saved.generation()).isPresent()
            ? saved.phase()
            : Progress.Phase.ENDED;
    sequence = saved.sequence();
    confirmed = saved.confirmed();
    roundStart = saved.roundStart();
    delay = saved.delay();
    offsets = options.correctsClock() ? saved.offsets() : ClockOffsets.NONE;
    gaps = saved.gaps();
    trustedRun = saved.trustedRun();
    verifiedAt = saved.verifiedAt();
  }

  public Progress progress() {
    return new Progress(
        generation,
        phase,
        sequence,
        confirmed,
        roundStart,
        delay,
        offsets,
        gaps,
        trustedRun,
        samples.substitutedUntil(),
        verifiedAt);
  }

  /** Applies options that treat the clocks as the present ones do. */
  public void configure(Options changed) {
    options = changed;
  }

  public Optional<Subscription> subscription() {
    return Optional.ofNullable(subscription);
  }

  /** Returns the corrected time of the latest measurement or message. */
  public long now() {
    return now;
  }

  /** Returns the time before which no further value is expected. */
  public long settled() {
    return confirmed - Math.max(delay, samplingDelay) - options.rounding();
  }

  /**
   * Returns how much earlier than {@link #settled} the values of an item have been. Unlike its
   * marks for lost values, this does not follow the other variables of its device.
   */
  public long lagOf(Subscription.Item item) {
    Lateness.Lag lag = subscription.memory().lateness().byDevice().get(item.variable().device());
    long all = subscription.lagOf(item, samplingDelay);
    boolean own =
        lag == null
            || lag.witness().equals(item.variable().path())
            || late.contains(item.variable().path());
    return own ? all : all - lag.duration();
  }

  /** Records that a search which began at this {@link #settled} time has checked all items. */
  public void verified(long time) {
    verifiedAt = time;
    late.clear();
  }

  public long nextNumber() {
    return Notification.plus(sequence, 1);
  }

  /** Returns whether the saved subscription can still exist on a server. */
  public boolean canResume(Subscription.Host host) {
    return phase != Progress.Phase.ENDED && host.continues(subscription.host());
  }

  /** Returns whether the clocks must be compared before a new message is accepted. */
  public boolean needsMeasurement(Notification message) {
    long published = message.publishTime() + offsets.present();
    return published < latest() - JITTER || Math.abs(published - now) > ClockOffsets.TOLERANCE / 2;
  }

  public boolean changesOffset(EdgeClock.Comparison clocks) {
    return !offsetsAfter(clocks).equals(offsets);
  }

  private ClockOffsets offsetsAfter(EdgeClock.Comparison clocks) {
    return options.correctsClock()
        ? offsets.measured(
            clocks.server(),
            edgeClock.estimate(clocks, offsets.present(), latest(), trustedRun),
            latest())
        : offsets;
  }

  public void measure(EdgeClock.Comparison clocks) {
    offsets = offsetsAfter(clocks);
    trustedRun = edgeClock.trustedRun();
    now = clocks.server() + offsets.present();
    long overlap = latest() - now;
    if (overlap > JITTER) {
      // New points can now replace stored ones, so the repeated time is a gap.
      long start = now - delay - (subscription == null ? 0 : subscription.timing().keepAlive());
      gaps =
          overlap > OVERLAP_MAX
              ? gaps.open(settled()).restartAt(start, now)
              : gaps.extendBackTo(start).extendTo(latest() + delay);
      confirmed = now;
      acceptedAt.clear();
      roundStart = Ticks.NONE;
      repeatedAt = Ticks.NONE;
      samples.rewind();
    }
  }

  private long latest() {
    return Math.max(confirmed, roundStart);
  }

  /**
   * Records that messages no longer arrive. Without a history, the gap begins at the edge's time.
   */
  public void interrupt(long edgeTime) {
    if (confirmed != Ticks.NONE) {
      gaps = gaps.open(settled());
    } else if (edgeTime != Ticks.NONE) {
      gaps = gaps.open(edgeTime);
    }
  }

  /** Gives up the subscription, and the values that the server has queued for it. */
  public void abandon() {
    interrupt(Ticks.NONE);
    phase = Progress.Phase.ENDED;
  }

  /**
   * Begins a subscription whose items were created between {@code since} and the last measurement.
   */
  public void begin(Subscription created, long since) {
    abandon();
    samples.retain(Set.of());
    long lag = Math.min(ClockOffsets.TOLERANCE, Math.max(0, delay - samplingDelay));
    change(created);
    delay = samplingDelay + lag;
    generation = created.generation();
    phase = Progress.Phase.INTACT;
    sequence = 0;
    confirmed = Math.min(since, now);
    roundStart = Ticks.NONE;
    verifiedAt = confirmed;
    gaps = gaps.extendBackTo(confirmed).extendTo(now);
  }

  /** Applies a change of the items or of the timing. */
  public void change(Subscription changed) {
    subscription = changed;
    buffer = changed.buffer();
    samplingDelay = changed.samplingDelay();
    seriesCount =
        changed.items().values().stream().mapToInt(item -> Math.max(1, item.elements())).sum();
    samples.retain(changed.items().keySet());
  }

  /** Records that the server no longer has the next message. */
  public void skip() {
    interrupt(Ticks.NONE);
    phase = phase == Progress.Phase.INTACT ? Progress.Phase.DRAINING : phase;
    sequence = nextNumber();
  }

  /** Adds the next message to a batch. */
  public <E extends Exception> void accept(Notification message, Series<E> series, Batch batch)
      throws E {
    PublishTime published = publishTime(message);
    now = Math.max(now, published.latest);
    if (message.kind() != Notification.Kind.REPEATED) {
      acceptedAt.add(now);
    }
    if (acceptedAt.size() > Notification.IN_FLIGHT_MAX) {
      acceptedAt.remove();
    }
    if (roundStart == Ticks.NONE) {
      roundStart = published.earliest;
      markPause(published.latest, message.kind());
    }
    if (message.kind() != Notification.Kind.KEEP_ALIVE) {
      sequence = message.number();
      addReadings(message, published.latest, series, batch);
    }
    switch (message.kind()) {
      case KEEP_ALIVE, COMPLETE -> endRound();
      case FINAL -> abandon();
      case PARTIAL, REPEATED -> {}
    }
  }

  /** Without a plausible time, a message may have waited since its request. */
  private PublishTime publishTime(Notification message) {
    long expected = message.kind() == Notification.Kind.REPEATED ? confirmed : now;
    long corrected =
        offsets.correct(
            message.publishTime(), confirmed - JITTER, now + ClockOffsets.TOLERANCE, expected);
    long latest = Math.max(confirmed, corrected == Ticks.NONE ? expected : corrected);
    long requested =
        acceptedAt.size() < Notification.IN_FLIGHT_MAX
            ? confirmed
            : Math.max(confirmed, acceptedAt.element());
    return new PublishTime(corrected == Ticks.NONE ? Math.min(requested, latest) : latest, latest);
  }

  /**
   * A full queue is recognized only within one message. Otherwise an overflow can pass without a
   * sign, so a pause that is longer than the queues is a gap.
   */
  private void markPause(long published, Notification.Kind kind) {
    boolean whole = kind == Notification.Kind.COMPLETE || kind == Notification.Kind.KEEP_ALIVE;
    if (published - confirmed > subscription.timing().lifetime()) {
      // The subscription would have expired, so the time has jumped.
      gaps = gaps.open(settled()).extendTo(published);
    } else if (published - confirmed
        > Math.max(buffer, whole ? subscription.timing().keepAlive() * 3 / 2 : 0)) {
      gaps = gaps.open(settled()).extendTo(published - Math.max(0, buffer - samplingDelay));
    }
  }

  private void endRound() {
    confirmed = roundStart;
    roundStart = Ticks.NONE;
    offsets = offsets.confirmed(confirmed);
    if (phase != Progress.Phase.INTACT) {
      abandon();
    } else if (subscription.items().isEmpty()) {
      gaps = gaps.open(confirmed).extendTo(confirmed);
    } else {
      gaps = gaps.confirm(confirmed);
    }
  }

  private <E extends Exception> void addReadings(
      Notification message, long published, Series<E> series, Batch batch) throws E {
    MessageValues values =
        MessageValues.of(
            message, subscription, samplingDelay, Math.max(0, options.seriesMax() - seriesCount));
    values
        .withoutRoom()
        .forEach(one -> listener.rejectedValue(one, Reading.Defect.NO_ROOM.cause()));
    boolean undated = message.kind() == Notification.Kind.REPEATED && published == confirmed;
    long pause = undated ? Long.MAX_VALUE : published - confirmed;
    boolean losing =
        phase != Progress.Phase.INTACT || (gaps.isOpen() && gaps.lostUntil() > gaps.offlineFrom());
    var window =
        new Window(
            options,
            settled(),
            confirmed,
            published,
            pause,
            now,
            offsets,
            gaps,
            subscription.memory().lateness().starts(),
            losing);
    // After the clock has gone back, the stored points are no predecessors, and they lie in a gap.
    if (gaps.lostUntil() <= now + ClockOffsets.TOLERANCE) {
      samples.recall(values.values(), window, series);
    }
    delay = Math.max(samplingDelay, delay - DELAY_DECAY);
    Lateness lateness = subscription.memory().lateness();
    for (ItemValue value : values.values()) {
      Track.Placement placed = samples.add(value, window, batch);
      if (value.initial() && gaps.isOpen()) {
        gaps = gaps.extendTo(Math.min(placed.time(), now + ClockOffsets.TOLERANCE));
      }
      if (window.overflowedBefore(value)) {
        listener.overflowed(value.variable());
      }
      if (placed.retimed()) {
        listener.retimed(value.variable());
      }
      if (placed.lag() != Ticks.NONE) {
        lateness = lateness.after(value.item().variable(), longLag(value, placed.lag()), now);
      }
    }
    Subscription.Memory memory = subscription.memory().with(lateness);
    if (!values.changed().isEmpty() || !memory.equals(subscription.memory())) {
      subscription.items().forEach(values.changed()::putIfAbsent);
      change(subscription.with(values.changed(), memory));
    }
  }

  /** Adds a short lag to the delay of the whole collector, and returns a long one. */
  private long longLag(ItemValue value, long lag) {
    if (2 * lag <= ClockOffsets.TOLERANCE) {
      delay = Math.max(delay, samplingDelay + 2 * lag);
      return 0;
    }
    late.add(value.variable().path());
    if (lag > ClockOffsets.TOLERANCE && options.correctsClock()) {
      listener.late(value.variable());
    }
    return lag;
  }

  /**
   * Returns the multiple of the interval at which unchanged values should now be stored again. It
   * lies so far back that only a late reading can still precede it, and outside of any gap.
   */
  public OptionalLong dueRepetition() {
    long interval = options.repeat();
    if (interval == 0
        || phase != Progress.Phase.INTACT
        || gaps.isOpen()
        || roundStart != Ticks.NONE) {
      return OptionalLong.empty();
    }
    long time = Ticks.floor(settled() - 2 * ClockOffsets.TOLERANCE, interval);
    return time > repeatedAt && time > gaps.lostUntil()
        ? OptionalLong.of(time)
        : OptionalLong.empty();
  }

  /** Returns the variables whose latest sample is their present state. */
  public List<Variable> reportingVariables() {
    return subscription.items().values().stream()
        .filter(item -> item.firstMessage() != 0 && !item.isOrphaned())
        .flatMap(item -> item.series().stream())
        .toList();
  }

  /**
   * Adds those of the latest stored values that precede a {@linkplain #dueRepetition time} again at
   * that time, or at an earlier multiple if their source is late.
   */
  public void repeat(long due, List<Batch.Sample> latest, Batch batch) {
    repeatedAt = due;
    Map<Variable, Batch.Sample> byVariable = new HashMap<>();
    latest.forEach(one -> byVariable.put(one.variable(), one));
    subscription
        .items()
        .forEach(
            (handle, item) -> {
              List<Variable> series = item.series();
              for (int i = 0; i < series.size(); i++) {
                var key = new ItemValue.Key(handle, item.elements() == 0 ? -1 : i);
                long time = Ticks.floor(due - samples.lagOf(key), options.repeat());
                Batch.Sample last = byVariable.get(series.get(i));
                if (last != null
                    && last.type() != null
                    && last.time() < time
                    && time > gaps.lostUntil()) {
                  batch.samples().add(last.at(time));
                  samples.repeatedAt(key, time);
                }
              }
            });
  }

  /** Records that the marks of the saved progress are durable. */
  public void marksWritten() {
    gaps = gaps.written();
  }
}
