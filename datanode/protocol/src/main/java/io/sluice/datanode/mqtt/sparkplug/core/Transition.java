package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Held;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Position;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** The effect of one message on an edge node. */
public final class Transition {
  static final int HELD_VALUES_MAX = 20_000;
  static final long HOLD_MS_MAX = 10 * 60_000;

  /** How close to a value a birth must have been sent to be the only evidence for its alias. */
  static final long BIRTH_DISTANCE_MS_MAX = 60_000;

  private static final String ONLINE = "@online";
  private static final String QUALITY = "@quality";
  private static final String UNRESOLVED = "@unresolved/";
  private static final int SEQ_COUNT = 256;
  private static final int UNREADABLE_MAX = 8;
  private static final Pattern CONTROL = Pattern.compile("bdSeq$|(?:Node|Device) Control/");

  private final String device;
  private final Circumstances circumstances;
  private final List<Point> points = new ArrayList<>();
  private Status status;
  private int seq;
  private int unreadable;
  private long bdSeq;
  private boolean queued;
  private Set<String> confirmed;
  private Map<String, Birth> births;
  private List<Held> held;
  private String problem;
  private String notice;
  private int unresolved;

  /**
   * How a message has arrived.
   *
   * @param queued whether it has QoS 1
   * @param fixedAliases whether the operator guarantees that an alias never changes its meaning
   * @param full whether the state must not grow
   * @param nowMs on the monotonic clock
   * @param arrival the timestamp for values without one
   */
  public record Circumstances(
      boolean queued, boolean fixedAliases, boolean full, long nowMs, LongSupplier arrival) {}

  /**
   * The result. Parts of the state that have not changed are the same objects as before.
   *
   * @param unresolved the number of values that are stored under the number of their alias
   * @param problem why a value was rejected; or null
   * @param notice what the operator should know although nothing was rejected; or null
   */
  public record Result(
      EdgeNode node, List<Point> points, int unresolved, String problem, String notice) {}

  private Transition(EdgeNode node, String device, Circumstances circumstances) {
    this.device = device;
    this.circumstances = circumstances;
    status = node.position().status();
    seq = node.position().seq();
    unreadable = node.position().unreadable();
    bdSeq = node.position().bdSeq();
    queued = node.position().queued();
    confirmed = node.confirmed();
    births = node.births();
    held = node.held();
  }

  /** Returns the effect of a message. */
  public static Result of(
      EdgeNode node, SparkplugTopic topic, SparkplugPayload payload, Circumstances circumstances) {
    Transition transition = new Transition(node, topic.device(), circumstances);
    transition.problem = payload.problem();
    switch (topic.kind()) {
      case BIRTH -> transition.birth(payload);
      case DATA -> transition.data(payload);
      case DEATH -> transition.death(payload);
    }
    return transition.result();
  }

  /** Returns the effect of a message whose payload cannot be read. */
  public static Result ofUnreadable(
      EdgeNode node, SparkplugTopic topic, String problem, Circumstances circumstances) {
    Transition transition = new Transition(node, topic.device(), circumstances);
    transition.problem = problem;
    if (topic.kind() == SparkplugTopic.Kind.DATA) {
      transition.unreadable = Math.min(UNREADABLE_MAX, transition.unreadable + 1);
    } else {
      transition.distrust();
    }
    return transition.result();
  }

  private Result result() {
    Position position = new Position(status, seq, unreadable, bdSeq, queued);
    return new Result(
        new EdgeNode(position, confirmed, births, held), points, unresolved, problem, notice);
  }

  private void distrust() {
    status = Status.NEEDS_BIRTH;
    confirmed = Set.of();
  }

  /** Any missing message may have been a birth. */
  private void advance(int received) {
    if (seq < 0 || received < 0) {
      distrust();
    } else if (Math.floorMod(received - seq - 1, SEQ_COUNT) > unreadable) {
      notice =
          "the sequence number %d follows %d, so messages are missing. A rebirth is requested"
              .formatted(received, seq);
      distrust();
    }
    seq = received;
    unreadable = 0;
    queued &= circumstances.queued();
  }

  private void birth(SparkplugPayload payload) {
    if (device.isEmpty()) {
      status = Status.SYNCHRONIZED;
      seq = Math.max(0, payload.seq());
      unreadable = 0;
      bdSeq = payload.bdSeq();
      queued = circumstances.queued();
      confirmed = Set.of();
    } else {
      advance(payload.seq());
    }
    Birth birth = Birth.of(payload.metrics(), cause -> problem = cause);
    Birth previous = births.getOrDefault(device, Birth.UNKNOWN);
    if (circumstances.full() && birth.heapBytes() > previous.heapBytes()) {
      problem = "the memory for the aliases of Sparkplug is full. Raise SLUICE_HEAP";
      setConfirmed(false);
    } else {
      setConfirmed(true);
      release(previous, birth, payload.timeMs());
      if (!birth.equals(previous) || !births.containsKey(device)) {
        Map<String, Birth> all = new HashMap<>(births);
        all.put(device, birth);
        births = Collections.unmodifiableMap(all);
      }
    }
    addOnline(device, true);
    for (Metric metric : payload.metrics()) {
      if (metric.name() == null) {
        problem = "a metric of the birth has no name";
      } else if (metric.stored()) {
        add(timed(metric), birth);
      }
    }
  }

  /** Stores the values that have waited for this birth. */
  private void release(Birth previous, Birth birth, long sentMs) {
    if (held.stream().noneMatch(value -> value.device().equals(device))) {
      return;
    }
    // If any alias has moved, another birth may have come between the two.
    boolean stable = !birth.contradicts(previous);
    for (Held value : held) {
      if (value.device().equals(device)) {
        Metric metric = value.metric();
        boolean agreed =
            previous.nameOf(metric) != null
                ? previous.datatypeOf(metric) == birth.datatypeOf(metric)
                : isClose(value.sentMs(), sentMs);
        if (defines(birth, metric)
            && (metric.name() != null ? isUnchanged(previous, birth, metric) : stable && agreed)) {
          add(metric, birth);
        } else {
          addUnresolved(value.device(), metric);
        }
      }
    }
    held = held.stream().filter(value -> !value.device().equals(device)).toList();
  }

  private static boolean isUnchanged(Birth previous, Birth birth, Metric metric) {
    return previous.datatypeOf(metric) == 0
        || previous.datatypeOf(metric) == birth.datatypeOf(metric);
  }

  private static boolean isClose(long firstMs, long secondMs) {
    return firstMs != Metric.NO_TIME
        && secondMs != Metric.NO_TIME
        && Math.abs(firstMs - secondMs) <= BIRTH_DISTANCE_MS_MAX;
  }

  private void data(SparkplugPayload payload) {
    advance(payload.seq());
    if (!held.isEmpty() && circumstances.nowMs() - held.get(0).sinceMs() > HOLD_MS_MAX) {
      held.forEach(value -> addUnresolved(value.device(), value.metric()));
      held = List.of();
    }
    Birth birth = births.getOrDefault(device, Birth.UNKNOWN);
    boolean trusted = confirmed.contains(device) || circumstances.fixedAliases();
    List<Held> waiting = new ArrayList<>();
    for (Metric received : payload.metrics()) {
      if (!received.stored()) {
        continue;
      }
      Metric metric = timed(received);
      // A missed birth may also have changed the width of an integer.
      if (defines(trusted ? birth : Birth.UNKNOWN, metric)) {
        add(metric, birth);
        continue;
      }
      status = Status.NEEDS_BIRTH;
      if (circumstances.full() || held.size() + waiting.size() >= HELD_VALUES_MAX) {
        addUnresolved(device, metric);
      } else {
        waiting.add(new Held(device, metric, payload.timeMs(), circumstances.nowMs()));
      }
    }
    if (!waiting.isEmpty()) {
      held = Stream.concat(held.stream(), waiting.stream()).toList();
      if (notice == null) {
        notice = "values are held until a birth confirms their aliases. A rebirth is requested";
      }
    }
  }

  private void death(SparkplugPayload payload) {
    if (!device.isEmpty()) {
      advance(payload.seq());
      setConfirmed(false);
      addOnline(device, false);
    } else if (isOfEarlierSession(payload.bdSeq())) {
      return;
    } else {
      status = Status.DEAD;
      seq = -1;
      confirmed = Set.of();
      addOnline(device, false);
      births.keySet().stream()
          .filter(other -> !other.isEmpty())
          .sorted()
          .forEach(other -> addOnline(other, false));
    }
    if (!held.isEmpty()) {
      held = held.stream().map(this::afterDeath).toList();
    }
  }

  /** A broker can publish the will of a broken connection after the birth of the next one. */
  private boolean isOfEarlierSession(long received) {
    return confirmed.contains("") && received >= 0 && bdSeq >= 0 && received != bdSeq;
  }

  private Held afterDeath(Held value) {
    return device.isEmpty() || device.equals(value.device())
        ? new Held(value.device(), value.metric(), Metric.NO_TIME, value.sinceMs())
        : value;
  }

  private void setConfirmed(boolean included) {
    Set<String> changed = new HashSet<>(confirmed);
    if (included ? changed.add(device) : changed.remove(device)) {
      confirmed = Collections.unmodifiableSet(changed);
    }
  }

  private Metric timed(Metric metric) {
    return metric.time() == Metric.NO_TIME
        ? metric.at(circumstances.arrival().getAsLong())
        : metric;
  }

  private static boolean defines(Birth birth, Metric metric) {
    return birth.nameOf(metric) != null
        && (birth.datatypeOf(metric) != 0 || !Datatypes.needsDatatype(metric.value()));
  }

  private void add(Metric metric, Birth birth) {
    String name = birth.nameOf(metric) + metric.member();
    if (CONTROL.matcher(name).lookingAt()) {
      return;
    }
    int datatype = birth.datatypeOf(metric);
    Datatypes.Typed typed =
        metric.value() == null ? null : Datatypes.convert(datatype, metric.value());
    if (typed == null && metric.value() != null) {
      problem =
          "the value of %s does not fit its Sparkplug datatype %d, or is beyond INT64"
              .formatted(name, datatype);
    } else {
      addWithQuality(device, name, metric, typed);
    }
  }

  private void addUnresolved(String owner, Metric metric) {
    String name = metric.name() != null ? metric.name() : Long.toUnsignedString(metric.alias());
    addWithQuality(
        owner,
        UNRESOLVED + name + metric.member(),
        metric,
        metric.value() == null ? null : Datatypes.asText(metric.value()));
    unresolved++;
    notice =
        "no birth has confirmed the aliases of some values, so they are stored below @unresolved";
  }

  private void addWithQuality(String owner, String name, Metric metric, Datatypes.Typed typed) {
    if (typed != null) {
      points.add(new Point(owner, name, metric.time(), typed.type(), typed.value()));
    }
    points.add(new Point(owner, name + QUALITY, metric.time(), TSDataType.INT32, metric.quality()));
  }

  /** A will has no timestamp, so births and deaths are both ordered by their arrival. */
  private void addOnline(String owner, boolean online) {
    points.add(
        new Point(owner, ONLINE, circumstances.arrival().getAsLong(), TSDataType.BOOLEAN, online));
  }
}
