package io.sluice.common.continuous;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The stored and transmitted form of a {@link ResultState}: {@code
 * docs/formats/confignode-records.md}.
 */
public final class ResultStateBytes {
  private ResultStateBytes() {}

  @FunctionalInterface
  private interface Element<T> {
    T read() throws IOException;
  }

  static void write(DataOutput out, ResultState state) throws IOException {
    out.writeUTF(state.stage().name());
    out.writeInt(state.regions().size());
    for (Map.Entry<UUID, ResultState.Region> region : state.regions().entrySet()) {
      out.writeLong(region.getKey().getMostSignificantBits());
      out.writeLong(region.getKey().getLeastSignificantBits());
      out.writeUTF(region.getValue().database());
      writeRange(out, region.getValue().rows());
      out.writeLong(region.getValue().firstIndex());
    }
    out.writeInt(state.departed().size());
    for (ResultState.Departed departed : state.departed()) {
      out.writeUTF(departed.database());
      writeRange(out, departed.rows());
      out.writeLong(departed.until());
    }
    out.writeInt(state.skipped().entries().size());
    for (SkippedWindows.Entry entry : state.skipped().entries()) {
      out.writeUTF(entry.cause().name());
      out.writeUTF(entry.targets().toString());
      out.writeInt(entry.windows().ranges().size());
      for (TimeRange range : entry.windows().ranges()) {
        writeRange(out, range);
      }
    }
    out.writeInt(state.excluded().size());
    for (PathPattern pattern : state.excluded()) {
      out.writeUTF(pattern.toString());
    }
    out.writeBoolean(state.request().isPresent());
    if (state.request().isPresent()) {
      writeRange(out, state.request().get().times());
      out.writeBoolean(state.request().get().force());
    }
  }

  private static void writeRange(DataOutput out, TimeRange range) throws IOException {
    out.writeLong(range.first());
    out.writeLong(range.last());
  }

  /** Reads the state that follows the other fields of a {@link QueryProgress}. */
  public static ResultState read(DataInput in) throws IOException {
    ResultState.Stage stage = ResultState.Stage.valueOf(in.readUTF());
    Map<UUID, ResultState.Region> regions = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      regions.put(
          new UUID(in.readLong(), in.readLong()),
          new ResultState.Region(in.readUTF(), readRange(in), in.readLong()));
    }
    return new ResultState(
        stage,
        regions,
        readList(in, () -> new ResultState.Departed(in.readUTF(), readRange(in), in.readLong())),
        new SkippedWindows(readList(in, () -> readSkipped(in))),
        readList(in, () -> PathPattern.parse(in.readUTF())),
        in.readBoolean()
            ? Optional.of(new ResultState.Recomputation(readRange(in), in.readBoolean()))
            : Optional.empty());
  }

  private static SkippedWindows.Entry readSkipped(DataInput in) throws IOException {
    return new SkippedWindows.Entry(
        SkippedWindows.Cause.valueOf(in.readUTF()),
        PathPattern.parse(in.readUTF()),
        new TimeSet(readList(in, () -> readRange(in))));
  }

  private static TimeRange readRange(DataInput in) throws IOException {
    return new TimeRange(in.readLong(), in.readLong());
  }

  private static <T> List<T> readList(DataInput in, Element<T> element) throws IOException {
    List<T> all = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      all.add(element.read());
    }
    return all;
  }
}
