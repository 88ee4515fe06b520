package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.session.Tablet;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Converts the lines of one device to a tablet, which is much cheaper to write than rows. */
final class LineTablets {
  /** Each tablet is a log entry, while the rows of many devices share one. */
  private static final int ROWS_MIN = 8;

  private LineTablets() {}

  /**
   * Returns whether there are enough lines, with equal fields, ascending timestamps and no refused
   * field.
   */
  static boolean suits(List<Line> lines) {
    boolean suits = lines.size() >= ROWS_MIN && !lines.get(0).collides();
    for (int i = 1; suits && i < lines.size(); i++) {
      Line previous = lines.get(i - 1);
      Line line = lines.get(i);
      suits =
          line.time() > previous.time() && !line.collides() && line.fields.equals(previous.fields);
    }
    return suits;
  }

  static Tablet of(List<Line> lines) {
    Line first = lines.get(0);
    List<TSDataType> types = first.fields.types();
    ByteBuffer times = ByteBuffer.allocate(lines.size() * Long.BYTES);
    lines.forEach(line -> times.putLong(line.time()));
    int bytes = 0;
    for (int field = 0; field < types.size(); field++) {
      bytes += columnBytes(lines, field, types.get(field));
    }
    ByteBuffer values = ByteBuffer.allocate(bytes);
    for (int field = 0; field < types.size(); field++) {
      TSDataType type = types.get(field);
      for (Line line : lines) {
        if (type == TSDataType.TEXT) {
          values.putInt(line.texts[field].getLength()).put(line.texts[field].getValues());
        } else if (type == TSDataType.BOOLEAN) {
          values.put((byte) line.numbers[field]);
        } else {
          values.putLong(line.numbers[field]);
        }
      }
    }
    return new Tablet(
        first.device(),
        false,
        first.fields.names(),
        types,
        lines.size(),
        LogEntry.TabletLayout.PLAIN,
        times.flip(),
        values.flip());
  }

  private static int columnBytes(List<Line> lines, int field, TSDataType type) {
    return switch (type) {
      case TEXT ->
          lines.stream().mapToInt(line -> Integer.BYTES + line.texts[field].getLength()).sum();
      case BOOLEAN -> lines.size();
      default -> lines.size() * Long.BYTES;
    };
  }
}
