package io.sluice.datanode.http.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.Tablet;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.WriteOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.apache.tsfile.enums.TSDataType;

/** The endpoints insertTablet and insertRecords. */
final class Inserts {
  private static final int RECORDS_NAMED = 5;

  private Inserts() {}

  static WriteOutcome tablet(Request request, ApiVersion version)
      throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    SessionWriter writer = request.session().writer();
    Tablet tablet;
    try {
      tablet = parseTablet(body, version);
    } catch (StatusException e) {
      writer.reportMalformed(e);
      throw e;
    }
    return writer.writeTablet(tablet);
  }

  private static Tablet parseTablet(JsonNode body, ApiVersion version) throws StatusException {
    String deviceField = version.field("device");
    String device = JsonFields.text(body.path(deviceField), deviceField);
    List<String> measurements = JsonFields.texts(body.path("measurements"), "measurements");
    String typesField = version.field("data_types");
    List<TSDataType> types =
        JsonValues.types(body.path(typesField), typesField, measurements.size());
    JsonNode timestamps = JsonFields.array(body.path("timestamps"), "timestamps");
    JsonNode columns = JsonFields.array(body.path("values"), "values", types.size());
    TabletBuilder tablet = new TabletBuilder(timestamps.size());
    for (JsonNode timestamp : timestamps) {
      tablet.addTime(JsonValues.timestamp(timestamp));
    }
    for (int i = 0; i < types.size(); i++) {
      List<Object> values = new ArrayList<>(timestamps.size());
      for (JsonNode value :
          JsonFields.array(columns.get(i), "values[" + i + "]", timestamps.size())) {
        values.add(JsonValues.convert(value, types.get(i), measurements.get(i)));
      }
      tablet.addColumn(types.get(i), values);
    }
    return tablet.build(device, aligned(body, version), measurements, types);
  }

  private static boolean aligned(JsonNode body, ApiVersion version) throws StatusException {
    JsonNode aligned = body.path(version.field("is_aligned"));
    if (!JsonFields.absent(aligned) && !aligned.asText().matches("true|false")) {
      throw JsonFields.invalid(version.field("is_aligned"), "true or false");
    }
    return aligned.asBoolean();
  }

  static WriteOutcome records(Request request, ApiVersion version)
      throws HttpException, StatusException {
    JsonNode body = Json.parse(request);
    SessionWriter writer = request.session().writer();
    Records records;
    try {
      records = Records.of(body, version);
    } catch (StatusException e) {
      writer.reportMalformed(e);
      throw e;
    }
    Map<Integer, StatusException> invalidValues = new HashMap<>();
    List<WriteOutcome> outcomes =
        new ArrayList<>(
            writer.writeRows(
                records.timestamps().size(),
                index -> records.row(index, error -> invalidValues.putIfAbsent(index, error))));
    invalidValues.forEach(
        (index, error) -> {
          if (outcomes.get(index).done()) {
            writer.reportMalformed(error);
            outcomes.set(index, WriteOutcome.refused(error));
          }
        });
    return summary(outcomes);
  }

  /** The arrays of an insertRecords request, which have one element for each record. */
  private record Records(
      JsonNode timestamps,
      JsonNode devices,
      JsonNode measurements,
      JsonNode types,
      JsonNode values,
      boolean aligned) {

    static Records of(JsonNode body, ApiVersion version) throws StatusException {
      JsonNode timestamps = JsonFields.array(body.path("timestamps"), "timestamps");
      int count = timestamps.size();
      return new Records(
          timestamps,
          list(body, "devices", count),
          list(body, version.field("measurements_list"), count),
          list(body, version.field("data_types_list"), count),
          list(body, version.field("values_list"), count),
          Inserts.aligned(body, version));
    }

    private static JsonNode list(JsonNode body, String field, int count) throws StatusException {
      return JsonFields.array(body.path(field), field, count);
    }

    /** Leaves out the values that are not of their declared type, and reports each of them. */
    TypedRow row(int index, Consumer<StatusException> invalidValue) throws StatusException {
      List<String> names = JsonFields.texts(measurements.get(index), "with its measurements");
      List<TSDataType> declared =
          JsonValues.types(types.get(index), "with its types", names.size());
      JsonNode given = JsonFields.array(values.get(index), "with its values", names.size());
      List<Object> converted = new ArrayList<>(names.size());
      for (int i = 0; i < names.size(); i++) {
        try {
          converted.add(JsonValues.convert(given.get(i), declared.get(i), names.get(i)));
        } catch (StatusException e) {
          invalidValue.accept(e);
          converted.add(null);
        }
      }
      return new TypedRow(
          JsonFields.text(devices.get(index), "with its device"),
          aligned,
          JsonValues.timestamp(timestamps.get(index)),
          names,
          declared,
          converted);
    }
  }

  /** A failure that is worth a retry comes first, so that the client does not discard its rows. */
  private static WriteOutcome summary(List<WriteOutcome> outcomes) {
    StringJoiner causes = new StringJoiner("; ");
    int code = StatusCode.SUCCESS;
    int failed = 0;
    for (int i = 0; i < outcomes.size(); i++) {
      WriteOutcome outcome = outcomes.get(i);
      if (outcome.worthRetrying()) {
        return outcome;
      }
      if (!outcome.done()) {
        code = failed == 0 || code == outcome.code() ? outcome.code() : StatusCode.MULTIPLE_ERROR;
        if (++failed <= RECORDS_NAMED) {
          causes.add("record " + (i + 1) + ": " + outcome.text());
        }
      }
    }
    return new WriteOutcome(
        code, "%d of %d records had errors; %s".formatted(failed, outcomes.size(), causes), false);
  }
}
