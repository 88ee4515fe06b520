package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Decodes one row of a plan node or of a WAL entry. Null values are left out. */
final class RowDecoder {
  private static final byte UNTYPED_TEXT = -1;
  private static final byte NULL = -2;
  private static final byte NULL_WITH_TYPE = -3;

  private final WireReader in;
  private final List<String> measurements = new ArrayList<>();
  private final List<TSDataType> types = new ArrayList<>();
  private final List<Object> values = new ArrayList<>();

  /** Values whose type the sender has not inferred. A row has these or typed values. */
  private final List<String> texts = new ArrayList<>();

  private RowDecoder(WireReader in) {
    this.in = in;
  }

  /** Reads what follows the timestamp and the device. */
  static void readPlanNode(WireReader in, String device, long time, Writes out)
      throws StatusException {
    RowDecoder row = new RowDecoder(in);
    row.readValues(readNames(in, in.readListSize(), in.readBoolean()));
    in.readBoolean(); // whether the values are untyped, which each of them has told
    row.addTo(out, device, in.readBoolean(), time);
  }

  static void readWalEntry(WireReader in, Writes out) throws StatusException {
    long time = in.readLong();
    String device = in.readString();
    RowDecoder row = new RowDecoder(in);
    row.readValues(readNames(in, in.readListSize(), true));
    row.addTo(out, device, in.readBoolean(), time);
  }

  /** Reads the measurements of a row or a tablet, as schemas or as bare names. */
  static List<String> readNames(WireReader in, int count, boolean asSchemas)
      throws StatusException {
    List<String> names = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      names.add(asSchemas ? Column.read(in).name() : in.readString());
    }
    return names;
  }

  private void readValues(List<String> names) throws StatusException {
    for (String name : names) {
      switch (in.peekByte()) {
        case NULL -> in.skip(1);
        case NULL_WITH_TYPE -> in.skip(2);
        case UNTYPED_TEXT -> {
          in.skip(1);
          measurements.add(name);
          texts.add(new String(in.readArray(in.readInt()), StandardCharsets.UTF_8));
        }
        default -> {
          TSDataType type = in.readType();
          measurements.add(name);
          types.add(type);
          values.add(readValue(type));
        }
      }
    }
  }

  private Object readValue(TSDataType type) throws StatusException {
    return switch (type) {
      case BOOLEAN -> in.readBoolean();
      case INT32, DATE -> in.readInt();
      case INT64, TIMESTAMP -> in.readLong();
      case FLOAT -> Float.intBitsToFloat(in.readInt());
      case DOUBLE -> Double.longBitsToDouble(in.readLong());
      default -> new Binary(in.readArray(in.readInt()));
    };
  }

  private void addTo(Writes out, String device, boolean aligned, long time) throws StatusException {
    if (texts.isEmpty()) {
      out.add(new TypedRow(device, aligned, time, measurements, types, values));
    } else if (values.isEmpty()) {
      out.add(new TextRow(device, aligned, time, measurements, texts));
    } else {
      throw malformed("a row has both typed and untyped values");
    }
  }
}
