package io.sluice.datanode.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.datanode.rpc.PortSecurity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Malformed, oversized and stalled requests. */
@Timeout(120)
class HttpLimitsTest extends HttpFixture {
  private static final long NEVER_MS = 600_000;
  private static final String WRITE = "POST /write?db=db&u=root&p=root HTTP/1.1\r\n";

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void allMemoryIsReturned() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    awaitGauge("request.memory.bytes", 0);
    awaitGauge("response.memory.bytes", 0);
  }

  private void limit(int connections, long memoryBytes, long stallMs) {
    options =
        new HttpOptions(
            "127.0.0.1",
            0,
            connections,
            BODY_BYTES_MAX,
            memoryBytes,
            memoryBytes,
            stallMs,
            NEVER_MS);
  }

  private void awaitGauge(String name, double value) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofSeconds(60))
        .until(() -> cluster.meters.get("sluice.http." + name).gauge().value() == value);
  }

  private Socket open(String sent) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
    sockets.add(socket);
    socket.getOutputStream().write(sent.getBytes(UTF_8));
    return socket;
  }

  /** Returns all that the server sends until it closes the connection. */
  private String exchange(String sent) throws IOException {
    Socket socket = open(sent);
    socket.shutdownOutput();
    return rest(socket);
  }

  private static String rest(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), UTF_8);
  }

  private HttpResponse<String> writeGzip(byte[] body) throws Exception {
    return send("POST", "/write?db=db", body, "Authorization", ROOT, "Content-Encoding", "gzip");
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  @Test
  void anOversizedBodyIsRejectedBeforeItArrives() throws Exception {
    assertThat(exchange(WRITE + "Content-Length: 5000000000\r\nExpect: 100-continue\r\n\r\n"))
        .startsWith("HTTP/1.1 413")
        .contains("1048576 bytes", "rest_max_request_body_size_in_bytes");
    String chunk = "10000\r\n" + "#".repeat(1 << 16) + "\r\n";
    assertThat(exchange(WRITE + "Transfer-Encoding: chunked\r\n\r\n" + chunk.repeat(40)))
        .startsWith("HTTP/1.1 413");
    assertThat(cluster.meters.get("sluice.http.requests").tag("status", "413").counter().count())
        .isEqualTo(2);
  }

  @Test
  void gzipIsDecompressedUpToTheLimit() throws Exception {
    assertThat(writeGzip(gzip("m v=1\n" + "\n".repeat(BODY_BYTES_MAX - 6))).statusCode())
        .isEqualTo(204);

    HttpResponse<String> expanding = writeGzip(gzip("\n".repeat(BODY_BYTES_MAX + 1)));
    assertThat(expanding.statusCode()).isEqualTo(413);
    assertThat(expanding.body()).contains("after decompression");
    assertThat(writeGzip("m v=1".getBytes(UTF_8)).body()).contains("not valid gzip");
  }

  @Test
  void malformedHttpIsAnswered() throws Exception {
    assertThat(exchange("hello\r\n\r\n")).startsWith("HTTP/1.1 400");
    assertThat(exchange("GET /ping?a=%zz HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400");
    assertThat(exchange(WRITE + "Content-Length: x\r\n\r\n")).startsWith("HTTP/1.1 400");
    assertThat(exchange(WRITE + "Transfer-Encoding: chunked\r\n\r\nzz\r\n"))
        .startsWith("HTTP/1.1 400");
    assertThat(exchange(WRITE + "Content-Encoding: br\r\n\r\n")).startsWith("HTTP/1.1 415");
    String longText = "a".repeat(HttpServer.HEAD_BYTES_MAX);
    assertThat(exchange("GET /" + longText + " HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 414");
    assertThat(exchange(WRITE + "A: " + longText + "\r\n\r\n")).startsWith("HTTP/1.1 431");
    assertThat(exchange("PUT /query HTTP/1.1\r\n\r\n")).contains(" 405 ", "allow: POST, GET");
  }

  @Test
  void malformedJsonNamesItsLineOrLimit() throws Exception {
    limit(10, BODY_BYTES_MAX, NEVER_MS);
    assertThat(post("/rest/v2/query", "{\n\"sql\": x}").body()).contains("at line 2");
    assertThat(post("/rest/v2/query", "[".repeat(100_000)).body()).contains("nesting depth", "16");
    assertThat(post("/rest/v2/query", "[" + "{},".repeat(100_000) + "1]").statusCode())
        .isEqualTo(413);
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrder() throws Exception {
    String answers =
        exchange(
            WRITE
                + "Content-Length: 5\r\n\r\nm v=1"
                + "GET /nothing HTTP/1.1\r\n\r\n"
                + "HEAD /health HTTP/1.1\r\n\r\n"
                + "GET /ping HTTP/1.1\r\nConnection: close\r\n\r\n");
    assertThat(answers)
        .containsSubsequence(" 204 ", " 404 ", " 200 ", " 200 ", "SUCCESS_STATUS")
        .doesNotContain("pass");
  }

  @Test
  void stalledRequestsTimeOut() throws Exception {
    limit(10, BODY_BYTES_MAX, 300);
    Socket silent = open("");
    Socket inHead = open("POST /wri");
    Socket inBody = open(WRITE + "Content-Length: 100\r\n\r\nm v=1\n");

    assertThat(rest(silent)).isEmpty();
    assertThat(rest(inHead)).startsWith("HTTP/1.1 408").contains("300 ms");
    assertThat(rest(inBody)).startsWith("HTTP/1.1 503").contains("300 ms");
    assertThat(cluster.databases).isEmpty();
  }

  @Test
  void stalledClientsHoldNoThreadAndOnlyTheMemoryThatTheyHaveSent() throws Exception {
    limit(100, BODY_BYTES_MAX, NEVER_MS);
    for (int i = 0; i < 40; i++) {
      open(WRITE + "Content-Length: 1000000\r\n\r\nm");
    }
    awaitGauge("request.memory.bytes", 40);
    assertThat(post("/write?db=db", "m v=1").statusCode()).isEqualTo(204);
  }

  @Test
  void slowQueriesDelayOnlyQueriesAndCannotTakeAllConnections() throws Exception {
    CompletableFuture<Void> finish = new CompletableFuture<>();
    extraRoutes.add(
        Route.authenticated(
            HttpMethod.GET,
            "/slow",
            request -> {
              finish.join();
              return Response.empty(HttpResponseStatus.NO_CONTENT);
            }));
    try {
      // 16 run, 128 wait, and one is rejected.
      for (int i = 0; i < 145; i++) {
        open("GET /slow?u=root&p=root HTTP/1.1\r\n\r\n");
      }
      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () ->
                  cluster.meters.find("sluice.http.requests").tag("status", "503").counter()
                      != null);

      assertThat(query("show databases")).contains("606", "Retry later");
      assertThat(post("/write?db=db", "m v=1").statusCode()).isEqualTo(204);
      assertThat(post("/rest/v2/insertRecords", "{}").body()).contains("303");
      assertThat(nonQuery("insert into root.db.m(time, v) values (1, 2)")).contains("SUCCESS");
      assertThat(send("GET", "/health", new byte[0]).statusCode()).isEqualTo(200);
    } finally {
      finish.complete(null);
    }
  }

  @Test
  void bodiesShareOneBudget() throws Exception {
    limit(10, 100_000, NEVER_MS);
    String half = "#".repeat(60_000);
    Socket stalled = open(WRITE + "Content-Length: 60001\r\n\r\n" + half);
    await()
        .until(
            () -> cluster.meters.get("sluice.http.request.memory.bytes").gauge().value() >= 60_000);

    assertThat(post("/write?db=db", half).statusCode()).isEqualTo(503);
    stalled.close();
    awaitGauge("request.memory.bytes", 0);
    assertThat(post("/write?db=db", half).statusCode()).isEqualTo(204);
  }

  @Test
  void idleConnectionsMakeRoomAtTheLimit() throws Exception {
    limit(2, BODY_BYTES_MAX, NEVER_MS);
    Socket oldest = open("");
    open("GET /pi");
    awaitGauge("connections", 2);

    assertThat(post("/write?db=db", "m v=1").statusCode()).isEqualTo(204);
    assertThat(rest(oldest)).isEmpty();
  }

  @Test
  void aResultOverTheByteLimitFails() throws Exception {
    limit(10, 200_000, NEVER_MS);
    String text = "x".repeat(200);
    post(
        "/write?db=db&precision=s",
        IntStream.range(0, 600).mapToObj(i -> "m v=\"" + text + "\" " + i).collect(joining("\n")));

    assertThat(query("select v from root.db.m")).contains("708", "100000 bytes");
    assertThat(query("select v from root.db.m limit 1")).contains(text);
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void aClientThatDoesNotReadItsResponseIsDisconnected() throws Exception {
    limit(10, 64 << 20, 200);
    extraRoutes.add(
        Route.anonymous(
            HttpMethod.GET,
            "/large",
            request -> {
              request.reserveForResponse(32 << 20);
              return Response.of(HttpResponseStatus.OK, "text/plain", new byte[32 << 20]);
            }));
    open("GET /large HTTP/1.1\r\n\r\n");

    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> cluster.meters.get("sluice.http.connections.aborted").counter().count() == 1);
    awaitGauge("connections", 0);
  }

  @Test
  void plainRequestsAreRejectedWhileTlsIsRequired() throws Exception {
    security = new PortSecurity(null, false);
    assertThat(post("/write?db=db", "m v=1").body()).contains("only TLS");
    assertThat(cluster.databases).isEmpty();
  }
}
