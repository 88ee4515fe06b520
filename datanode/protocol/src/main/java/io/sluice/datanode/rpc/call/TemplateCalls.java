package io.sluice.datanode.rpc.call;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.SessionSchema;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.storage.point.SeriesSpec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.iotdb.service.rpc.thrift.TSAppendSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSDropSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryTemplateResp;
import org.apache.iotdb.service.rpc.thrift.TSSetSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSUnsetSchemaTemplateReq;

/** Calls about templates: the statements about them in another form. */
final class TemplateCalls {
  private final ClientSession session;
  private final SeriesDefinitions definitions;

  TemplateCalls(ClientSession session, SeriesDefinitions definitions) {
    this.session = session;
    this.definitions = definitions;
  }

  private SessionSchema schema() {
    return session.current().schema();
  }

  void create(TSCreateSchemaTemplateReq req) throws StatusException {
    ByteBuffer bytes = ByteBuffer.wrap(req.getSerializedTemplate());
    try {
      text(bytes); // the name once more
      boolean aligned = bytes.get() != 0;
      List<SeriesSpec> series = new ArrayList<>();
      while (bytes.hasRemaining()) {
        series.add(series(bytes));
      }
      // clients send them as a hash map has them
      series.sort(Comparator.comparing(SeriesSpec::measurement));
      schema().createTemplate(PathPattern.nameOf(req.name), aligned, series);
    } catch (BufferUnderflowException e) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER, "the template's bytes end too early", e);
    }
  }

  private SeriesSpec series(ByteBuffer bytes) throws StatusException {
    String parent = text(bytes);
    bytes.get(); // aligned, which the template has said already
    String name = text(bytes);
    if (!parent.isEmpty()) {
      throw new StatusException(
          StatusCode.UNSUPPORTED,
          "%s.%s: a template cannot contain nested measurements".formatted(parent, name));
    }
    return definitions.spec(name, bytes.get(), bytes.get(), bytes.get());
  }

  private static String text(ByteBuffer bytes) {
    int length = bytes.getInt();
    if (length < 0 || length > bytes.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] text = new byte[length];
    bytes.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }

  void append(TSAppendSchemaTemplateReq req) throws StatusException {
    RecordRequests.checkParallel(req.measurements, req.dataTypes, req.encodings, req.compressors);
    List<SeriesSpec> series = new ArrayList<>();
    for (int i = 0; i < req.measurements.size(); i++) {
      series.add(
          definitions.spec(
              req.measurements.get(i),
              req.dataTypes.get(i),
              req.encodings.get(i),
              req.compressors.get(i)));
    }
    schema().extendTemplate(PathPattern.nameOf(req.name), series);
  }

  void drop(TSDropSchemaTemplateReq req) throws StatusException {
    schema().dropTemplate(PathPattern.nameOf(req.templateName));
  }

  void set(TSSetSchemaTemplateReq req) throws StatusException {
    schema().setTemplate(PathPattern.nameOf(req.templateName), req.prefixPath);
  }

  void unset(TSUnsetSchemaTemplateReq req) throws StatusException {
    schema().unsetTemplate(PathPattern.nameOf(req.templateName), req.prefixPath);
  }

  TSQueryTemplateResp query(TSQueryTemplateReq req) throws StatusException {
    TSQueryTemplateResp answer = new TSQueryTemplateResp(Answers.success(), req.queryType);
    String name = PathPattern.nameOf(req.name);
    String any = name.isEmpty() || name.equals("*") ? null : name;
    switch (req.queryType) {
      case 0 ->
          answer.setCount(schema().showTemplates(new TemplateStatement.ShowNodes(name)).size());
      case 1, 2 ->
          answer.setResult(
              schema()
                  .showTemplates(new TemplateStatement.ShowNodes(name))
                  .contains(String.valueOf(req.measurement)));
      case 3 ->
          answer.setMeasurements(schema().showTemplates(new TemplateStatement.ShowNodes(name)));
      case 4 -> answer.setMeasurements(schema().showTemplates(new TemplateStatement.ShowAll()));
      case 5 ->
          answer.setMeasurements(schema().showTemplates(new TemplateStatement.ShowPaths(any)));
      case 6 ->
          answer.setMeasurements(
              schema().showTemplates(new TemplateStatement.ShowDevices(any, List.of("root"))));
      default ->
          throw new StatusException(
              StatusCode.UNSUPPORTED, "Unknown template query type %d".formatted(req.queryType));
    }
    return answer;
  }
}
