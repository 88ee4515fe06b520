package io.sluice.sim.sync;

import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * One point of a series, and its encoding in changesets.
 *
 * @param value unique within a history; later writes have higher values
 */
record Point(Place place, long value) {
  static final int SERIES = 6;
  static final int TIMES = 4;
  static final int BYTES = 20;

  /** The series and time of a value. */
  record Place(int series, long time) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int bySeries = Integer.compare(series, other.series);
      return bySeries != 0 ? bySeries : Long.compare(time, other.time);
    }

    SeriesKey key() {
      return Point.key(series);
    }
  }

  static String device(int series) {
    return "root.e.d" + series;
  }

  static SeriesKey key(int series) {
    return new SeriesKey(device(series), "s");
  }

  /**
   * The series as a client of the receiver may create it, with a type that conflicts with the
   * sender's.
   */
  static SeriesInfo contrary(int series) {
    return info(series, TSDataType.TEXT);
  }

  static SeriesInfo info(int series) {
    return info(series, TSDataType.INT64);
  }

  private static SeriesInfo info(int series, TSDataType type) {
    var spec =
        new SeriesSpec(
            key(series).measurement(), type, TSEncoding.PLAIN, CompressionType.UNCOMPRESSED);
    return new SeriesInfo(device(series), false, spec);
  }

  /** Returns this point as a column of streamed rows. */
  SeriesPoints column() {
    return new SeriesPoints(
        info(place.series).stored(), new long[] {place.time}, new long[] {value}, 1);
  }

  /** Reverses {@link #column}. */
  static Point of(SeriesPoints column) {
    String device = column.series().device();
    int series = Integer.parseInt(device.substring(device.lastIndexOf('d') + 1));
    return new Point(new Place(series, column.times()[0]), ((long[]) column.values())[0]);
  }

  static byte[] bytes(List<Point> points) {
    ByteBuffer bytes = ByteBuffer.allocate(points.size() * BYTES);
    points.forEach(
        point -> bytes.putInt(point.place.series).putLong(point.place.time).putLong(point.value));
    return bytes.array();
  }

  /**
   * @return the readable points of {@code content}; all of them, unless it is corrupt
   */
  static List<Point> read(byte[] content) {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    List<Point> points = new ArrayList<>();
    while (bytes.remaining() >= BYTES) {
      int series = bytes.getInt();
      long time = bytes.getLong();
      points.add(new Point(new Place(series, time), bytes.getLong()));
    }
    return points;
  }
}
