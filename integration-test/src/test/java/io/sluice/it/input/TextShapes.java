package io.sluice.it.input;

import io.sluice.it.mqtt.Mosquitto;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Requests of the REST API, of line protocol and of MQTT. */
record TextShapes(int httpPort, int mqttPort) {
  private static final int BODY_BYTES = (16 << 20) - 1_000;
  private static final int MESSAGE_BYTES = (1 << 20) - 1_000;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  List<Shape> rest() {
    return List.of(
        new Shape("a tall tablet over REST", BODY_BYTES / 10, n -> tablet("root.big.d", n, "1")),
        new Shape(
            "a text over REST",
            BODY_BYTES,
            n -> tablet("root.big.d", 1, '"' + "x".repeat(n) + '"')),
        new Shape(
            "a deep path over REST",
            BODY_BYTES / 2,
            n -> tablet("root.big" + ".a".repeat(n), 1, "1")),
        new Shape(
            "records over REST",
            BODY_BYTES / 44,
            n ->
                post(
                    "/rest/v2/insertRecords",
                    "root",
                    "{\"devices\":[%s],\"timestamps\":[%s],\"measurements_list\":[%s],\"data_types_list\":[%s],\"values_list\":[%s]}"
                        .formatted(
                            list(n, "\"root.big.d\""),
                            Shape.joined(n, ",", Integer::toString),
                            list(n, "[\"s\"]"),
                            list(n, "[\"INT32\"]"),
                            list(n, "[1]")))));
  }

  List<Shape> lineProtocol() {
    String tags = "m," + Shape.joined(500, ",", i -> "t" + i + "=x") + " ";
    return List.of(
        new Shape(
            "a wide line of a user without privileges",
            20_000,
            n -> lines("guest", tags + fields(n))),
        new Shape(
            "a wide line of a user who may write one series",
            20_000,
            n -> lines("narrow", tags + fields(n))),
        new Shape("a wide line", 20_000, n -> lines("root", tags + fields(n))),
        new Shape(
            "short lines",
            BODY_BYTES / 14,
            n -> lines("root", Shape.joined(n, "\n", i -> "m s=1 " + i))),
        new Shape(
            "lines with long texts",
            BODY_BYTES / 1_000_020,
            n ->
                lines(
                    "root",
                    Shape.joined(n, "\n", i -> "m s=\"" + "x".repeat(1_000_000) + "\" " + i))));
  }

  List<Shape> mqtt() {
    String iotdb =
        "{\"device\":\"root.big"
            + ".a".repeat(240)
            + "\",\"timestamp\":1,\"measurements\":[%s],\"values\":[%s]}";
    return List.of(
        new Shape("an array over MQTT", MESSAGE_BYTES / 2, n -> publish("[" + list(n, "1") + "]")),
        new Shape(
            "empty objects over MQTT", MESSAGE_BYTES / 3, n -> publish("[" + list(n, "{}") + "]")),
        new Shape(
            "a wide and deep row over MQTT",
            MESSAGE_BYTES / 11,
            n ->
                publish(
                    iotdb.formatted(Shape.joined(n, ",", i -> "\"s" + i + "\""), list(n, "1")))),
        new Shape(
            "digits over MQTT",
            MESSAGE_BYTES,
            n -> publish(iotdb.formatted("\"s\"", '"' + "1".repeat(n) + '"'))),
        new Shape(
            "lines over MQTT",
            MESSAGE_BYTES / 12,
            n -> publish(Shape.joined(n, "\n", i -> "m s=1 " + i))));
  }

  private static String list(int count, String element) {
    return String.join(",", Collections.nCopies(count, element));
  }

  private static String fields(int count) {
    return Shape.joined(count, ",", i -> "f" + i + "=1");
  }

  private Optional<String> tablet(String device, int rows, String value) throws Exception {
    return post(
        "/rest/v2/insertTablet",
        "root",
        "{\"device\":\"%s\",\"timestamps\":[%s],\"measurements\":[\"s\"],\"data_types\":[\"TEXT\"],\"values\":[[%s]]}"
            .formatted(device, Shape.joined(rows, ",", Integer::toString), list(rows, value)));
  }

  private Optional<String> lines(String user, String text) throws Exception {
    return post("/write?db=big&precision=ms", user, text);
  }

  /** The password of each user is its name. */
  private Optional<String> post(String path, String user, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path))
            .header("Authorization", "Token " + user + ":" + user)
            .timeout(Duration.ofSeconds(90))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    boolean done = response.statusCode() == 204 || response.body().contains("SUCCESS_STATUS");
    return done ? Optional.empty() : Optional.of(response.statusCode() + " " + response.body());
  }

  private Optional<String> publish(String payload) throws Exception {
    Mosquitto.assumeInstalled();
    String output =
        Mosquitto.publish(mqttPort, "-u root -P root -V 5 -q 1 -t big/d -s", payload).output();
    return Optional.of(output).filter(text -> !text.isEmpty());
  }
}
