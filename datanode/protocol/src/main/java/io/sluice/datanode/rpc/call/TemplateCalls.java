package io.sluice.datanode.rpc.call;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.rights.StatementNeeds;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.datanode.template.TemplateStatements;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TCreateTimeseriesUsingSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSAppendSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSDropSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSPruneSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryTemplateResp;
import org.apache.iotdb.service.rpc.thrift.TSSetSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSUnsetSchemaTemplateReq;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Calls about templates: the statements about them in another form. */
abstract class TemplateCalls extends RefusedCalls {
  /** So that a list of devices does not come near what clients take in one reply. */
  private static final int NAMES_BYTES_MAX = 24 << 20;

  final CallGuard guard;
  private final ClientSession session;
  private final StatementExecutor statements;
  private final SeriesDefinitions definitions;

  TemplateCalls(
      ClientConnection connection,
      CallGuard guard,
      ClientSession session,
      StatementExecutor statements) {
    super(connection);
    this.guard = guard;
    this.session = session;
    this.statements = statements;
    this.definitions = statements.definitions();
  }

  private TemplateStatements templates(Need need) throws StatusException {
    return statements.allowed(session.user(), need).templates();
  }

  private StatementResult execute(TemplateStatement statement) throws StatusException {
    return templates(StatementNeeds.of(statement, session.user())).execute(statement);
  }

  @FunctionalInterface
  private interface Change {
    void run() throws StatusException;
  }

  private TSStatus changed(String call, long sessionId, Change change) {
    return guard.status(
        call,
        sessionId,
        () -> {
          change.run();
          return Answers.success();
        });
  }

  // ---- the templates themselves

  @Override
  public TSStatus createSchemaTemplate(TSCreateSchemaTemplateReq req) {
    return changed(
        "createSchemaTemplate",
        req.sessionId,
        () -> {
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
            templates(Need.of(Privilege.UPDATE_TEMPLATE)).create(name(req.name), aligned, series);
          } catch (BufferUnderflowException e) {
            throw new StatusException(
                StatusCode.ILLEGAL_PARAMETER, "the template's bytes end too early", e);
          }
        });
  }

  private SeriesSpec series(ByteBuffer bytes) throws StatusException {
    String parent = text(bytes);
    bytes.get(); // aligned, which the template has said already
    String name = text(bytes);
    if (!parent.isEmpty()) {
      throw new StatusException(
          StatusCode.UNSUPPORTED,
          "%s.%s: the measurements of a template have no nodes above them".formatted(parent, name));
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

  @Override
  public TSStatus appendSchemaTemplate(TSAppendSchemaTemplateReq req) {
    return changed(
        "appendSchemaTemplate",
        req.sessionId,
        () -> {
          WriteCalls.checkParallel(req.measurements, req.dataTypes, req.encodings, req.compressors);
          List<SeriesSpec> series = new ArrayList<>();
          for (int i = 0; i < req.measurements.size(); i++) {
            series.add(
                definitions.spec(
                    req.measurements.get(i),
                    req.dataTypes.get(i),
                    req.encodings.get(i),
                    req.compressors.get(i)));
          }
          templates(Need.of(Privilege.UPDATE_TEMPLATE)).extend(name(req.name), series);
        });
  }

  /** As in IoTDB, a template only grows. */
  @Override
  public TSStatus pruneSchemaTemplate(TSPruneSchemaTemplateReq req) {
    return Answers.of(StatusCode.UNSUPPORTED, "measurements of a template cannot be removed");
  }

  @Override
  public TSStatus dropSchemaTemplate(TSDropSchemaTemplateReq req) {
    return changed(
        "dropSchemaTemplate",
        req.sessionId,
        () -> execute(new TemplateStatement.Drop(name(req.templateName))));
  }

  // ---- where they are used

  @Override
  public TSStatus setSchemaTemplate(TSSetSchemaTemplateReq req) {
    return changed(
        "setSchemaTemplate",
        req.sessionId,
        () -> execute(new TemplateStatement.Set(name(req.templateName), nodes(req.prefixPath))));
  }

  @Override
  public TSStatus unsetSchemaTemplate(TSUnsetSchemaTemplateReq req) {
    return changed(
        "unsetSchemaTemplate",
        req.sessionId,
        () -> execute(new TemplateStatement.Unset(name(req.templateName), nodes(req.prefixPath))));
  }

  @Override
  public TSStatus createTimeseriesUsingSchemaTemplate(TCreateTimeseriesUsingSchemaTemplateReq req) {
    return changed(
        "createTimeseriesUsingSchemaTemplate",
        req.sessionId,
        () -> {
          List<String> devices = new ArrayList<>();
          for (String device : req.devicePathList) {
            devices.add(LegalPath.of(device));
          }
          templates(
                  Need.on(
                      Privilege.APPLY_TEMPLATE,
                      () -> devices.stream().map(PathPattern::parse).toList()))
              .use(devices);
        });
  }

  private static List<String> nodes(String path) throws StatusException {
    return PathPattern.split(LegalPath.of(path));
  }

  /** Clients may send the back-quotes that a name has in SQL. */
  private static String name(String text) {
    boolean quoted = text.length() > 2 && text.startsWith("`") && text.endsWith("`");
    return quoted ? text.substring(1, text.length() - 1).replace("``", "`") : text;
  }

  // ---- lists

  @Override
  public TSQueryTemplateResp querySchemaTemplate(TSQueryTemplateReq req) {
    return guard.answer(
        "querySchemaTemplate",
        req.sessionId,
        () -> asked(req),
        status -> new TSQueryTemplateResp(status, req.queryType));
  }

  private TSQueryTemplateResp asked(TSQueryTemplateReq req) throws StatusException {
    TSQueryTemplateResp answer = new TSQueryTemplateResp(Answers.success(), req.queryType);
    String name = name(req.name);
    String any = name.isEmpty() || name.equals("*") ? null : name;
    switch (req.queryType) {
      case 0 -> answer.setCount(names(new TemplateStatement.ShowNodes(name)).size());
      case 1, 2 ->
          answer.setResult(
              names(new TemplateStatement.ShowNodes(name))
                  .contains(String.valueOf(req.measurement)));
      case 3 -> answer.setMeasurements(names(new TemplateStatement.ShowNodes(name)));
      case 4 -> answer.setMeasurements(names(new TemplateStatement.ShowAll()));
      case 5 -> answer.setMeasurements(names(new TemplateStatement.ShowPaths(any)));
      case 6 ->
          answer.setMeasurements(names(new TemplateStatement.ShowDevices(any, List.of("root"))));
      default ->
          throw new StatusException(
              StatusCode.UNSUPPORTED,
              "there is no question %d about templates".formatted(req.queryType));
    }
    return answer;
  }

  /** The first column of the answer. */
  private List<String> names(TemplateStatement show) throws StatusException {
    List<String> names = new ArrayList<>();
    long bytes = 0;
    try (RowBlocks blocks = ((StatementResult.Rows) execute(show)).blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        Column column = block.getColumn(0);
        for (int i = 0; i < block.getPositionCount(); i++) {
          byte[] name = column.getBinary(i).getValues();
          names.add(new String(name, StandardCharsets.UTF_8));
          bytes += name.length;
        }
        if (bytes > NAMES_BYTES_MAX) {
          throw new StatusException(
              StatusCode.UNSUPPORTED, "too many paths for one answer: ask with a SHOW statement");
        }
      }
    }
    return names;
  }
}
