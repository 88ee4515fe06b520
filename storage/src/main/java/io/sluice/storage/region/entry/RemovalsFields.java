package io.sluice.storage.region.entry;

import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.PassedRange;
import io.sluice.storage.region.Removals;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
  }

  /** Throws what {@link EntryFields} does on damage. */
  public static Removals read(ByteBuffer in) {
    List<FreedRange> freed = new ArrayList<>();
    for (int left = EntryFields.readCount(in, Long.BYTES); left > 0; left--) {
      freed.add(
          new FreedRange(
              in.getLong(),
              in.getLong(),
              EntryFields.readRange(in),
              readLongs(in).boxed().toList(),
              EntryFields.readFlag(in)));
    }
    List<Loss> losses = new ArrayList<>();
    for (int left = EntryFields.readCount(in, Long.BYTES); left > 0; left--) {
      losses.add(
          new Loss(
              Loss.Cause.valueOf(EntryFields.readText(in)),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              EntryFields.readRange(in),
              in.getLong()));
    }
    var replaced = new Fingerprints(readLongs(in));
    List<PassedRange> passed = new ArrayList<>();
    for (int left = EntryFields.readCount(in, Long.BYTES); left > 0; left--) {
      passed.add(new PassedRange(in.getLong(), in.getLong(), in.getLong()));
    }
    return new Removals(freed, losses, replaced, passed);
  }

  private static void writeLongs(DataOutputStream out, long[] numbers) throws IOException {
    out.writeInt(numbers.length);
    for (long number : numbers) {
      out.writeLong(number);
    }
  }

  private static LongStream readLongs(ByteBuffer in) {
    long[] numbers = new long[EntryFields.readCount(in, Long.BYTES)];
    Arrays.setAll(numbers, i -> in.getLong());
    return Arrays.stream(numbers);
  }
}
