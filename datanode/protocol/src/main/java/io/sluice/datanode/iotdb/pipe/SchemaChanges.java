package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.session.SessionSchema;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.statement.SeriesStatement.Alteration;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the deletions and schema changes of one connection so that each can be repeated. A sender
 * transfers data, series and databases on separate connections, so the data may have created a
 * series before its definition arrives, and what is to be deleted may never have arrived.
 */
final class SchemaChanges {
  static final String TEMPLATES = "templates";
  static final String VIEWS = "views";

  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final IotdbSender sender;
  private final SeriesDefinitions definitions;
  private final Set<String> skippedKinds = new HashSet<>();

  /** The definition of a series. The alias is null for none. */
  record NewSeries(
      Column column, String alias, Map<String, String> tags, Map<String, String> attributes) {}

  SchemaChanges(IotdbSender sender, SeriesDefinitions definitions) {
    this.sender = sender;
    this.definitions = definitions;
  }

  static StatusException typeCannotChange() {
    return new StatusException(
        StatusCode.UNSUPPORTED,
        "Sluice cannot change the data type of a series. Create the pipe with"
            + " 'inclusion.exclusion'='schema.timeseries.ordinary.alter'.");
  }

  private SessionSchema schema() {
    return sender.session().schema();
  }

  /** Logs, once for each connection and kind, that something is acknowledged but not applied. */
  void skip(String kind) {
    if (skippedKinds.add(kind)) {
      LOG.info("The IoTDB sender {} sends {}, which are not applied", sender.address(), kind);
    }
  }

  void deleteData(List<String> patterns, TimeRange times) throws StatusException {
    if (patterns.isEmpty() || times.empty()) {
      return;
    }
    try {
      schema().deleteData(LegalPath.iotdbPatterns(patterns), times);
    } catch (StatusException e) {
      ignore(e, StatusCode.PATH_NOT_EXIST);
      // A pattern that matches only devices deletes nothing in IoTDB, but here it stops the others.
      if (patterns.size() > 1) {
        deleteData(patterns.subList(0, patterns.size() / 2), times);
        deleteData(patterns.subList(patterns.size() / 2, patterns.size()), times);
      }
    }
  }

  void deleteSeries(List<String> patterns) throws StatusException {
    boolean someRemain = false;
    for (WriteOutcome outcome : schema().deleteMatchingSeries(LegalPath.iotdbPatterns(patterns))) {
      if (outcome.code() == StatusCode.PATH_NOT_EXIST) {
        someRemain = true;
      } else {
        outcome.orThrow();
      }
    }
    if (someRemain) {
      // The series of a template of this cluster cannot be removed, but their points can.
      deleteData(patterns, TimeRange.ALL);
    }
  }

  void createDatabase(String name) throws StatusException {
    try {
      schema().createDatabase(name);
    } catch (StatusException e) {
      ignore(e, StatusCode.DATABASE_ALREADY_EXISTS);
    }
  }

  void deleteDatabase(String name) throws StatusException {
    String path = LegalPath.of(name);
    try {
      schema().deleteDatabases(List.of(path));
    } catch (StatusException e) {
      ignore(e, StatusCode.PATH_NOT_EXIST);
      // Its series may belong to a database above or below that path here.
      deleteSeries(List.of(path + ".**"));
    }
  }

  /** Creates the missing series of a device, and gives the existing ones their properties. */
  void create(String device, boolean aligned, List<NewSeries> group) throws StatusException {
    String path = LegalPath.of(device);
    try {
      merge(path, aligned, group);
    } catch (StatusException e) {
      // Data on another connection has just created some of the series.
      ignore(e, StatusCode.SERIES_ALREADY_EXISTS);
      merge(path, aligned, group);
    }
  }

  private void merge(String device, boolean aligned, List<NewSeries> group) throws StatusException {
    Map<String, SeriesInfo> existing = new HashMap<>();
    boolean deviceAligned = aligned;
    for (SeriesInfo series : schema().findSeries(device + ".*")) {
      existing.put(series.spec().measurement(), series);
      deviceAligned = series.aligned();
    }
    List<SeriesInfo> missing = new ArrayList<>();
    for (NewSeries sent : group) {
      SeriesInfo wanted = describe(device, deviceAligned, sent);
      SeriesInfo present = existing.get(wanted.spec().measurement());
      if (present == null) {
        missing.add(wanted);
      } else {
        update(present, wanted);
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    WriteOutcome outcome = schema().createSeries(missing);
    if (outcome.code() == StatusCode.TEMPLATE_INCOMPATIBLE) {
      skip("definitions of series for which a template is set here");
    } else {
      outcome.orThrow();
    }
  }

  private SeriesInfo describe(String device, boolean aligned, NewSeries sent)
      throws StatusException {
    SeriesInfo series = new SeriesInfo(device, aligned, spec(sent.column()));
    return series.with(
        definitions.properties(
            series.key().path(), sent.alias(), sent.tags(), sent.attributes(), null));
  }

  private SeriesSpec spec(Column column) throws StatusException {
    byte type = column.type().serialize();
    try {
      return definitions.spec(column.name(), type, column.encoding(), column.compression());
    } catch (StatusException unknownEncoding) {
      return definitions.spec(
          column.name(), type, TSEncoding.PLAIN.serialize(), CompressionType.LZ4.serialize());
    }
  }

  private void update(SeriesInfo present, SeriesInfo wanted) throws StatusException {
    String path = wanted.key().path();
    if (present.spec().type() != wanted.spec().type()) {
      throw new StatusException(
          StatusCode.METADATA_ERROR,
          "%s is %s here and %s at the sender. Export and delete the series here, or exclude it from the pipe."
              .formatted(path, present.spec().type(), wanted.spec().type()));
    }
    SeriesProperties properties = wanted.properties();
    if (!properties.isEmpty() && !properties.equals(present.properties())) {
      alter(
          path,
          new Alteration.Upsert(properties.alias(), properties.tags(), properties.attributes()));
    }
  }

  void alter(String path, Alteration alteration) throws StatusException {
    try {
      schema().alterSeries(path, alteration);
    } catch (StatusException e) {
      // A renaming fails when it is repeated, and both fail for a key that was never sent.
      boolean needsKey =
          alteration instanceof Alteration.Rename || alteration instanceof Alteration.SetValues;
      if (!needsKey || e.code() != StatusCode.METADATA_ERROR) {
        ignore(e, StatusCode.PATH_NOT_EXIST);
      }
      skip("changes to series, tags or attributes that do not exist here");
    }
  }

  private static void ignore(StatusException failure, int code) throws StatusException {
    if (failure.code() != code) {
      throw failure;
    }
  }
}
