package io.sluice.datanode.collector.state;

import io.sluice.common.value.Fields;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Gaps;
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
    writeLongs(out, progress.trustedRun(), progress.substitutedUntil());
  }

  static void write(DataOutput out, Subscription subscription) throws IOException {
    writeLongs(out, subscription.generation(), subscription.id());
    out.writeUTF(subscription.host().url());
    out.writeLong(subscription.host().startTime());
    Fields.writeTexts(out, subscription.host().namespaces());
    out.writeUTF(subscription.terms());
    Subscription.Timing timing = subscription.timing();
    writeLongs(out, timing.publishing(), timing.keepAlive(), timing.lifetime());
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
    }
    Fields.writeTexts(out, subscription.missing());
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
        version == 1 ? Ticks.NONE : in.readLong());
  }

  private static SortedMap<Long, Boolean> readMarks(DataInput in) throws IOException {
    SortedMap<Long, Boolean> marks = new TreeMap<>();
    for (long time : readList(in)) {
      marks.put(time, in.readBoolean());
    }
    return marks;
  }

  static Subscription readSubscription(DataInput in) throws IOException {
    return new Subscription(
        in.readLong(),
        in.readLong(),
        new Subscription.Host(in.readUTF(), in.readLong(), readTexts(in)),
        in.readUTF(),
        new Subscription.Timing(in.readLong(), in.readLong(), in.readLong()),
        in.readInt(),
        readItems(in),
        new TreeSet<>(readTexts(in)));
  }

  private static Map<Integer, Subscription.Item> readItems(DataInput in) throws IOException {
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
              in.readLong()));
    }
    return items;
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
