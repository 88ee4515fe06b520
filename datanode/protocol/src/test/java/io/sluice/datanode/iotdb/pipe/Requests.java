package io.sluice.datanode.iotdb.pipe;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.ReadWriteIOUtils;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.MeasurementSchema;

/** Builds the requests of a sender with the published TsFile library, as IoTDB does. */
public final class Requests {
  private Requests() {}

  /** Returns a handshake of 2.x. */
  public static TPipeTransferReq handshake(String clusterId, String user, String password)
      throws IOException {
    return of(
        Request.HANDSHAKE_V2,
        Map.of(
            "timestampPrecision", "ms",
            "clusterID", clusterId,
            "username", user,
            "password", password));
  }

  /** Returns a raw tablet with one point of the INT64 series {@code s}. */
  public static TPipeTransferReq point(String device, long timeMs, long value) throws IOException {
    return of(Request.RAW_TABLET_V2, tablet(device, timeMs, value), false, null);
  }

  static Tablet tablet(String device, long timeMs, long value) {
    Tablet tablet = new Tablet(device, List.of(new MeasurementSchema("s", TSDataType.INT64)));
    tablet.addTimestamp(0, timeMs);
    tablet.addValue("s", 0, value);
    return tablet;
  }

  /** Returns a piece of a TsFile. */
  public static TPipeTransferReq piece(String name, long offset, byte[] bytes) throws IOException {
    return of(Request.FILE_PIECE, name, offset, new Binary(bytes));
  }

  /** Returns the seal of a TsFile without deletions. */
  public static TPipeTransferReq seal(String name, long length) throws IOException {
    return of(Request.FILE_SEAL, name, length);
  }

  /** Returns the plan node that deletes all points of the patterns. */
  public static TPipeTransferReq deletion(String... patterns) throws IOException {
    List<Object> parts = new ArrayList<>(List.of((short) 44, patterns.length));
    for (String pattern : patterns) {
      List<String> nodes = List.of(pattern.split("\\.", -1));
      parts.addAll(List.of((byte) 2, false, false, false, nodes.size()));
      parts.addAll(nodes);
    }
    parts.addAll(List.of(Long.MIN_VALUE, Long.MAX_VALUE, "id", 0));
    return of(Request.PLAN, parts.toArray());
  }

  static TPipeTransferReq of(short type, Object... parts) throws IOException {
    return new TPipeTransferReq(Request.VERSION, type, ByteBuffer.wrap(bytes(parts)));
  }

  /** Serializes each part by its class. An array is copied, and null is an absent string. */
  @SuppressWarnings("unchecked")
  static byte[] bytes(Object... parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Object part : parts) {
      switch (part) {
        case Tablet tablet -> tablet.serialize(out);
        case Map<?, ?> map -> ReadWriteIOUtils.write((Map<String, String>) map, out);
        case Binary binary -> ReadWriteIOUtils.write(binary, out);
        case byte[] raw -> out.write(raw);
        case Boolean flag -> out.writeBoolean(flag);
        case Byte number -> out.writeByte(number);
        case Short number -> out.writeShort(number);
        case Integer number -> out.writeInt(number);
        case Long number -> out.writeLong(number);
        case null, default -> ReadWriteIOUtils.write((String) part, out);
      }
    }
    return bytes.toByteArray();
  }
}
