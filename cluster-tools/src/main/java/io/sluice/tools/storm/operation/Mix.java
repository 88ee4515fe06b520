package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Prefix;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.WriteBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The random choices of one seed. Seeds differ in their activities, weights, sizes and number of
 * paths, because some faults show only when other activities are absent or when many steps meet at
 * the same few points. Not thread-safe.
 */
public final class Mix {
  private static final List<Integer> WRITE_BYTES_LIMITS =
      List.of(1 << 10, 256 << 10, 2 << 20, 20 << 20);
  private static final int ACTIVITY_PERCENT = 70;
  private static final int WEIGHT_FACTOR_MAX = 3;
  private static final int MEASUREMENTS_MAX = 10;

  /** Writes, deletions and pipes begin this close together, so that they overlap. */
  private static final int OFFSET_MS_MAX = 2_000;

  private final SplittableRandom random;
  private final Topology topology;

  /** Each activity as many times as its weight. */
  private final List<Activity> weighted = new ArrayList<>();

  private final Map<List<?>, List<Integer>> indexesLeft = new HashMap<>();
  private final int databases;
  private final int devices;
  private final int measurements;
  private final int writeBytesMax;
  private final int alignedPercent;
  private final int textPercent;
  private final int pastPercent;
  private int newDatabases;
  private int prefixes;

  /** Creates the choices of a seed; writes are always among the activities. */
  public Mix(long seed, Topology topology, Set<Activity> activities) {
    this.random = new SplittableRandom(seed);
    this.topology = topology;
    databases = between(1, 3);
    devices = between(1, 3);
    measurements = between(2, MEASUREMENTS_MAX);
    writeBytesMax = oneOf(WRITE_BYTES_LIMITS);
    alignedPercent = oneOf(List.of(0, 50, 50, 100));
    textPercent = oneOf(List.of(0, 20, 50));
    pastPercent = oneOf(List.of(20, 50, 80));
    for (Activity activity : Activity.values()) {
      if (activity == Activity.WRITE || activities.contains(activity)) {
        int factor = 1 + randomOf(seed, "weight of " + activity).nextInt(WEIGHT_FACTOR_MAX);
        weighted.addAll(Collections.nCopies(activity.weight() * factor, activity));
      }
    }
  }

  /** Returns the activities of a seed for which the command line names none. */
  public static Set<Activity> activitiesOf(long seed) {
    Set<Activity> activities = EnumSet.of(Activity.WRITE);
    for (Activity activity : Activity.values()) {
      if (activity != Activity.FULL_DISK
          && randomOf(seed, activity.toString()).nextInt(100) < ACTIVITY_PERCENT) {
        activities.add(activity);
      }
    }
    return activities;
  }

  /** Returns a separate generator for each purpose, so that a new activity disturbs no other. */
  public static SplittableRandom randomOf(long seed, String purpose) {
    return new SplittableRandom(seed ^ ((long) purpose.hashCode() << Integer.SIZE));
  }

  /** Draws the operations of {@code count} activities that are allowed under the conditions. */
  List<Operation> operations(int count, Activity.Scope conditions) {
    List<Activity> allowed = weighted.stream().filter(one -> one.allowedIn(conditions)).toList();
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      operations.addAll(oneOf(allowed).draw(this));
    }
    return operations;
  }

  /** Returns an activity of this seed that kills nodes, or KILL if it has none. */
  Activity killingActivity() {
    List<Activity> killing =
        Stream.of(Activity.KILL, Activity.KILL_AFTER_WRITE).filter(weighted::contains).toList();
    return killing.isEmpty() ? Activity.KILL : oneOf(killing);
  }

  boolean has(Activity activity) {
    return weighted.contains(activity);
  }

  /** Returns the prefix of the next pipe: that of the previous pipe, or one that is new. */
  Prefix nextPrefix() {
    if (has(Activity.PREFIX) && percent(prefixes == 0 ? 75 : 35)) {
      prefixes++;
    }
    if (prefixes == 0) {
      return Prefix.NONE;
    }
    return new Prefix((prefixes % 2 == 0 ? "root.fleet.site" : "root.site") + prefixes);
  }

  Topology topology() {
    return topology;
  }

  NodeName edgeNode() {
    return oneOf(topology.dataNodesOf(Side.EDGE));
  }

  /** Returns another DataNode of the edge, unless there is only one. */
  NodeName edgeNodeOtherThan(NodeName node) {
    List<NodeName> others = new ArrayList<>(topology.dataNodesOf(Side.EDGE));
    others.remove(node);
    return others.isEmpty() ? node : oneOf(others);
  }

  NodeName cloudNode() {
    return oneOf(topology.dataNodesOf(Side.CLOUD));
  }

  String device() {
    String kind = percent(alignedPercent) ? WriteBatch.ALIGNED_PREFIX : "plain";
    return "root.db" + random.nextInt(databases) + "." + kind + random.nextInt(devices);
  }

  /** Returns a device with this device's name in a database that no earlier step has used. */
  String inNewDatabase(String device) {
    newDatabases++;
    return "root.new" + newDatabases + device.substring(device.lastIndexOf('.'));
  }

  static String databaseOf(String device) {
    return device.substring(0, device.lastIndexOf('.'));
  }

  /** Returns the measurements that this seed uses for ordinary writes. */
  List<String> measurements() {
    return IntStream.range(0, measurements).mapToObj(i -> "s" + i).toList();
  }

  /** Returns a path or a pattern that matches one or more series of the device. */
  String pattern(String device) {
    String measurement = oneOf(measurements());
    return oneOf(
        List.of(
            device + "." + measurement,
            device + ".*",
            databaseOf(device) + ".**",
            inEveryDatabase(device),
            "root.**." + measurement));
  }

  /** Returns a pattern for the series of all devices with this device's name. */
  static String inEveryDatabase(String device) {
    return namesakes(device) + ".*";
  }

  /** Returns a pattern for all devices with this device's name. */
  static String namesakes(String device) {
    return "root.*" + device.substring(device.lastIndexOf('.'));
  }

  long timeMs() {
    return topology.ticks(percent(pastPercent) ? StormModel.PAST_MS : StormModel.FUTURE_MS)
        + offsetMs();
  }

  int offsetMs() {
    return logUniform(OFFSET_MS_MAX) - 1;
  }

  /** Returns the timestamps of a deletion: a few, all earlier ones, or all. */
  Interval deletedTimes() {
    long timeMs = timeMs();
    return oneOf(
        List.of(
            Interval.of(timeMs, logUniform(OFFSET_MS_MAX)),
            Interval.of(timeMs, logUniform(OFFSET_MS_MAX)),
            new Interval(0, timeMs),
            Interval.ALL));
  }

  int writeBytes() {
    return percent(10) ? writeBytesMax : logUniform(writeBytesMax);
  }

  boolean longTexts() {
    return percent(textPercent);
  }

  boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  /** Returns a number from {@code min} to {@code max}, both inclusive. */
  int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  /** Returns a number from 1 to {@code max}; each order of magnitude is equally likely. */
  int logUniform(int max) {
    return (int) StrictMath.pow(max + 1.0, random.nextDouble());
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns at least one of the choices, and about half of them. */
  <T> List<T> someOf(List<T> choices) {
    T certain = oneOf(choices);
    return choices.stream().filter(choice -> choice.equals(certain) || percent(35)).toList();
  }

  /** Returns each of the choices once, in random order, before it repeats any. */
  <T> T inTurn(List<T> choices) {
    List<Integer> left = indexesLeft.computeIfAbsent(choices, key -> new ArrayList<>());
    if (left.isEmpty()) {
      IntStream.range(0, choices.size()).forEach(left::add);
    }
    return choices.get(left.remove(/* index */ random.nextInt(left.size())));
  }

  @Override
  public String toString() {
    return databases
        + " databases, "
        + measurements
        + " measurements, writes of up to "
        + (writeBytesMax >> 10)
        + " KB, "
        + alignedPercent
        + "% aligned, "
        + textPercent
        + "% long texts";
  }
}
