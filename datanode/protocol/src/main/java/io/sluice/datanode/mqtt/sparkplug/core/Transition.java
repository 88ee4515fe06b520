package io.sluice.datanode.mqtt.sparkplug.core;

import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Held;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Position;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode.Status;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The effect of one message on an edge node. */
public final class Transition {
  static final int HELD_VALUES_MAX = 20_000;
  static final long HOLD_MS_MAX = 10 * 60_000;

  /** How close to a value a birth must have been sent to be the only evidence for its alias. */
  static final long BIRTH_DISTANCE_MS_MAX = 60_000;

  static final int SEQ_COUNT = 256;
  private static final int UNREADABLE_MAX = 8;

  private final String device;
  private final Circumstances circumstances;
  private final Position before;
  private final long heardAt;

  /** Whether the missing messages may still arrive. */
  private final boolean early;

  private final Points points = new Points();
  private Status status;
  private int seq;
  private int unreadable;
  private long bdSeq;
  private boolean queued;
  private Set<String> confirmed;
  private Map<String, Birth> births;
  private List<Held> held;
  private Presence presence;
  private Set<String> unbroken;
  private long formerBdSeq;
  private Optional<EdgeNode.Death> death;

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
      boolean queued,
      boolean fixedAliases,
      boolean full,
      long nowMs,
      LongSupplier arrival,
      TimePrecision precision) {}

  /**
   * The result. Parts of the state that have not changed are the same objects as before.
   *
   * @param unresolved the number of values that are stored under the number of their alias
   * @param problem why a value was rejected; or null
   * @param notice what the operator should know although nothing was rejected; or null
   */
  public record Result(
      EdgeNode node, List<Point> points, int unresolved, String problem, String notice) {}

  private Transition(EdgeNode node, String device, Circumstances circumstances, boolean early) {
    this.early = early;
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
    before = node.position();
    heardAt = node.heardAt();
    presence = node.recent().presence();
    unbroken = node.recent().unbroken();
    formerBdSeq = node.recent().formerBdSeq();
    death = node.recent().death().filter(last -> last.mayHaveOvertaken(circumstances.nowMs()));
    node.gap().filter(gap -> !early).ifPresent(this::giveUp);
  }

  /** A missing message may have been the death of any device that has not spoken since. */
  private void giveUp(Reordering.Gap gap) {
    points.note(gap.notice());
    Set<String> silent = devices();
    silent.remove("");
    gap.early().forEach(message -> silent.remove(message.topic().device()));
    presence =
        presence.doubting(
            silent, gap.early().get(0).circumstances().nowMs() + Presence.ANSWER_WAIT_MS);
  }

  /** Returns the effect of a message, if those that are missing before it are lost. */
  static Result of(
      EdgeNode node,
      SparkplugTopic topic,
      SparkplugPayload payload,
      Circumstances circumstances,
      boolean early) {
    Transition transition = new Transition(node, topic.device(), circumstances, early);
    transition.points.reject(payload.problem());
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
    Transition transition = new Transition(node, topic.device(), circumstances, /* early= */ false);
    transition.points.reject(problem);
    if (topic.kind() == SparkplugTopic.Kind.DATA) {
      transition.unreadable = Math.min(UNREADABLE_MAX, transition.unreadable + 1);
    } else {
      transition.distrust();
    }
    return transition.result();
  }

  /** Returns the effect of the time that has passed without a message. */
  public static Result ofSilence(EdgeNode node, Circumstances circumstances) {
    if (!node.isOverdue(circumstances.nowMs())) {
      return new Points().result(node);
    }
    Transition transition = new Transition(node, "", circumstances, /* early= */ false);
    List<String> overdue = transition.presence.overdue(circumstances.nowMs());
    if (!overdue.isEmpty()) {
      transition.points.note(
          "a death may have been missed, so @online is now false for the equipment that has stayed silent");
      transition.setOnline(
          overdue.contains("")
              ? transition.devices().stream().filter(transition.presence::mayBeOnline).toList()
              : overdue,
          Presence.State.SILENT);
    }
    return transition.result();
  }

  private Result result() {
    Position position = new Position(status, seq, unreadable, bdSeq, queued);
    return points.result(
        new EdgeNode(
            position,
            confirmed,
            births,
            held,
            new EdgeNode.Recent(presence, unbroken, formerBdSeq, death),
            Optional.empty(),
            heardAt));
  }

  private void distrust() {
    status = Status.NEEDS_BIRTH;
    confirmed = Set.of();
    unbroken = Set.of();
    if (!early) {
      doubt(devices(), Presence.ANSWER_WAIT_MS);
    }
  }

  /** Returns the node and its devices. */
  private Set<String> devices() {
    Set<String> all = new TreeSet<>(births.keySet());

    all.add("");
    return all;
  }

  private void doubt(Collection<String> devices, long waitMs) {
    presence = presence.doubting(devices, circumstances.nowMs() + waitMs);
  }

  /** Takes a message as a sign of life, unless a death may have overtaken it. */
  private void hear(String sender, int received) {
    Presence.State state = presence.states().get(sender);
    presence = presence.heard(sender);
    // With fixed aliases, no birth will follow to say that a device is back.
    boolean wasAway =
        state == Presence.State.DEAD
            || (state == null && circumstances.fixedAliases() && births.containsKey(sender));
    if (state == Presence.State.SILENT && sender.isEmpty()) {
      // No death of a confirmed device is missing.
      setOnline(
          devices().stream().filter(one -> one.isEmpty() || confirmed.contains(one)).toList(),
          Presence.State.ONLINE);
    } else if (state == Presence.State.SILENT
        || (wasAway && death.isEmpty() && !before.follows(received))) {
      setOnline(List.of(sender), Presence.State.ONLINE);
    }
  }

  /** Any missing message may have been a birth. */
  private void advance(int received) {
    if (!before.precedes(received)) {
      if (seq >= 0 && received >= 0) {
        points.note(
            "the sequence number %d follows %d, so messages are missing".formatted(received, seq));
      }
      distrust();
    }
    hear("", received);
    seq = received;
    unreadable = 0;
    queued &= circumstances.queued();
  }

  private void birth(SparkplugPayload payload) {
    if (device.isEmpty()) {
      status = Status.SYNCHRONIZED;
      seq = Math.max(0, payload.seq());
      unreadable = 0;
      formerBdSeq = payload.bdSeq() == bdSeq ? formerBdSeq : bdSeq;
      bdSeq = payload.bdSeq();
      doubt(devices(), Presence.BIRTH_WAIT_MS);
      queued = circumstances.queued();
      confirmed = Set.of();
    } else {
      advance(payload.seq());
    }
    boolean isRebirth = births.containsKey(device);
    Birth previous = births.getOrDefault(device, Birth.UNKNOWN);
    Birth birth = definitions(payload, previous);
    if (circumstances.full() && birth.heapBytes() > previous.heapBytes()) {
      points.reject("the memory for the aliases of Sparkplug is full. Raise SLUICE_HEAP");
      unbroken = Set.of();
      setConfirmed(false);
    } else {
      setConfirmed(true);
      unbroken = Stream.concat(unbroken.stream(), Stream.of(device)).collect(Collectors.toSet());
      release(previous, birth, payload.timeMs());
      endOmitted(payload, previous, birth);
      if (!birth.equals(previous) || !isRebirth) {
        Map<String, Birth> all = new HashMap<>(births);
        all.put(device, birth);
        births = Collections.unmodifiableMap(all);
      }
    }
    boolean orphan = !device.isEmpty() && presence.states().get("") == Presence.State.DEAD;
    setOnline(List.of(device), orphan ? Presence.State.DEAD : Presence.State.ONLINE);
    for (Metric metric : payload.metrics()) {
      if (metric.stored() && birth.nameOf(metric) == null) {
        points.addUnresolved(device, timed(metric));
      } else if (metric.stored()) {
        points.add(device, timed(metric), birth);
        if (isRebirth) {
          restateReturned(payload, metric, previous, birth);
        }
      }
    }
  }

  /**
   * The timestamp of a metric can be that of its last change, which precedes the mark of its end.
   */
  private void restateReturned(
      SparkplugPayload payload, Metric metric, Birth previous, Birth birth) {
    if (!previous.datatypes().containsKey(birth.nameOf(metric) + metric.member())
        && !metric.historical()
        && timed(metric).time() < sentAt(payload)) {
      points.add(device, metric.at(sentAt(payload)), birth);
    }
  }

  /** Marks and values are in the right order only if they follow the same clock. */
  private long sentAt(SparkplugPayload payload) {
    return payload.timeMs() == Metric.NO_TIME
        ? circumstances.arrival().getAsLong()
        : circumstances.precision().fromMs(payload.timeMs());
  }

  /** Without a mark, the last value of a metric that is gone would hold forever. */
  private void endOmitted(SparkplugPayload payload, Birth previous, Birth birth) {
    if (payload.problem() == null
        && payload.metrics().stream().allMatch(metric -> metric.name() != null)) {
      previous.datatypes().keySet().stream()
          .filter(name -> !birth.datatypes().containsKey(name))
          .sorted()
          .forEach(name -> points.addEnd(device, name, sentAt(payload)));
    }
  }

  /** A birth that omits names relies on the previous one, which must be the one that is known. */
  private Birth definitions(SparkplugPayload payload, Birth previous) {
    Birth birth = Birth.of(payload.metrics(), points::reject);
    if (payload.metrics().stream().allMatch(metric -> metric.name() != null)) {
      return birth;
    }
    if (circumstances.fixedAliases()
        || (unbroken.contains(device) && !birth.contradicts(previous))) {
      return birth.over(previous);
    }
    points.reject(
        "a metric of the birth has no name. If its alias never changes, set aliases = fixed in a rule");
    return birth;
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
          points.add(device, metric, birth);
        } else {
          points.addUnresolved(value.device(), metric);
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
    boolean beforeWill =
        status == Status.DEAD
            && unbroken.contains(device)
            && death
                .filter(will -> will.seq() >= 0 && (will.seq() + 1) % SEQ_COUNT == payload.seq())
                .isPresent();
    if (beforeWill) {
      death = death.map(will -> new EdgeNode.Death(will.atMs(), payload.seq()));
    } else {
      advance(payload.seq());
      hear(device, payload.seq());
    }
    if (!held.isEmpty() && circumstances.nowMs() - held.get(0).sinceMs() > HOLD_MS_MAX) {
      held.forEach(value -> points.addUnresolved(value.device(), value.metric()));
      held = List.of();
    }
    Birth birth = births.getOrDefault(device, Birth.UNKNOWN);
    boolean trusted = beforeWill || confirmed.contains(device) || circumstances.fixedAliases();
    List<Held> waiting = new ArrayList<>();
    for (Metric received : payload.metrics()) {
      if (!received.stored()) {
        continue;
      }
      Metric metric = timed(received);
      // A missed birth may also have changed the width of an integer.
      if (defines(trusted ? birth : Birth.UNKNOWN, metric)) {
        points.add(device, metric, birth);
        continue;
      }
      status = Status.NEEDS_BIRTH;
      if (circumstances.full() || held.size() + waiting.size() >= HELD_VALUES_MAX) {
        points.addUnresolved(device, metric);
      } else {
        waiting.add(new Held(device, metric, payload.timeMs(), circumstances.nowMs()));
      }
    }
    if (!waiting.isEmpty()) {
      held = Stream.concat(held.stream(), waiting.stream()).toList();
      points.note("values are held until a birth confirms their aliases. A rebirth is requested");
    }
  }

  private void death(SparkplugPayload payload) {
    if (!device.isEmpty()) {
      advance(payload.seq());
      setConfirmed(false);
      setOnline(List.of(device), Presence.State.DEAD);
    } else if (isOfEarlierSession(payload.bdSeq())) {
      // Some publishers number their wills wrongly.
      if (payload.bdSeq() != formerBdSeq) {
        points.note(
            "a will has the bdSeq %d, but the last birth had %d. It counts only if the edge node stays silent"
                .formatted(payload.bdSeq(), bdSeq));
        doubt(List.of(""), Presence.ANSWER_WAIT_MS);
      }
      return;
    } else {
      status = Status.DEAD;
      seq = -1;
      confirmed = Set.of();
      setOnline(devices(), Presence.State.DEAD);
    }
    death = Optional.of(new EdgeNode.Death(circumstances.nowMs(), before.seq()));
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

  /** A will has no timestamp, so births and deaths are both ordered by their arrival. */
  private void setOnline(Collection<String> devices, Presence.State state) {
    devices.forEach(
        one ->
            points.addOnline(
                one, circumstances.arrival().getAsLong(), state == Presence.State.ONLINE));

    presence =
        presence.with(
            devices.stream().filter(one -> one.isEmpty() || births.containsKey(one)).toList(),
            state);
  }
}
