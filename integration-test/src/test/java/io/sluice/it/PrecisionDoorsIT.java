package io.sluice.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.influxdb.client.InfluxDBClient;
import com.influxdb.client.InfluxDBClientFactory;
import com.influxdb.client.domain.WritePrecision;
import com.influxdb.client.write.Point;
import io.sluice.common.net.FreePorts;
import io.sluice.common.time.TimePrecision;
import io.sluice.it.console.Browser;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.mqtt.MqttPublisher;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.iotdb.common.rpc.thrift.TAggregationType;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.TTransport;
import org.apache.thrift.transport.layered.TFramedTransport;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.TsFileWriter;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Writes to a node in nanoseconds through each client protocol, and reads the exact timestamps. */
@Timeout(300)
@Tag("input")
@ExtendWith(HostInterfaces.Stable.class)
class PrecisionDoorsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();

  /** A double cannot represent it. */
  private static final long TIME = 1_700_000_000_123_456_789L;

  private static final String DATE = "2023-11-14T22:13:20.123456789";

  private static LocalNode node;
  private static Sql sql;
  private static String url;
  private static int mqttPort;

  @BeforeAll
  static void start() throws Exception {
    List<Integer> ports = PORTS.take(2);
    url = "http://127.0.0.1:" + ports.get(0);
    mqttPort = ports.get(1);
    node =
        CLUSTERS
            .named(
                "edge",
                Map.ofEntries(
                    Map.entry("timestamp_precision", "ns"),
                    Map.entry("enable_rest_service", "true"),
                    Map.entry("rest_service_port", ports.get(0).toString()),
                    Map.entry("enable_mqtt_service", "true"),
                    Map.entry("mqtt_port", Integer.toString(mqttPort))))
            .addStandalone();
    node.start();
    sql = Sql.at(node);
    sql.run("CREATE DATABASE root.p");
  }

  @AfterAll
  static void stop() throws Exception {
    if (sql != null) {
      sql.close();
    }
    PORTS.close();
  }

  private static List<Long> times(String device) throws Exception {
    return sql.table("SELECT v FROM " + device).rows().stream()
        .map(row -> Long.valueOf(row.get(0)))
        .toList();
  }

  private static long now() {
    return TimePrecision.NANOSECOND.timestamp(Instant.now());
  }

  private static String post(String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + path))
            .header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("root:root".getBytes(UTF_8)))
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private static void sluice(String command, String... arguments) throws Exception {
    String port = Integer.toString(node.clientAddress().getPort());
    List<String> words = new ArrayList<>(List.of(Build.launcher().script().toString(), command));
    words.addAll(List.of("-p", port, "--time-zone", "UTC"));
    words.addAll(List.of(arguments));
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Test
  void theSessionClientWritesAndAggregatesInNanoseconds() throws Exception {
    for (int i = 0; i < 3; i++) {
      sql.session().insertRecord("root.p.rpc", TIME + i, List.of("v"), List.of("1"));
    }

    assertThat(sql.session().getTimestampPrecision()).isEqualTo("ns");
    assertThat(times("root.p.rpc")).containsExactly(TIME, TIME + 1, TIME + 2);
    try (SessionDataSet windows =
        sql.session()
            .executeAggregationQuery(
                List.of("root.p.rpc.v"), List.of(TAggregationType.COUNT), TIME, TIME + 4, 2)) {
      SessionDataSet.DataIterator rows = windows.iterator();
      List<String> counts = new ArrayList<>();
      while (rows.next()) {
        counts.add(rows.getTimestamp(1).toInstant() + " " + rows.getLong(2));
      }
      assertThat(counts).containsExactly(DATE + "Z 2", "2023-11-14T22:13:20.123456791Z 1");
    }
  }

  @Test
  void theInfluxClientLosesNoPointOfALoop() throws Exception {
    List<Long> sent = LongStream.range(TIME, TIME + 1_000).boxed().toList();
    long before = now();
    try (InfluxDBClient influx =
        InfluxDBClientFactory.create(url, "root:root".toCharArray(), "any", "p")) {
      var api = influx.getWriteApiBlocking();
      api.writePoints(
          sent.stream()
              .map(
                  time ->
                      Point.measurement("loop").addField("v", 1.5).time(time, WritePrecision.NS))
              .toList());
      api.writeRecord(WritePrecision.US, "micro v=1 1700000000123456");
      api.writeRecord(WritePrecision.S, "untimed v=1");
      assertThatThrownBy(() -> api.writeRecord(WritePrecision.S, "late v=1 10000000000"))
          .hasMessageContaining("1677 to 2262");
    }

    assertThat(times("root.p.loop")).isEqualTo(sent);
    assertThat(times("root.p.micro")).containsExactly(TIME - 789);
    assertThat(times("root.p.untimed").get(0)).isBetween(before, now());
  }

  @Test
  void restIsExactAndGrafanaUsesMilliseconds() throws Exception {
    post(
        "/rest/v2/insertTablet",
        "{'device':'root.p.rest','timestamps':[%1$d],'measurements':['v'],'data_types':['TIMESTAMP'],'values':[[%1$d]]}"
            .formatted(TIME));
    String query = "{'sql':'SELECT v FROM root.p.rest'}";
    String panel =
        "{'expression':['%s'],'prefix_path':['root.p.rest'],'start_time':1700000000000,'end_time':%d,'control':'%s'}";

    assertThat(post("/rest/v2/query", query))
        .endsWith("[%1$d],\"values\":[[%1$d]]}".formatted(TIME));
    assertThat(post("/api/v1/sql", query)).contains("[[\"%1$d\",\"%1$d\"]]".formatted(TIME));
    assertThat(post("/grafana/v2/query/expression", panel.formatted("v", 1_700_000_000_123L, "")))
        .contains("\"timestamps\":[1700000000123]");
    assertThat(
            post(
                "/grafana/v2/query/expression",
                panel.formatted(
                    "count(v)",
                    1_700_000_000_200L,
                    " group by([1700000000000,1700000000200),100ms)")))
        .endsWith("[1700000000000,1700000000100],\"values\":[[0,1]]}");
  }

  @Test
  void mqttKeepsAllDigitsAndEveryMessageOfABurst() throws Exception {
    List<String> payloads =
        new ArrayList<>(
            List.of(
                "{'v':1,'ts':'" + DATE + "Z'}",
                "{'v':1,'ts':" + (TIME + 1) + "}",
                "{'device':'root.p.mqtt','timestamp':"
                    + (TIME + 2)
                    + ",'measurements':['v'],'values':[1]}"));
    payloads.addAll(Collections.nCopies(200, "{'v':1}"));
    long before = now();
    try (MqttPublisher mqtt =
        MqttPublisher.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), mqttPort))) {
      for (String payload : payloads) {
        mqtt.send("p/mqtt", payload.replace('\'', '"'));
      }
      for (int i = 0; i < payloads.size(); i++) {
        mqtt.awaitAcknowledgement();
      }
    }
    long after = now();

    List<Long> times = times("root.p.mqtt");
    assertThat(times).hasSameSizeAs(payloads).startsWith(TIME, TIME + 1, TIME + 2);
    assertThat(times.subList(3, times.size())).allMatch(time -> time >= before && time <= after);
  }

  @Test
  void anIotdbSenderNeedsTheSamePrecision() throws Exception {
    assertThat(handshake("ns").getCode()).isEqualTo(200);
    assertThat(handshake("ms").getMessage()).contains("is ms, but this cluster's is ns");
  }

  private static TSStatus handshake(String precision) throws Exception {
    ByteBuffer body = ByteBuffer.allocate(6).putInt(2).put(precision.getBytes(UTF_8)).flip();
    try (TTransport socket =
        new TFramedTransport(new TSocket("127.0.0.1", node.clientAddress().getPort()))) {
      socket.open();
      return new IClientRPCService.Client(new TBinaryProtocol(socket))
          .pipeTransfer(new TPipeTransferReq((byte) 1, (short) 1, body))
          .getStatus();
    }
  }

  @Test
  void exportsComeBackUnchanged() throws Exception {
    sql.run(
        "CREATE TIMESERIES root.p.cli.v TIMESTAMP",
        "INSERT INTO root.p.cli(time, v) VALUES (%1$d, %1$d)".formatted(TIME));
    String query = "SELECT v FROM root.p.cli";
    List<String> points = sql.points(query);
    Path csv = CLUSTERS.folder().resolve("out.csv");
    Path tsFile = CLUSTERS.folder().resolve("out.tsfile");
    sluice("export", query, "--to", csv.toString());
    sluice("export", query, "--format", "tsfile", "--to", tsFile.toString());
    assertThat(csv).content().contains(DATE + "Z," + DATE + "Z");

    sql.run("DELETE FROM root.p.cli.v");
    sluice("import", csv.toString());
    assertThat(sql.points(query)).isEqualTo(points);
    sql.run("DELETE FROM root.p.cli.v", "LOAD '" + tsFile + "' ONSUCCESS=delete");
    assertThat(sql.points(query)).isEqualTo(points);
    assertThat(tsFile).doesNotExist();
  }

  @Test
  void loadWarnsOfAFileInMillisecondsAndKeepsIt() throws Exception {
    Path file = CLUSTERS.folder().resolve("coarse.tsfile");
    MeasurementSchema series = new MeasurementSchema("v", TSDataType.INT32);
    try (TsFileWriter writer = new TsFileWriter(file.toFile())) {
      writer.registerTimeseries("root.p.coarse", series);
      Tablet tablet = new Tablet("root.p.coarse", List.of(series));
      tablet.addTimestamp(0, 1_700_000_000_000L);
      tablet.addValue("v", 0, 1);
      writer.writeTree(tablet);
    }

    assertThat(post("/api/v1/sql", "{'sql':'LOAD \\u0027" + file + "\\u0027'}"))
        .contains("all points lie in 1970");
    assertThat(file).exists();
  }

  @Test
  void theConsoleShowsAndDownloadsAllDigits() throws Exception {
    sql.run(
        IntStream.range(0, 100)
            .mapToObj(i -> "(%d, %d)".formatted(TIME + i * 100_000L, i % 10))
            .collect(Collectors.joining(",", "INSERT INTO root.p.wave(time, v) VALUES ", "")));
    String exact = ".*:20\\.1\\d{3}56789";
    try (Browser browser = new Browser(CLUSTERS.folder())) {
      browser.open(url + "/console/#/explore?series=root.p.wave.v&view=wave");
      browser.type("[name=user]", "root", Keys.TAB, "root", Keys.ENTER);
      browser.awaitText(".series-panel footer", "100 points");
      browser.hover(".u-over");
      Browser.eventually(() -> assertThat(browser.text(".tooltip p")).matches(exact));
      browser.press("Download");
      browser.choose("[name=every]", "Reading");
      browser.press("Download CSV");
      Path file =
          CLUSTERS
              .folder()
              .resolve(
                  "wave "
                      + LocalDate.ofInstant(Instant.ofEpochSecond(0, TIME), ZoneId.systemDefault())
                      + ".csv");
      Browser.eventually(
          () -> assertThat(file).content(UTF_8).hasLineCount(101).contains(":20.123456789,"));

      browser.open(url + "/console/#/query");
      browser.type(
          "textarea",
          "SELECT avg(v) FROM root.p.wave GROUP BY ([%d, %d), 300us)"
              .formatted(TIME, TIME + 9_000_000),
          Keys.chord(Keys.CONTROL, Keys.ENTER));
      browser.awaitText(".result", "30 rows", ":20.123456789", ":20.123756789");
      browser.press("Chart");
      browser.hover(".u-over");
      Browser.eventually(() -> assertThat(browser.text(".tooltip time")).matches(exact));
      assertThat(browser.scriptErrors()).isEmpty();
    }
  }
}
