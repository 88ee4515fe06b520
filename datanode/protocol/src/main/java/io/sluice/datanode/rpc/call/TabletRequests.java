package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Tablet;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletsReq;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * Tablets of client calls: the bytes stay as they came, only what surrounds them is checked.
 * Whether they fit it is the region's to say, which reads them anyway.
 */
final class TabletRequests {
  private final SeriesDefinitions definitions;

  TabletRequests(SeriesDefinitions definitions) {
    this.definitions = definitions;
  }

  Tablet tablet(TSInsertTabletReq request) throws StatusException {
    if (request.isSetWriteToTable() && request.isWriteToTable()) {
      throw new StatusException(
          StatusCode.UNSUPPORTED, "The table model is not supported. Use the tree model.");
    }
    List<TSDataType> types = types(request.types);
    boolean encoded = request.isSetIsCompressed() && request.isIsCompressed();
    LogEntry.TabletLayout layout =
        encoded ? layout(request, types.size()) : LogEntry.TabletLayout.PLAIN;
    return new Tablet(
        request.prefixPath,
        request.isIsAligned(),
        request.measurements,
        types,
        request.size,
        layout,
        request.timestamps,
        request.values);
  }

  List<Tablet> tablets(TSInsertTabletsReq request) throws StatusException {
    int count = request.prefixPaths.size();
    if (request.measurementsList.size() != count
        || request.valuesList.size() != count
        || request.timestampsList.size() != count
        || request.typesList.size() != count
        || request.sizeList.size() != count) {
      throw illegal("the lists of the tablets have different lengths");
    }
    List<Tablet> tablets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      tablets.add(
          new Tablet(
              request.prefixPaths.get(i),
              request.isIsAligned(),
              request.measurementsList.get(i),
              types(request.typesList.get(i)),
              request.sizeList.get(i),
              LogEntry.TabletLayout.PLAIN,
              request.timestampsList.get(i),
              request.valuesList.get(i)));
    }
    return tablets;
  }

  private List<TSDataType> types(List<Integer> numbers) throws StatusException {
    List<TSDataType> types = new ArrayList<>(numbers.size());
    for (int number : numbers) {
      types.add(definitions.type(number));
    }
    return types;
  }

  private static LogEntry.TabletLayout layout(TSInsertTabletReq request, int columns)
      throws StatusException {
    List<Byte> numbers = request.encodingTypes == null ? List.of() : request.encodingTypes;
    if (numbers.size() != columns + 1) {
      throw illegal(numbers.size() + " encodings for the time and " + columns + " columns");
    }
    List<TSEncoding> encodings = new ArrayList<>();
    for (byte number : numbers) {
      encodings.add(encoding(number));
    }
    return new LogEntry.TabletLayout(true, encodings, compression(request.compressType));
  }

  private static TSEncoding encoding(byte number) throws StatusException {
    for (TSEncoding encoding : TSEncoding.values()) {
      if (encoding.serialize() == number) {
        return encoding;
      }
    }
    throw illegal("Unknown encoding number " + number);
  }

  private static CompressionType compression(byte number) throws StatusException {
    for (CompressionType compression : CompressionType.values()) {
      if (compression.serialize() == number) {
        return compression;
      }
    }
    throw illegal("Unknown compression number " + number);
  }

  private static StatusException illegal(String text) {
    return new StatusException(StatusCode.ILLEGAL_PARAMETER, text);
  }
}
