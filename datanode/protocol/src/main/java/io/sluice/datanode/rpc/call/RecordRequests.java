package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Records of client calls as rows: each value is its type's number and its big-endian bytes. */
final class RecordRequests {
  private static final byte NULL_VALUE = -2;

  private final SeriesDefinitions definitions;

  RecordRequests(SeriesDefinitions definitions) {
    this.definitions = definitions;
  }

  TypedRow row(TSInsertRecordReq request) throws StatusException {
    if (request.isSetIsWriteToTable() && request.isIsWriteToTable()) {
      throw new StatusException(
          StatusCode.UNSUPPORTED, "The table model is not supported. Use the tree model.");
    }
    return row(
        request.prefixPath,
        request.isAligned,
        request.timestamp,
        request.measurements,
        request.values);
  }

  TypedRow row(
      String device, boolean aligned, long time, List<String> measurements, ByteBuffer values)
      throws StatusException {
    if (values == null) {
      throw illegal("a record without values");
    }
    ByteBuffer in = values.slice();
    List<TSDataType> types = new ArrayList<>(measurements.size());
    List<Object> row = new ArrayList<>(measurements.size());
    try {
      for (int i = 0; i < measurements.size(); i++) {
        byte number = in.get();
        TSDataType type = number == NULL_VALUE ? null : definitions.type(number);
        types.add(type);
        row.add(type == null ? null : value(type, in));
      }
    } catch (BufferUnderflowException e) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER, "the values of a record end too early", e);
    }
    if (in.hasRemaining()) {
      throw illegal(in.remaining() + " bytes follow the values of a record");
    }
    return new TypedRow(device, aligned, time, measurements, types, row);
  }

  /** Returns the common length of the lists. */
  static int checkParallel(List<?> first, List<?>... others) throws StatusException {
    for (List<?> other : others) {
      if (other.size() != first.size()) {
        throw illegal("the lists of the records have different lengths");
      }
    }
    return first.size();
  }

  private static Object value(TSDataType type, ByteBuffer in) throws StatusException {
    return switch (type) {
      case BOOLEAN -> in.get() != 0;
      case INT32, DATE -> in.getInt();
      case INT64, TIMESTAMP -> in.getLong();
      case FLOAT -> in.getFloat();
      case DOUBLE -> in.getDouble();
      default -> {
        int lengthBytes = in.getInt();
        if (lengthBytes < 0 || lengthBytes > in.remaining()) {
          throw illegal("a text of " + lengthBytes + " bytes in a record of fewer");
        }
        byte[] bytes = new byte[lengthBytes];
        in.get(bytes);
        yield new Binary(bytes);
      }
    };
  }

  static StatusException illegal(String text) {
    return new StatusException(StatusCode.ILLEGAL_PARAMETER, text);
  }
}
