package io.sluice.datanode.http.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpOptions;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.rpc.LoopbackServer;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataLinksTest extends LinkFixture {
  private static final String LATEST = "/data/latest.csv?series=root.**";
  private static final String CHALLENGE = "Basic realm=\"Sluice\", charset=\"UTF-8\"";

  private volatile String user = "root";

  @BeforeEach
  void insert() throws StatusException {
    for (String site : List.of("a", "b", "c")) {
      run("INSERT INTO root.%s.d(time, s) VALUES (1, 1)".formatted(site));
    }
  }

  private void logInAs(String name) {
    user = name;
    authenticator =
        head ->
            cluster.sessions(LoopbackServer.ANYBODY).logIn(user, "", head.address(), head.zone());
  }

  private void limitResponses(int bytes) {
    options = new HttpOptions("127.0.0.1", 0, 100, 1 << 20, 1 << 20, 2L * bytes, 60_000, 60_000);
  }

  private FakeRegionAccess regionOf(String device) throws StatusException {
    return (FakeRegionAccess) cluster.regionOf(device);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          series.csv                                  | The parameter series is missing
          series.csv?series=a.b                       | Begin it with root
          series.csv?series=root.a.d.s,root.b.d.s     | repeat the parameter series
          series.csv?series=root.**&from=-1d          | series.csv has no parameter
          latest.csv?series=root.**&hold=true         | Its parameters are: series, zone
          latest.csv?series=root.**&zone=UTC&zone=UTC | zone occurs more than once
          latest.csv?series=root.**&zone=Berlin       | such as Europe/Berlin
          latest.csv?series=root.**&decimal=,         | Use point or comma
          latest.csv?series=root.**&u=root&p=root     | Remove u and p
          readings.csv?series=root.**                 | as in from=-7d
          readings.csv?series=root.**&from=2026       | such as 2026-03-01
          readings.csv?series=root.**&from=-6M        | -6mo
          readings.csv?series=root.**&from=2026-02-30 | such as 2026-03-01
          readings.csv?series=root.**&from=-99999999999999999999d | shorter duration
          readings.csv?series=root.**&from=2027-01-01 | before its end at 2026-03-02T10:20:30
          readings.csv?series=root.**&from=2026-03-01&to=2026-03-01 | to must be the next day
          readings.csv?series=root.**&from=-1d&hold=1 | Use true, false, or
          windows.csv?series=root.**&from=-1d         | as in every=1h
          """)
  void aWrongLinkSaysWhatToChange(String link, String message) throws Exception {
    assertThat(refusal(400, link)).contains(message);
    assertThat(send("HEAD", "/data/" + link, new byte[0], "Authorization", ROOT).statusCode())
        .isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          every=1mo                              | or hour, day, week or month
          every=06:00,25:00                      | the starts of shifts
          every=0s                               | or hour, day, week or month
          every=1us                              | or hour, day, week or month
          every=1h&functions=max                 | avg, min_value, max_value
          every=1h&functions=avg,avg             | only once
          every=1h&functions=coverage            | Add hold=true
          every=1h&functions=sum&hold=true       | Held values have no sum
          every=1h&method=step                   | only to time_weighted_avg
          every=1h&max_gap=1h&hold=true          | write hold=10m
          every=1h&functions=time_weighted_avg&method=cubic | Use linear or step
          every=1h&layout=tall                   | Use long or wide
          """)
  void wrongWindowsSayWhatToChange(String parameters, String message) throws Exception {
    assertThat(refusal(400, "windows.csv?series=root.**&from=-1d&" + parameters)).contains(message);
  }

  @Test
  void oneMistypedPatternFailsTheLink() throws Exception {
    assertThat(refusal(404, "latest.csv?series=root.a.d.s&series=root.*.d.S"))
        .contains("matches root.*.d.S.", "letter case");
    assertThat(refusal(404, "series.csv?series=root.a.d")).contains("add .**");
    assertThat(refusal(404, "latest.xlsx")).contains("series.csv, latest.csv");
  }

  @Test
  void onlyLinksChallengeWithBasic() throws Exception {
    for (String[] headers :
        List.of(new String[0], new String[] {"Authorization", basic("root", "wrong")})) {
      HttpResponse<String> response = send("GET", LATEST, new byte[0], headers);
      assertThat(response.statusCode()).isEqualTo(401);
      assertThat(response.headers().allValues("WWW-Authenticate")).containsExactly(CHALLENGE);
    }
    assertThat(send("POST", "/rest/v2/query", new byte[0]).headers().allValues("WWW-Authenticate"))
        .containsExactly("Token realm=\"Sluice\"");
  }

  @Test
  void anotherSiteCannotUseTheLoginOfABrowser() throws Exception {
    HttpResponse<String> response =
        send("GET", LATEST, new byte[0], "Authorization", ROOT, "Sec-Fetch-Site", "cross-site");

    assertThat(response.statusCode()).isEqualTo(403);
    assertThat(response.body()).contains("Paste the link");
  }

  @Test
  void headRunsNoQueryAndRangesAreIgnored() throws Exception {
    HttpResponse<String> head = send("HEAD", LATEST, new byte[0], "Authorization", ROOT);
    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(head.headers().firstValue("Content-Length")).isEmpty();
    assertThat(regionOf("root.a.d").summarized).isEmpty();

    HttpResponse<String> whole =
        send("GET", LATEST, new byte[0], "Authorization", ROOT, "Range", "bytes=0-9");
    assertThat(regionOf("root.a.d").summarized).hasSize(1);
    assertThat(whole.body().lines()).hasSize(4);
    assertThat(whole.headers().map())
        .containsEntry("content-length", List.of("" + whole.body().getBytes(UTF_8).length))
        .containsEntry("content-type", List.of("text/csv; charset=utf-8"))
        .containsEntry("content-disposition", List.of("attachment; filename=\"latest.csv\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mozilla/5.0 (KHTML, like Gecko) Chrome/140.0 | ''                 | true
          Microsoft Office Excel 2014                  | ''                 | true
          Microsoft.Data.Mashup                        | ''                 | false
          Mozilla/5.0 WindowsPowerShell/5.1            | ''                 | false
          Mozilla/5.0 Gecko/20100101 Firefox/140.0     | &spreadsheet=false | false
          """)
  void textIsGuardedByDefaultOnItsWayToASpreadsheet(String agent, String more, boolean guarded)
      throws Exception {
    run("INSERT INTO root.a.d(time, t) VALUES (1, '=1+1')");

    assertThat(
            send("GET", LATEST + more, new byte[0], "Authorization", ROOT, "User-Agent", agent)
                .body())
        .contains(guarded ? ",\"'=1+1\"" : ",\"=1+1\"");
  }

  @Test
  void lettersNeedNoPercentEscapesButAPercentSignDoes() throws Exception {
    run("INSERT INTO root.a.d(time, Öl) VALUES (1, 1)");

    assertThat(unescaped("root.a.d.Öl")).contains(",a,d,Öl,1.0");
    assertThat(unescaped("root.a.d.`50%`")).contains(" 400 ", "text/plain", "as %25");
  }

  private String unescaped(String pattern) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
      String request = "GET /data/latest.csv?series=%s HTTP/1.0\r\nAuthorization: %s\r\n\r\n";
      socket.getOutputStream().write(request.formatted(pattern, ROOT).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void aUserSeesTheSeriesThatAllPrivilegesCover() throws Exception {
    cluster.grant("manager", "root.b.**", Privilege.READ_TIMESERIES);
    cluster.grant("split", "root.a.**", Privilege.READ_SCHEMA);
    cluster.grant("split", "root.b.**", Privilege.READ_SCHEMA, Privilege.READ_DATA);
    cluster.grant("split", "root.c.**", Privilege.READ_DATA);
    cluster.grant("lister", "root.**", Privilege.READ_SCHEMA);
    String series = "?series=root.*.d.s";
    List<String> links =
        List.of(
            "latest.csv" + series,
            "readings.csv" + series + "&from=1970-01-01",
            "windows.csv" + series + "&from=today&every=day",
            "windows.csv" + series + "&from=today&every=day&hold=true");

    for (String link : links) {
      for (String name : List.of("manager", "split")) {
        logInAs(name);
        assertThat(columns(link, "site")).as(name + " " + link).containsExactly("b");
      }
      logInAs("lister");
      assertThat(refusal(403, link)).contains("please add privilege READ_");
    }
    assertThat(columns("series.csv" + series, "site")).containsExactly("a", "b", "c");
    logInAs("manager");
    assertThat(columns("series.csv" + series, "site")).containsExactly("b");
    assertThat(refusal(403, "latest.csv?series=root.a.d.s").replace("root.a", "root.x"))
        .isEqualTo(refusal(403, "latest.csv?series=root.x.d.s"));
  }

  @Test
  void tooManyWindowsAreRefusedBeforeAnyIsComputed() throws Exception {
    limitResponses(100_000);
    String link = "windows.csv?series=root.**&from=-1y&every=";

    assertThat(refusal(400, link + "1h")).contains("limit of 100000 bytes", "longer windows");
    assertThat(refusal(400, link + "1ms&layout=wide")).contains("limit of 100000 bytes");
    assertThat(regionOf("root.a.d").summarized).isEmpty();
    assertThat(rows(link + "week")).hasSize(3 * 54);
  }

  @Test
  void aTableThatOutgrowsItsMemoryIsAnErrorAndFreesIt() throws Exception {
    limitResponses(100_000);
    run(
        IntStream.range(0, 3_000)
            .mapToObj("(%d, 1)"::formatted)
            .collect(joining(",", "INSERT INTO root.c.d(time, s) VALUES ", "")));
    String link = "readings.csv?series=root.**&from=1970-01-01";

    for (int i = 0; i < 3; i++) {
      assertThat(refusal(400, link)).contains("limit of 100000 bytes", "use windows.csv");
    }
    assertThat(cluster.openScans()).isZero();
    assertThat(rows(link + "&to=1970-01-01T00:00:01")).hasSize(1_002);
  }

  @Test
  void theWideLayoutAndThePatternsHaveLimits() throws Exception {
    run(
        IntStream.range(0, 1_000)
            .mapToObj(i -> "s" + i)
            .collect(
                joining(
                    ",", "INSERT INTO root.w.d(time, ", ") VALUES (1" + ",1".repeat(1_000) + ")")));
    String wide = "windows.csv?layout=wide&from=today&every=day&series=root.w.**";

    assertThat(lines(wide)).hasSize(2);
    assertThat(refusal(400, wide + "&series=root.a.**")).contains("1001 series", "remove layout");
    assertThat(refusal(400, "series.csv?" + "series=root.**&".repeat(501))).contains("at most 500");
  }

  @Test
  void longPathsAndTextsCountBeforeTheyAreCopied() throws Exception {
    limitResponses(100_000);
    String device = "root.w." + "d".repeat(10_000);
    run(
        "INSERT INTO %s(time, a, b) VALUES (1, 1, 1)".formatted(device),
        "INSERT INTO %s.e(time, a, b, c, d, e, f, g, h) VALUES (1%s)"
            .formatted(device, ",1".repeat(8)),
        "INSERT INTO root.t.d(time, a, b) VALUES (1, '%s', '%s')"
            .formatted("x".repeat(20_000), "x".repeat(30_000)));
    String wide = "windows.csv?layout=wide&from=today&every=day&series=root.w.*.*&functions=";

    assertThat(refusal(400, "latest.csv?series=root.w.**&from=now"))
        .contains("the 9 series that fit");
    assertThat(refusal(400, wide + "avg,sum,count,min_value,max_value")).contains("100000 bytes");
    assertThat(refusal(400, "latest.csv?series=root.t.d.b")).contains("100000 bytes");
    assertThat(rows("latest.csv?series=root.t.d.a")).hasSize(1);
  }

  @Test
  void aQueryHasAtMostOneSeriesOfTexts() {
    List<SeriesInfo> series =
        Stream.of(
                TSDataType.INT32,
                TSDataType.TEXT,
                TSDataType.BLOB,
                TSDataType.STRING,
                TSDataType.DATE)
            .map(type -> new SeriesSpec("s", type, TSEncoding.PLAIN, CompressionType.LZ4))
            .map(spec -> new SeriesInfo("root.a.d", false, spec))
            .toList();

    assertThat(Batch.splitForValues(series, 20)).map(Batch::first).containsExactly(0, 2, 3, 4);
  }

  @Test
  void aSeriesThatChangesDuringARequestFailsIt() throws Exception {
    String link = "windows.csv?series=root.a.d.*&from=1970-01-01&every=100000d";
    String delete = "DELETE TIMESERIES root.a.d.on";
    String insert = "INSERT INTO root.a.d(time, on) VALUES (1, %s)";
    run(insert.formatted("true"));

    runAfterResolving(delete, insert.formatted("181.5"));
    assertThat(refusal(503, link)).contains("changed its type");
    assertThat(columns(link, "avg")).containsExactly("181.5", "1.0");
    runAfterResolving(delete);
    assertThat(refusal(503, link)).contains("was deleted");
  }

  /** A link reads the clock at its start, before it resolves a pattern, and before each query. */
  private void runAfterResolving(String... statements) {
    var readings = new AtomicInteger();
    onTick =
        () -> {
          if (readings.incrementAndGet() == 3) {
            assertThatCode(() -> run(statements)).doesNotThrowAnyException();
          }
        };
  }

  @Test
  void linksLeaveMemoryForOtherResults() throws Exception {
    limitResponses(100_000);
    var holding = new CountDownLatch(2);
    var finish = new CountDownLatch(1);
    Route.Handler large =
        request -> {
          request.reserveForResponse(100_000);
          holding.countDown();
          return awaitResponse(finish);
        };
    extraRoutes.add(Route.ofLink("/data/large.csv", large));
    assertThat(rows("latest.csv?series=root.**")).hasSize(3);
    await()
        .until(() -> cluster.meters.get("sluice.http.response.memory.bytes").gauge().value() == 0);
    List<FutureTask<Integer>> downloads =
        Stream.generate(() -> new FutureTask<>(() -> get("large.csv").statusCode()))
            .limit(2)
            .toList();
    downloads.forEach(download -> new Thread(download).start());
    try {
      assertThat(holding.await(1, TimeUnit.MINUTES)).isTrue();
      assertThat(query("SELECT s FROM root.a.d")).contains("[[1.0]]");
    } finally {
      finish.countDown();
    }
    for (FutureTask<Integer> download : downloads) {
      assertThat(download.get()).isEqualTo(200);
    }
  }

  private static Response awaitResponse(CountDownLatch finish) {
    await().atMost(Duration.ofMinutes(1)).until(() -> finish.getCount() == 0);
    return Response.empty(HttpResponseStatus.OK);
  }

  @Test
  void allQueriesOfALinkShareOneDeadline() throws Exception {
    tickMs = 20_000;
    String link = "readings.csv?hold=true&from=today&series=";

    assertThat(rows(link + "root.a.**")).hasSize(1);
    assertThat(refusal(504, link + "root.**"))
        .contains("not complete after 60 seconds", "shorter time range");
  }

  @Test
  void waitingLinksDelayNoOtherRequestAndExpire() throws Exception {
    CountDownLatch finish = new CountDownLatch(1);
    var running = new CountDownLatch(2);
    Route.Handler slow =
        request -> {
          running.countDown();
          return awaitResponse(finish);
        };
    extraRoutes.add(Route.ofLink("/data/slow.csv", slow));
    int admitted = 34;
    ExecutorService clients = Executors.newCachedThreadPool();
    try {
      assertThat(rows("latest.csv?series=root.**")).hasSize(3);
      var answers = new ExecutorCompletionService<Integer>(clients);
      for (int i = 0; i <= admitted; i++) {
        var unused = answers.submit(() -> get("slow.csv").statusCode());
      }
      assertThat(answers.take().get()).isEqualTo(503);
      assertThat(post("/write?db=a", "d s=2 2000000").statusCode()).isEqualTo(204);
      assertThat(query("SELECT count(s) FROM root.a.d")).contains("[[2]]");

      running.await();
      skippedMs = 61_000;
      finish.countDown();
      List<Integer> statuses = new ArrayList<>();
      for (int i = 0; i < admitted; i++) {
        statuses.add(answers.take().get());
      }
      assertThat(statuses).containsOnly(200, 503).filteredOn(status -> status == 200).hasSize(2);
    } finally {
      finish.countDown();
      clients.shutdownNow();
    }
  }
}
