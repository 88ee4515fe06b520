package io.sluice.storage.region.entry;

import io.sluice.common.path.StoredPatterns;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.defer.Sequel;
import io.sluice.storage.region.defer.Slice;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The bytes of a {@link Deferral} in a log entry, and of {@link Deferrals} in a manifest. */
public final class DeferralFields {
  private static final int DEFER = 1;
  private static final int RESUME = 2;
  private static final int ADD_SLICE = 3;
  private static final int SET_SEQUEL = 4;
  private static final int DEFER_HISTORY = 5;
  private static final int DIVIDE = 6;
  private static final int DEFER_UNCONFIRMED = 7;

  private DeferralFields() {}

  static void write(DataOutputStream out, Deferral change) throws IOException {
    if (change instanceof Deferral.Defer defer) {
      out.writeByte(defer.hasUnconfirmed() ? DEFER_UNCONFIRMED : DEFER);
      out.writeLong(defer.position());
      out.writeLong(defer.deliveredTo());
      if (defer.hasUnconfirmed()) {
        out.writeLong(defer.appliedTo());
      }
      out.writeInt(defer.classes().size());
      for (PriorityClass series : defer.classes()) {
        write(out, series);
      }
      out.writeBoolean(defer.keepsBulkOpen());
    } else if (change instanceof Deferral.AddSlice add) {
      out.writeByte(ADD_SLICE);
      out.writeLong(add.gapId());
      write(out, add.series());
      write(out, add.slice());
    } else if (change instanceof Deferral.SetSequel set) {
      out.writeByte(SET_SEQUEL);
      out.writeLong(set.stepIndex());
      SyncBytes.write(out, set.route());
      out.writeBoolean(set.postponed());
    } else if (change instanceof Deferral.DeferHistory history) {
      out.writeByte(DEFER_HISTORY);
      out.writeLong(history.stepIndex());
    } else if (change instanceof Deferral.Divide divide) {
      out.writeByte(DIVIDE);
      out.writeLong(divide.gapId());
      write(out, divide.series());
      EntryFields.writeText(out, StoredPatterns.write(divide.pattern()));
    } else {
      out.writeByte(RESUME);
    }
  }

  /** Writes the whole state of a pipe. */
  public static void write(DataOutputStream out, Deferrals all, boolean flagsHistory)
      throws IOException {
    out.writeInt(all.gaps().size());
    for (Gap gap : all.gaps()) {
      out.writeLong(gap.id());
      write(out, gap.series());
      out.writeLong(gap.after());
      out.writeLong(gap.upTo());
      out.writeLong(gap.repeatedTo());
      out.writeInt(gap.slices().size());
      for (Slice slice : gap.slices()) {
        write(out, slice);
      }
      if (flagsHistory) {
        out.writeBoolean(gap.history());
      }
    }
    out.writeInt(all.sequels().size());
    for (Sequel sequel : all.sequels()) {
      out.writeLong(sequel.stepIndex());
      SyncBytes.write(out, sequel.route());
      out.writeLong(sequel.index());
    }
    out.writeLong(all.boundary());
  }

  private static void write(DataOutputStream out, PriorityClass series) throws IOException {
    EntryFields.writePatterns(out, series.priorities());
    out.writeInt(series.rank());
    out.writeLong(series.times().first());
    out.writeLong(series.times().last());
  }

  private static void write(DataOutputStream out, Slice slice) throws IOException {
    out.writeLong(slice.index());
    out.writeLong(slice.previous());
    out.writeLong(slice.doneTo());
    out.writeLong(slice.file().start());
    out.writeLong(slice.file().end());
    SyncBytes.write(out, slice.file().route());
    write(out, slice.from());
    out.writeBoolean(slice.until().isPresent());
    if (slice.until().isPresent()) {
      write(out, slice.until().get());
    }
  }

  private static void write(DataOutputStream out, Slice.Place place) throws IOException {
    EntryFields.writeText(out, place.series().device());
    EntryFields.writeText(out, place.series().measurement());
    out.writeLong(place.time());
  }

  static Deferral readChange(ByteBuffer in) throws IOException {
    int kind = in.get();
    return switch (kind) {
      case DEFER, DEFER_UNCONFIRMED -> {
        long position = in.getLong();
        yield new Deferral.Defer(
            position,
            in.getLong(),
            kind == DEFER ? position : in.getLong(),
            readList(in, DeferralFields::readClass),
            EntryFields.readFlag(in));
      }
      case RESUME -> new Deferral.Resume();
      case ADD_SLICE -> new Deferral.AddSlice(in.getLong(), readClass(in), readSlice(in));
      case SET_SEQUEL ->
          new Deferral.SetSequel(in.getLong(), readRoute(in), EntryFields.readFlag(in));
      case DEFER_HISTORY -> new Deferral.DeferHistory(in.getLong());
      case DIVIDE ->
          new Deferral.Divide(
              in.getLong(), readClass(in), StoredPatterns.read(EntryFields.readText(in)));
      default -> throw new IllegalArgumentException("deferral of unknown kind " + kind);
    };
  }

  /** Reads the whole state of a pipe. */
  public static Deferrals read(ByteBuffer in, boolean flagsHistory) throws IOException {
    return new Deferrals(
        readList(in, from -> readGap(from, flagsHistory)),
        readList(in, from -> new Sequel(from.getLong(), readRoute(from), from.getLong())),
        in.getLong());
  }

  private static Gap readGap(ByteBuffer in, boolean flagsHistory) throws IOException {
    return new Gap(
        in.getLong(),
        readClass(in),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        readList(in, DeferralFields::readSlice),
        flagsHistory && EntryFields.readFlag(in));
  }

  private static PriorityClass readClass(ByteBuffer in) {
    return new PriorityClass(
        EntryFields.readPatterns(in), in.getInt(), new TimeRange(in.getLong(), in.getLong()));
  }

  private static Slice readSlice(ByteBuffer in) throws IOException {
    return new Slice(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        new Slice.FileRange(in.getLong(), in.getLong(), readRoute(in)),
        readPlace(in),
        EntryFields.readFlag(in) ? Optional.of(readPlace(in)) : Optional.empty());
  }

  private static Slice.Place readPlace(ByteBuffer in) {
    return new Slice.Place(
        new SeriesKey(EntryFields.readText(in), EntryFields.readText(in)), in.getLong());
  }

  private static Route readRoute(ByteBuffer in) throws IOException {
    return SyncBytes.readRoute(new DataInputStream(new ByteBufferStream(in)));
  }

  private interface Item<T> {
    T read(ByteBuffer in) throws IOException;
  }

  private static <T> List<T> readList(ByteBuffer in, Item<T> item) throws IOException {
    List<T> items = new ArrayList<>();
    for (int left = EntryFields.readCount(in, Long.BYTES); left > 0; left--) {
      items.add(item.read(in));
    }
    return items;
  }
}
