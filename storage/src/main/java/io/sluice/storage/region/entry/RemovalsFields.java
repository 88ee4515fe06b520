package io.sluice.storage.region.entry;

import io.sluice.common.sync.SyncBytes;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DroppedPipe;
import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.PassedRange;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.RemovedOutages;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The bytes of {@link Removals}, in log entries and in manifests. */
public final class RemovalsFields {

  private RemovalsFields() {}

  public static void write(DataOutputStream out, Removals removals) throws IOException {
    out.writeInt(removals.freed().size());
    for (FreedRange range : removals.freed()) {
      out.writeLong(range.after());
      out.writeLong(range.last());
      EntryFields.writeRange(out, range.times());
      writeLongs(out, range.pipes().stream().mapToLong(Long::longValue).toArray());
      out.writeBoolean(range.checkpointed());
    }
    out.writeInt(removals.losses().size());
    for (Loss loss : removals.losses()) {
      EntryFields.writeText(out, loss.cause().name());
      out.writeLong(loss.pipe());
      out.writeLong(loss.after());
      out.writeLong(loss.last());
      EntryFields.writeRange(out, loss.times());
      out.writeLong(loss.atMs());
    }
    writeLongs(out, removals.replaced().stream().toArray());
    out.writeInt(removals.passed().size());
    for (PassedRange range : removals.passed()) {
      out.writeLong(range.after());
      out.writeLong(range.last());
      out.writeLong(range.sentAt());
    }
    out.writeInt(removals.dropped().size());
    for (DroppedPipe pipe : removals.dropped()) {
      out.writeLong(pipe.number());
      out.writeLong(pipe.destination());
      out.writeLong(pipe.createdAfter());
      out.writeLong(pipe.firstTime());
    }
    out.writeLong(removals.fetchedFrom());
    if (!removals.outages().isEmpty()) {
      Map<SeriesKey, RemovedOutages> sorted = new TreeMap<>(removals.outages());
      EntryFields.writeKeys(out, sorted.keySet());
      for (RemovedOutages outages : sorted.values()) {
        SyncBytes.write(out, outages.times());
      }
    }
  }

  /** Reads removals that have outages, which are of another kind of entry or record. */
  public static Removals readWithOutages(ByteBuffer in) {
    Removals removals = read(in);
    Map<SeriesKey, RemovedOutages> outages = new HashMap<>();
    for (SeriesKey series : EntryFields.readKeys(in)) {
      outages.put(
          series, new RemovedOutages(new TimeSet(readList(in, () -> EntryFields.readRange(in)))));
    }
    return removals.withOutages(outages);
  }

  /** Throws what {@link EntryFields} does on damage. */
  public static Removals read(ByteBuffer in) {
    return new Removals(
        readList(
            in,
            () ->
                new FreedRange(
                    in.getLong(),
                    in.getLong(),
                    EntryFields.readRange(in),
                    readList(in, in::getLong),
                    EntryFields.readFlag(in))),
        readList(
            in,
            () ->
                new Loss(
                    Loss.Cause.valueOf(EntryFields.readText(in)),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    EntryFields.readRange(in),
                    in.getLong())),
        new Fingerprints(
            LongStream.generate(in::getLong).limit(EntryFields.readCount(in, Long.BYTES))),
        readList(in, () -> new PassedRange(in.getLong(), in.getLong(), in.getLong())),
        readList(in, () -> new DroppedPipe(in.getLong(), in.getLong(), in.getLong(), in.getLong())),
        in.getLong());
  }

  private static void writeLongs(DataOutputStream out, long[] numbers) throws IOException {
    out.writeInt(numbers.length);
    for (long number : numbers) {
      out.writeLong(number);
    }
  }

  private static <T> List<T> readList(ByteBuffer in, Supplier<T> element) {
    List<T> all = new ArrayList<>();
    for (int left = EntryFields.readCount(in, Long.BYTES); left > 0; left--) {
      all.add(element.get());
    }
    return all;
  }
}
