package io.sluice.it.http;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.influxdb.client.InfluxDBClient;
import com.influxdb.client.InfluxDBClientFactory;
import com.influxdb.client.WriteApi;
import com.influxdb.client.WriteApiBlocking;
import com.influxdb.client.domain.WritePrecision;
import com.influxdb.client.write.Point;
import com.influxdb.exceptions.BadRequestException;
import com.influxdb.exceptions.ForbiddenException;
import com.influxdb.exceptions.InfluxException;
import com.influxdb.exceptions.UnauthorizedException;
import io.sluice.common.net.FreePorts;
import io.sluice.common.tls.TestAuthority;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One node that accepts HTTP with and without TLS. */
@Timeout(300)
@Tag("input")
class HttpIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String SUCCESS = "{\"code\":200,\"message\":\"SUCCESS_STATUS\"} 200";
  private static final int WRITERS = 4;
  private static final int BATCH_LINES = 200;

  private static LocalNode node;
  private static Path authorityPem;
  private static String url;

  @BeforeAll
  static void start() throws Exception {
    int port = PORTS.take(1).get(0);
    url = "http://127.0.0.1:" + port;
    TestAuthority authority = TestAuthority.create(CLUSTERS.folder(), "plant");
    authorityPem = authority.pem();
    Map<String, String> settings =
        Map.of(
            "enable_rest_service",
            "true",
            "rest_service_port",
            Integer.toString(port),
            "enable_thrift_ssl",
            "true",
            "thrift_ssl_accept_plain_clients",
            "true",
            "key_store_path",
            authority.issue("node", "ip:127.0.0.1").toString(),
            "key_store_pwd",
            TestAuthority.PASSWORD);
    node = CLUSTERS.named("edge", settings).addStandalone();
    node.start();
  }

  @AfterAll
  static void releasePorts() throws IOException {
    PORTS.close();
  }

  /** Returns the body and the status. Skips the test if curl is missing, except in CI. */
  private static String curl(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("curl", "-q", "-sS", "--noproxy", "*", "-w", " %{http_code}"));
    command.addAll(List.of("--cacert", authorityPem.toString(), "-u", "root:root"));
    command.addAll(List.of(arguments));
    ExternalProgram.assumeInstalled(ExternalProgram.CURL);
    Command curl = Command.run(Map.of(), command.toArray());
    assertThat(curl.status()).as(curl.output()).isZero();
    return curl.output();
  }

  private static String secure(String path) {
    return url.replace("http:", "https:") + path;
  }

  private static InfluxDBClient client(String token, String bucket) {
    return InfluxDBClientFactory.create(url, token.toCharArray(), "any", bucket);
  }

  private static List<List<String>> rows(String query) throws Exception {
    try (Sql sql = Sql.at(node)) {
      return sql.table(query).rows();
    }
  }

  @Test
  void curlWritesAndQueriesWithJson() throws Exception {
    String tablet =
        """
        {"device":"root.rest.d","timestamps":[3,1,2,1],"measurements":["s"],
         "data_types":["INT32"],"values":[[30,9,null,10]]}""";
    assertThat(curl("-d", tablet, url + "/rest/v2/insertTablet")).isEqualTo(SUCCESS);
    assertThat(curl("-d", "{\"sql\":\"select s from root.rest.d\"}", url + "/rest/v2/query"))
        .endsWith("\"timestamps\":[1,3],\"values\":[[10,30]]} 200");
    assertThat(curl(url + "/openapi.json")).contains("\"openapi\"").endsWith(" 200");
  }

  @Test
  void curlSendsLargeAndCompressedBodiesOverTls() throws Exception {
    String text =
        IntStream.range(0, 60_000)
            .mapToObj(i -> "m,site=a v=" + i + "i " + i)
            .collect(joining("\n"));
    Path plain = Files.writeString(CLUSTERS.folder().resolve("lines"), text);
    assertThat(curl("--data-binary", "@" + plain, secure("/write?db=large&precision=s")))
        .isEqualTo(" 204");
    String query = "{\"sql\":\"select v from root.large.**\",\"row_limit\":60000}";
    assertThat(curl("-d", query, secure("/rest/v2/query")))
        .endsWith(
            IntStream.range(0, 60_000)
                .mapToObj(Integer::toString)
                .collect(joining(",", "[[", "]]} 200")));

    Path expanding = CLUSTERS.folder().resolve("expanding.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(expanding))) {
      out.write(new byte[32 << 20]);
    }
    assertThat(
            curl(
                "-H",
                "Content-Encoding: gzip",
                "--data-binary",
                "@" + expanding,
                secure("/write?db=large")))
        .contains("16777216 bytes after decompression")
        .endsWith(" 413");
    assertThat(
            curl(
                "http://127.0.0.1:" + node.port("dn_metric_prometheus_reporter_port") + "/metrics"))
        .contains("sluice_http_requests_total{route=\"/write\",status=\"413\"} 1");
  }

  @Test
  void requiringTlsTakesEffectAtOnce() throws Exception {
    String reload = "{\"sql\":\"load configuration\"}";
    try {
      node.set("thrift_ssl_accept_plain_clients", "false");
      curl("-d", reload, secure("/rest/v2/nonQuery"));
      assertThat(curl(url + "/grafana/v1/login")).contains("only TLS").endsWith(" 403");
      assertThat(curl(secure("/grafana/v1/login"))).isEqualTo(SUCCESS);
    } finally {
      node.set("thrift_ssl_accept_plain_clients", "true");
      assertThat(curl("-d", reload, secure("/rest/v2/nonQuery"))).startsWith("{\"code\":200");
    }
  }

  @Test
  void theInfluxClientWritesUnchanged() throws Exception {
    try (InfluxDBClient influx = client("root:root", "my-plant").enableGzip()) {
      assertThat(influx.ping()).isTrue();
      assertThat(influx.version()).startsWith("1.8");
      try (WriteApi batching = influx.makeWriteApi()) {
        for (WritePrecision precision : WritePrecision.values()) {
          batching.writePoint(
              Point.measurement("oven 1")
                  .addTag("unit", precision.getValue())
                  .addField("note", "a \"b\", c\\")
                  .addField("t", 21.5)
                  .time(Instant.ofEpochSecond(1_700_000_000), precision));
        }
      }
    }
    String query =
        "select note, t from root.`my-plant`.`oven 1`.unit.* where time = 1700000000000 align by device";
    await().atMost(PATIENCE).until(() -> rows(query).size() == WritePrecision.values().length);
    assertThat(rows(query)).allSatisfy(row -> assertThat(row).endsWith("a \"b\", c\\", "21.5"));
  }

  @Test
  void theInfluxClientUnderstandsErrors() throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run("CREATE USER reader 'secret'");
    }
    assertThatThrownBy(() -> write("root:root", "m v=1\nm v=?"))
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining("line 2");
    assertThatThrownBy(() -> write("reader:wrong", "m v=1"))
        .isInstanceOf(UnauthorizedException.class);
    assertThatThrownBy(() -> write("reader:secret", "m v=1"))
        .isInstanceOf(ForbiddenException.class);
  }

  private static void write(String token, String text) {
    try (InfluxDBClient influx = client(token, "errors")) {
      influx.getWriteApiBlocking().writeRecord(WritePrecision.MS, text);
    }
  }

  @Test
  void acknowledgedLinesSurviveAKillUnderLoad() throws Exception {
    AtomicInteger acknowledged = new AtomicInteger();
    CountDownLatch restarted = new CountDownLatch(1);
    ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
    try {
      List<Future<Integer>> writers = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        int writer = i;
        writers.add(threads.submit(() -> writeThroughRestart(writer, acknowledged, restarted)));
      }
      await().atMost(PATIENCE).until(() -> acknowledged.get() >= 10 * WRITERS);
      node.kill9();
      node.start();
      restarted.countDown();

      for (int i = 0; i < WRITERS; i++) {
        long lines = (long) writers.get(i).get() * BATCH_LINES;
        assertThat(rows("select count(v), sum(v) from root.load.w" + i + ".** group by level = 2"))
            .singleElement()
            .satisfies(
                row ->
                    assertThat(row)
                        .map(Double::valueOf)
                        .containsExactly((double) lines, lines * (lines - 1) / 2.0));
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Writes until the node is killed, and repeats only the batch that failed. Even writers use one
   * device, which is stored as tablets; odd ones use many, which are stored as rows.
   *
   * @return the number of batches
   */
  private static int writeThroughRestart(
      int writer, AtomicInteger acknowledged, CountDownLatch restarted)
      throws InterruptedException {
    try (InfluxDBClient influx = client("root:root", "load")) {
      WriteApiBlocking api = influx.getWriteApiBlocking();
      for (int batch = 0; ; batch++) {
        List<String> lines =
            IntStream.range(batch * BATCH_LINES, (batch + 1) * BATCH_LINES)
                .mapToObj(
                    i -> "w" + writer + ",d=x" + (writer % 2) * (i % 100) + " v=" + i + " " + i)
                .toList();
        try {
          api.writeRecords(WritePrecision.MS, lines);
          acknowledged.incrementAndGet();
        } catch (InfluxException e) {
          restarted.await();
          await()
              .atMost(PATIENCE)
              .ignoreExceptionsInstanceOf(InfluxException.class)
              .untilAsserted(() -> api.writeRecords(WritePrecision.MS, lines));
          return batch + 1;
        }
      }
    }
  }
}
