package io.sluice.datanode.collector.state;

import io.sluice.common.value.Fields;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Gaps;
import io.sluice.datanode.collector.core.Identities;
import io.sluice.datanode.collector.core.Lateness;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The bytes of a collector's progress and subscription. */
final class StateCodec {
  private StateCodec() {}

  static void write(DataOutput out, Progress progress) throws IOException {
    out.writeUTF(progress.phase().name());
    writeLongs(
        out,
        progress.generation(),
        progress.sequence(),
        progress.confirmed(),
        progress.roundStart(),
        progress.delay());
    writeList(out, progress.offsets().recent());
    Gaps gaps = progress.gaps();
    writeLongs(
        out,
        progress.offsets().changedAt(),
        gaps.offlineFrom(),
        gaps.lostUntil(),
        gaps.last().start(),
        gaps.last().end());
    writeList(out, gaps.marked());
    writeList(out, gaps.unwritten().keySet());
    for (boolean online : gaps.unwritten().values()) {
      out.writeBoolean(online);
    }
    writeLongs(out, progress.trustedRun(), progress.substitutedUntil(), progress.verifiedAt());
  }

  static void write(DataOutput out, Subscription subscription) throws IOException {
    writeLongs(out, subscription.generation(), subscription.id());
    out.writeUTF(subscription.host().url());
    out.writeLong(subscription.host().startTime());
    Fields.writeTexts(out, subscription.host().namespaces());
    out.writeUTF(subscription.terms());
    Subscription.Timing timing = subscription.timing();
    writeLongs(
        out,
        timing.publishing(),
        timing.keepAlive(),
        timing.lifetime(),
        subscription.sessionTimeout());
    out.writeInt(subscription.nextHandle());
    out.writeInt(subscription.items().size());
    for (Map.Entry<Integer, Subscription.Item> entry : subscription.items().entrySet()) {
      Subscription.Item item = entry.getValue();
      Variable variable = item.variable();
      out.writeInt(entry.getKey());
      for (String text :
          List.of(variable.path(), variable.nodeId(), variable.device(), variable.measurement())) {
        out.writeUTF(text);
      }
      writeLongs(
          out, item.id(), item.since(), item.sampling(), item.queueSize(), item.firstMessage());
      out.writeInt(item.qualifier());
      out.writeInt(item.elements());
    }
    write(out, subscription.memory());
  }

  private static void write(DataOutput out, Subscription.Memory memory) throws IOException {
    Fields.writeTexts(out, memory.missing());
    Fields.writeTexts(out, memory.identities().rivals());
    Fields.writeTexts(out, memory.identities().secondPaths());
    Map<String, Identities.Binding> bindings = memory.identities().bindings();
    Fields.writeTexts(out, bindings.keySet());
    for (Identities.Binding binding : bindings.values()) {
      out.writeUTF(binding.nodeId());
      out.writeUTF(binding.name());
    }
    Fields.writeTexts(out, memory.lateness().byDevice().keySet());
    for (Lateness.Lag lag : memory.lateness().byDevice().values()) {
      out.writeLong(lag.duration());
      out.writeUTF(lag.witness());
      out.writeLong(lag.seenAt());
    }
    writeList(out, memory.lateness().starts());
  }

  static Progress readProgress(DataInput in, int version) throws IOException {
    Progress.Phase phase = Progress.Phase.valueOf(in.readUTF());
    return new Progress(
        in.readLong(),
        phase,
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        new ClockOffsets(readList(in), in.readLong()),
        new Gaps(
            in.readLong(),
            in.readLong(),
            new Gaps.Gap(in.readLong(), in.readLong()),
            readList(in),
            readMarks(in)),
        in.readLong(),
        version < 2 ? Ticks.NONE : in.readLong(),
        version < 3 ? Ticks.NONE : in.readLong());
  }

  private static SortedMap<Long, Boolean> readMarks(DataInput in) throws IOException {
    SortedMap<Long, Boolean> marks = new TreeMap<>();
    for (long time : readList(in)) {
      marks.put(time, in.readBoolean());
    }
    return marks;
  }

  static Subscription readSubscription(DataInput in, int version) throws IOException {
    return new Subscription(
        in.readLong(),
        in.readLong(),
        new Subscription.Host(in.readUTF(), in.readLong(), readTexts(in)),
        in.readUTF(),
        new Subscription.Timing(in.readLong(), in.readLong(), in.readLong()),
        version < 2 ? 0 : in.readLong(),
        in.readInt(),
        readItems(in, version),
        readMemory(in, version));
  }

  private static Subscription.Memory readMemory(DataInput in, int version) throws IOException {
    var missing = new TreeSet<>(readTexts(in));
    if (version < 2) {
      return new Subscription.Memory(missing, Identities.NONE, Lateness.NONE);
    }
    return new Subscription.Memory(
        missing,
        new Identities(
            new TreeSet<>(readTexts(in)),
            new TreeSet<>(readTexts(in)),
            readMap(in, one -> new Identities.Binding(one.readUTF(), one.readUTF()))),
        new Lateness(
            readMap(in, one -> new Lateness.Lag(one.readLong(), one.readUTF(), one.readLong())),
            readList(in)));
  }

  private static Map<Integer, Subscription.Item> readItems(DataInput in, int version)
      throws IOException {
    Map<Integer, Subscription.Item> items = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      items.put(
          in.readInt(),
          new Subscription.Item(
              new Variable(in.readUTF(), in.readUTF(), in.readUTF().intern(), in.readUTF()),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              version < 2 ? 0 : in.readInt(),
              version < 2 ? 0 : in.readInt()));
    }
    return items;
  }

  private static <T> Map<String, T> readMap(DataInput in, Fields.Reader<T> values)
      throws IOException {
    Map<String, T> map = new HashMap<>();
    for (String key : readTexts(in)) {
      map.put(key, values.read(in));
    }
    return map;
  }

  private static void writeLongs(DataOutput out, long... numbers) throws IOException {
    for (long number : numbers) {
      out.writeLong(number);
    }
  }

  private static void writeList(DataOutput out, Collection<Long> numbers) throws IOException {
    out.writeInt(numbers.size());
    for (long number : numbers) {
      out.writeLong(number);
    }
  }

  private static List<Long> readList(DataInput in) throws IOException {
    return Fields.readList(in, Integer.MAX_VALUE, DataInput::readLong);
  }

  private static List<String> readTexts(DataInput in) throws IOException {
    return Fields.readList(in, Integer.MAX_VALUE, DataInput::readUTF);
  }
}
