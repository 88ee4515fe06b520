package io.sluice.common.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.path.PathPattern;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * A watched device, or a watched series of one.
 *
 * @param device its path at the edge
 * @param series the measurement; empty for the device itself
 * @param limitMs see {@link Cadence#storedLimitMs}
 * @param quietMs the time since its latest reading; 0 unless it is quiet and the edge knows that
 *     time
 * @param ageMs for how long a device has been observed; 0 unless it is {@link State#LEARNING}
 */
public record DeviceEntry(
    String device,
    String series,
    State state,
    Source source,
    long limitMs,
    long quietMs,
    long ageMs) {

  /** The limit of the {@linkplain #weightOf weights} of one list, which then fits into a frame. */
  public static final int WEIGHT_MAX = 600_000;

  static final int ENCODED_BYTES_MAX = 1_000_000;

  private static final int NAME_CHARS_MAX = 1_000;

  private static final int FIXED_WEIGHT = 18;
  private static final int PLAIN_BYTES_MAX = 2 * WEIGHT_MAX;

  /** The codes are sent and stored. */
  public enum State {
    DELIVERING(1),

    /** Nothing is stored. This and the next three states are quiet. */
    SILENT(2),

    /** The stored values have timestamps that are not new. */
    OLD_TIMES(3),
    BAD_QUALITY(4),

    /** Its source says that it is disconnected. */
    OFFLINE(5),

    /** It is no longer watched. */
    RETIRED(6),

    /** An irregular device that is not watched yet. */
    LEARNING(7);

    private final int code;

    State(int code) {
      this.code = code;
    }

    public boolean isQuiet() {
      return this != DELIVERING && isWatched();
    }

    public boolean isWatched() {
      return this != RETIRED && this != LEARNING;
    }
  }

  /** Where the values come from. The codes are sent and stored. */
  public enum Source {
    /** Only a new value is a reading. */
    PLAIN(1),

    /** The series are held, and their source writes {@code @online}. */
    ANNOUNCED(2),

    /** The series are held, and their source also writes {@code @sequence}. */
    COLLECTED(3);

    private final int code;

    Source(int code) {
      this.code = code;
    }
  }

  /** Returns whether an entry can have this path. Other series are not watched. */
  static boolean canName(String path) {
    return path.length() <= NAME_CHARS_MAX && path.indexOf('\0') < 0;
  }

  public boolean isDevice() {
    return series.isEmpty();
  }

  /** Returns the path of the device or of the series. */
  public String path() {
    return isDevice() ? device : device + "." + series;
  }

  /** Returns a key by which the series of a device follow it. */
  public String key() {
    return deviceKey() + series;
  }

  /** Returns the key of its device. */
  public String deviceKey() {
    return device + '\0';
  }

  public DeviceEntry with(State other, long otherQuietMs) {
    return new DeviceEntry(device, series, other, source, limitMs, otherQuietMs, ageMs);
  }

  public int weight() {
    return weightOf(isDevice() ? device : series);
  }

  /** Returns about how many bytes a device or a series adds to a list before its compression. */
  static int weightOf(String name) {
    return FIXED_WEIGHT + name.getBytes(UTF_8).length;
  }

  /** Returns the compressed form of a list, which is empty for an empty list. */
  public static ByteBuffer encode(List<DeviceEntry> entries) {
    return entries.isEmpty() ? ByteBuffer.allocate(0) : Fields.compress(out -> write(out, entries));
  }

  /** Reads the bytes of another cluster, and throws if they are malformed or exceed the limit. */
  public static List<DeviceEntry> decode(ByteBuffer bytes) throws IOException {
    return bytes.hasRemaining() ? read(Fields.decompress(bytes, PLAIN_BYTES_MAX)) : List.of();
  }

  /** Writes a list in which the entries of a device are adjacent. */
  public static void write(DataOutput out, List<DeviceEntry> entries) throws IOException {
    out.writeInt(entries.size());
    String previous = "";
    for (DeviceEntry entry : entries) {
      out.writeUTF(entry.device.equals(previous) ? "" : entry.device);
      out.writeUTF(entry.series);
      out.writeByte(entry.state.code);
      out.writeByte(entry.source.code);
      out.writeInt(seconds(entry.limitMs));
      out.writeInt(seconds(entry.quietMs));
      out.writeInt(seconds(entry.ageMs));
      previous = entry.device;
    }
  }

  private static int seconds(long ms) {
    return (int) Math.min(Integer.MAX_VALUE, ms / 1_000);
  }

  /** Reads the result of {@link #write}. */
  public static List<DeviceEntry> read(DataInput in) throws IOException {
    List<DeviceEntry> entries = new ArrayList<>();
    String device = "";
    for (int left = in.readInt(); left > 0; left--) {
      String named = in.readUTF();
      device = named.isEmpty() && !entries.isEmpty() ? device : checked(named);
      String series = in.readUTF();
      entries.add(
          new DeviceEntry(
              device,
              series.isEmpty() ? series : checkedSeries(series),
              coded(in, State.values(), state -> state.code),
              coded(in, Source.values(), source -> source.code),
              1_000L * Math.max(0, in.readInt()),
              1_000L * Math.max(0, in.readInt()),
              1_000L * Math.max(0, in.readInt())));
    }
    return entries;
  }

  private static String checked(String device) throws IOException {
    if (!device.startsWith("root.") || nodes(device).size() < 2) {
      throw new IOException("a device has a malformed path");
    }
    return device;
  }

  private static String checkedSeries(String series) throws IOException {
    if (nodes(series).size() != 1) {
      throw new IOException("a series has a malformed name");
    }
    return series;
  }

  private static List<String> nodes(String path) {
    try {
      return canName(path) ? PathPattern.split(path) : List.of();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  private static <E> E coded(DataInput in, E[] values, ToIntFunction<E> codeOf) throws IOException {
    int code = in.readUnsignedByte();
    for (E value : values) {
      if (codeOf.applyAsInt(value) == code) {
        return value;
      }
    }
    throw new IOException("a device has the unknown code " + code);
  }
}
