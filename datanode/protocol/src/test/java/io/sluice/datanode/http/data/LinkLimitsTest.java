package io.sluice.datanode.http.data;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpOptions;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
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

class LinkLimitsTest extends LinkFixture {
  @BeforeEach
  void insert() throws StatusException {
    insertThreeSites();
  }

  private void limitResponses(int bytes) {
    options = new HttpOptions("127.0.0.1", 0, 100, 1 << 20, 1 << 20, 2L * bytes, 60_000, 60_000);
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

    assertThat(Batch.split(series, one -> null, hold -> 20, true))
        .map(Batch::first)
        .containsExactly(0, 2, 3, 4);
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
        var _ = answers.submit(() -> get("slow.csv").statusCode());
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
