package io.sluice.tools.storm.operation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.sluice.common.time.TimePrecision;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.mqtt.MqttPublisher;
import io.sluice.tools.storm.model.WriteBatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.stream.LongStream;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** The protocols besides Thrift through which a storm writes. The series must exist. */
enum TextProtocol {
  /** One message of plain JSON for each row, all sent before the first acknowledgement. */
  MQTT,

  /** One HTTP request with a line for each row. */
  LINE_PROTOCOL;

  private static final int ROWS_MAX = 2_000;
  private static final int BYTES_MAX = 200_000;

  /** A generous estimate for a name and a number. */
  private static final int VALUE_BYTES = 32;

  private static final int ANSWER_MS_MAX = 180_000;
  private static final int WORTH_RETRYING = 606;

  /** Returns whether the rows are few enough for the default limits of both protocols. */
  static boolean fits(WriteBatch batch) {
    long rowBytes =
        batch.columns().stream()
            .mapToLong(column -> VALUE_BYTES + (long) column.version().textLength())
            .sum();
    return batch.times().count() <= ROWS_MAX && rowBytes * batch.times().count() <= BYTES_MAX;
  }

  /** Returns normally if all rows are acknowledged, and fails as the Thrift client does. */
  void send(LocalNode node, WriteBatch batch, TimePrecision precision)
      throws IoTDBConnectionException, StatementExecutionException {
    try {
      switch (this) {
        case MQTT -> publish(node, batch);
        case LINE_PROTOCOL -> post(node, batch, precision);
      }
    } catch (IOException e) {
      throw new IoTDBConnectionException(e);
    }
  }

  private static void publish(LocalNode node, WriteBatch batch) throws IOException {
    try (MqttPublisher client =
        MqttPublisher.connect(
            new InetSocketAddress(node.place().address(), node.port("mqtt_port")))) {
      for (long timeMs : times(batch).toArray()) {
        client.send(
            batch.device(),
            "{\"ts\":" + timeMs + "," + fields(batch, timeMs, "\"%s\":%s", "") + "}");
      }
      for (int i = 0; i < batch.times().count(); i++) {
        client.awaitAcknowledgement();
      }
    }
  }

  private static void post(LocalNode node, WriteBatch batch, TimePrecision precision)
      throws IOException, StatementExecutionException {
    String database = Mix.databaseOf(batch.device());
    String name = batch.device().substring(database.length() + 1);
    String lines =
        times(batch)
            .mapToObj(timeMs -> name + " " + fields(batch, timeMs, "%s=%s", "i") + " " + timeMs)
            .collect(joining("\n"));
    URI uri =
        URI.create(
            "http://%s:%d/write?u=root&p=root&precision=%s&db=%s"
                .formatted(
                    node.place().address(),
                    node.port("rest_service_port"),
                    precision.word(),
                    database));
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
    try {
      byte[] body = lines.getBytes(UTF_8);
      request.setReadTimeout(ANSWER_MS_MAX);
      request.setDoOutput(true);
      request.setFixedLengthStreamingMode(body.length); // Also prevents automatic retries.
      try (OutputStream out = request.getOutputStream()) {
        out.write(body);
      }
      requireSuccess(request);
    } finally {
      request.disconnect();
    }
  }

  private static void requireSuccess(HttpURLConnection request)
      throws IOException, StatementExecutionException {
    int status = request.getResponseCode();
    if (status != HttpURLConnection.HTTP_NO_CONTENT) {
      try (InputStream error = request.getErrorStream()) {
        String text = error == null ? "" : new String(error.readAllBytes(), UTF_8);
        int code = status == HttpURLConnection.HTTP_UNAVAILABLE ? WORTH_RETRYING : status;
        throw new StatementExecutionException(new TSStatus(code).setMessage(text));
      }
    }
  }

  private static LongStream times(WriteBatch batch) {
    return LongStream.range(batch.times().fromMs(), batch.times().toMs());
  }

  /** The model's texts contain no character that needs an escape. */
  private static String fields(WriteBatch batch, long timeMs, String format, String integerSuffix) {
    return batch.columns().stream()
        .map(
            column -> {
              Object value = column.version().valueAt(timeMs);
              boolean integer = value instanceof Integer || value instanceof Long;
              return format.formatted(
                  column.measurement(),
                  value instanceof String
                      ? "\"" + value + "\""
                      : value + (integer ? integerSuffix : ""));
            })
        .collect(joining(","));
  }
}
