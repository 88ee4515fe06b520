package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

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

  private final Options options;
  private final Samples samples;
  private final EdgeClock edgeClock;

  /** When the latest messages were accepted. Each of them has made room for one request. */
  private final Deque<Long> acceptedAt = new ArrayDeque<>();

  /** Null before the first one. */
  private Subscription subscription;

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
  private long now = Ticks.NONE;
  private long repeatedAt = Ticks.NONE;

  /** The rules for timestamps. {@code step} is the distance of two adjacent ones. */
  public record Options(boolean usesSourceTime, boolean correctsClock, long step) {}

  /** Learns what an operator should know. */
  public interface Listener {
    void overflowed(Variable variable);

    void retimed(Variable variable);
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
    samples = new Samples(options, listener, saved.substitutedUntil());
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
        samples.substitutedUntil());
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
    return confirmed - Math.max(delay, samplingDelay);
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
    change(created);
    generation = created.generation();
    phase = Progress.Phase.INTACT;
    sequence = 0;
    confirmed = Math.min(since, now);
    roundStart = Ticks.NONE;
    delay = samplingDelay;
    gaps = gaps.extendBackTo(confirmed).extendTo(now);
  }

  /** Applies a change of the items or of the timing. */
  public void change(Subscription changed) {
    subscription = changed;
    buffer = changed.buffer();
    samplingDelay = changed.samplingDelay();
    samples.retain(changed.items().keySet());
  }

  /** Records that the server no longer has the next message. */
  public void skip() {
    interrupt(Ticks.NONE);
    phase = phase == Progress.Phase.INTACT ? Progress.Phase.DRAINING : phase;
    sequence = nextNumber();
  }

  /** Returns the stored points that {@link #accept} needs for the next message. */
  public List<StoredSamples.Lookup> lookups(Notification message) {
    long published = publishTime(message).latest;
    var window =
        new Samples.Window(settled(), confirmed, published, Math.max(now, published), offsets);
    // After the clock has gone back, the stored points are no predecessors, and they lie in a gap.
    if (gaps.lostUntil() > window.now() + ClockOffsets.TOLERANCE) {
      return List.of();
    }
    Map<Integer, List<StoredSamples.Lookup>> byHandle = new LinkedHashMap<>();
    for (Reading reading : message.readings()) {
      if (samples.isFirst(reading) && subscription.items().containsKey(reading.handle())) {
        byHandle.computeIfAbsent(
            reading.handle(),
            handle ->
                samples.lookups(reading, subscription.items().get(handle).variable(), window));
      }
    }
    return byHandle.values().stream().flatMap(List::stream).toList();
  }

  /**
   * Adds the next message to a batch.
   *
   * @param stored the answer to {@link #lookups}
   */
  public void accept(Notification message, List<Batch.Sample> stored, Batch batch) {
    if (!stored.isEmpty()) {
      recall(message, stored);
    }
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
      markPause(published.latest);
    }
    if (message.kind() != Notification.Kind.KEEP_ALIVE) {
      sequence = message.number();
      addReadings(message, published.latest, batch);
    }
    switch (message.kind()) {
      case KEEP_ALIVE, COMPLETE -> endRound();
      case FINAL -> abandon();
      case PARTIAL, REPEATED -> {}
    }
  }

  private void recall(Notification message, List<Batch.Sample> stored) {
    Map<Variable, NavigableMap<Long, Batch.Sample>> points = new HashMap<>();
    // The mark of a hole is no reading, so a value may replace it.
    stored.stream()
        .filter(point -> point.quality() != Quality.STALE)
        .forEach(
            point ->
                points
                    .computeIfAbsent(point.variable(), first -> new TreeMap<>())
                    .put(point.time(), point));
    for (Reading reading : message.readings()) {
      Subscription.Item item = subscription.items().get(reading.handle());
      if (item != null && samples.isFirst(reading) && points.containsKey(item.variable())) {
        samples.recall(reading.handle(), new StoredSamples(points.get(item.variable())));
      }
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

  /** A queue of one has no overflow flag, so a pause that is longer than the queues is a gap. */
  private void markPause(long published) {
    if (published - confirmed > subscription.timing().lifetime()) {
      // The subscription would have expired, so the time has jumped.
      gaps = gaps.open(settled()).extendTo(published);
    } else if (published - confirmed
        > Math.max(buffer, subscription.timing().keepAlive() * 3 / 2)) {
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

  private void addReadings(Notification message, long published, Batch batch) {
    // The server keeps an item with an unknown handle if a crash has followed its creation.
    List<Reading> known =
        message.readings().stream()
            .filter(one -> subscription.items().containsKey(one.handle()))
            .toList();
    known.forEach(samples::count);
    var window = new Samples.Window(settled(), confirmed, published, now, offsets);
    Map<Integer, Subscription.Item> changed = new HashMap<>();
    long lag = 0;
    for (Reading reading : known) {
      Subscription.Item item = subscription.items().get(reading.handle());
      boolean initial =
          (item.firstMessage() == 0 || item.firstMessage() == message.number())
              && samples.isFirstInMessage(reading);
      long time = samples.add(reading, item, initial, window, batch);
      if (item.firstMessage() == 0) {
        changed.putIfAbsent(reading.handle(), item.beginningIn(message.number()));
      }
      if (reading.defect() == Reading.Defect.REMOVED) {
        changed.put(reading.handle(), changed.getOrDefault(reading.handle(), item).orphaned());
      }
      // The clock of a source can differ from that of its server.
      if (!initial) {
        lag = time == Ticks.NONE ? lag : Math.max(lag, confirmed - time);
      } else if (gaps.isOpen()) {
        gaps = gaps.extendTo(Math.min(time, now + ClockOffsets.TOLERANCE));
      }
    }
    // It falls slowly, because a message need not have the slowest source.
    delay = Math.max(samplingDelay + Math.min(lag, ClockOffsets.TOLERANCE), delay - 10 * Ticks.MS);
    if (!changed.isEmpty()) {
      subscription.items().forEach(changed::putIfAbsent);
      subscription = subscription.with(changed, subscription.missing());
    }
  }

  /**
   * Returns the multiple of an interval at which unchanged values should now be stored again. It
   * lies so far back that no reading can still precede it, and outside of any gap.
   */
  public OptionalLong dueRepetition(long interval) {
    if (interval == 0
        || phase != Progress.Phase.INTACT
        || gaps.isOpen()
        || roundStart != Ticks.NONE) {
      return OptionalLong.empty();
    }
    long complete = settled() - 2 * ClockOffsets.TOLERANCE;
    long time = complete - Math.floorMod(complete, interval);
    return time > repeatedAt && time > gaps.lostUntil()
        ? OptionalLong.of(time)
        : OptionalLong.empty();
  }

  /** Returns the variables whose latest sample is their present state. */
  public List<Variable> reportingVariables() {
    return subscription.items().values().stream()
        .filter(item -> item.firstMessage() != 0)
        .map(Subscription.Item::variable)
        .filter(variable -> !variable.nodeId().isEmpty())
        .toList();
  }

  /**
   * Adds those of the latest stored values that precede a {@linkplain #dueRepetition time} again at
   * that time.
   */
  public void repeat(long time, List<Batch.Sample> latest, Batch batch) {
    repeatedAt = time;
    samples.repeatedAt(time);
    for (Batch.Sample one : latest) {
      if (one.type() != null && one.time() < time) {
        batch
            .samples()
            .add(new Batch.Sample(one.variable(), time, one.type(), one.value(), one.quality()));
      }
    }
  }

  /** Records that the marks of the saved progress are durable. */
  public void marksWritten() {
    gaps = gaps.written();
  }
}
