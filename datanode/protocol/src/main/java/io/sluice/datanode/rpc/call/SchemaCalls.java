package io.sluice.datanode.rpc.call;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.SessionSchema;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSCreateAlignedTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateMultiTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataResp;

/** Converts the calls about series to operations of the session's schema. */
final class SchemaCalls {
  private final ClientSession session;
  private final SeriesDefinitions definitions;

  SchemaCalls(ClientSession session, SeriesDefinitions definitions) {
    this.session = session;
    this.definitions = definitions;
  }

  private SessionSchema schema() {
    return session.current().schema();
  }

  TSStatus create(TSCreateTimeseriesReq request) throws StatusException {
    SeriesInfo series =
        series(request.path, request.dataType, request.encoding, request.compressor);
    SeriesProperties properties =
        definitions.properties(
            request.path,
            request.measurementAlias,
            request.tags,
            request.attributes,
            request.props);
    return Answers.of(schema().createSeries(List.of(series.with(properties))));
  }

  TSStatus create(TSCreateAlignedTimeseriesReq request) throws StatusException {
    RecordRequests.checkParallel(
        request.measurements, request.dataTypes, request.encodings, request.compressors);
    if (request.measurements.isEmpty()) {
      throw RecordRequests.illegal("there is no measurement to create");
    }
    List<SeriesInfo> series = new ArrayList<>();
    for (int i = 0; i < request.measurements.size(); i++) {
      series.add(
          definitions
              .ofNumbers(
                  request.prefixPath,
                  true,
                  request.measurements.get(i),
                  request.dataTypes.get(i),
                  request.encodings.get(i),
                  request.compressors.get(i))
              .with(
                  definitions.properties(
                      request.prefixPath,
                      at(request.measurementAlias, i),
                      at(request.tagsList, i),
                      at(request.attributesList, i),
                      null)));
    }
    return Answers.of(schema().createSeries(series));
  }

  TSStatus create(TSCreateMultiTimeseriesReq request) throws StatusException {
    RecordRequests.checkParallel(
        request.paths, request.dataTypes, request.encodings, request.compressors);
    List<WriteOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < request.paths.size(); i++) {
      try {
        SeriesInfo series =
            series(
                request.paths.get(i),
                request.dataTypes.get(i),
                request.encodings.get(i),
                request.compressors.get(i));
        SeriesProperties properties =
            definitions.properties(
                request.paths.get(i),
                at(request.measurementAliasList, i),
                at(request.tagsList, i),
                at(request.attributesList, i),
                at(request.propsList, i));
        outcomes.add(schema().createSeries(List.of(series.with(properties))));
      } catch (StatusException e) {
        outcomes.add(WriteOutcome.refused(e));
      }
    }
    return Answers.of(outcomes);
  }

  private SeriesInfo series(String path, int type, int encoding, int compression)
      throws StatusException {
    List<String> nodes = PathPattern.parse(LegalPath.of(path)).nodes();
    if (nodes.size() < 3) {
      throw new StatusException(StatusCode.ILLEGAL_PATH, path + " is not a legal path");
    }
    int last = nodes.size() - 1;
    return definitions.ofNumbers(
        String.join(".", nodes.subList(0, last)),
        false,
        nodes.get(last),
        type,
        encoding,
        compression);
  }

  /** Returns an element of an optional list, or null if the client omitted the list. */
  private static <T> T at(List<T> list, int index) throws StatusException {
    if (list == null || list.isEmpty()) {
      return null;
    } else if (index >= list.size()) {
      throw RecordRequests.illegal("the lists of the series have different lengths");
    }
    return list.get(index);
  }

  TSStatus deleteSeries(List<String> paths) throws StatusException {
    List<WriteOutcome> outcomes = schema().deleteSeries(paths);
    return outcomes.size() == 1 ? Answers.of(outcomes.get(0)) : Answers.of(outcomes);
  }

  /** Answers the schema requests of old JDBC drivers. */
  TSFetchMetadataResp metadata(TSFetchMetadataReq request) throws StatusException {
    TSFetchMetadataResp answer = new TSFetchMetadataResp(Answers.success());
    List<SeriesInfo> series;
    switch (request.type == null ? "" : request.type) {
      case "COLUMN" -> {
        series = schema().findSeries(request.columnPath);
        if (series.isEmpty()) {
          throw new StatusException(
              StatusCode.PATH_NOT_EXIST, "Path [" + request.columnPath + "] does not exist");
        }
        answer.setDataType(series.get(0).spec().type().name());
      }
      case "ALL_COLUMNS" -> {
        series = schema().findSeries(request.columnPath);
        answer.setColumnsList(series.stream().map(one -> one.key().path()).toList());
      }
      default ->
          throw new StatusException(
              StatusCode.UNSUPPORTED, "metadata of type " + request.type + " is not supported");
    }
    return answer;
  }
}
