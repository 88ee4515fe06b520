package io.sluice.datanode.http.influx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.http.HttpFixture;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfluxApiTest extends HttpFixture {
  private static final String WRITE = "/write?db=db&precision=ms";
  private static final byte[] NOTHING = {};

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.rangeClosed(1, count).mapToObj(line).collect(joining("\n"));
  }

  private double rejectedWrites() {
    return cluster.meters.get("sluice.writes.rejected").counters().stream()
        .mapToDouble(Counter::count)
        .sum();
  }

  @Test
  void storesEveryTypeAsRowsAndAsTablets() throws Exception {
    String fields = " b=true,d=1.5,i=-7i,s=\"a \\\"é\\\"\",u=8u ";
    assertThat(post(WRITE, "m,z=1,a=row" + fields + 1).statusCode()).isEqualTo(204);
    assertThat(cluster.entries(LogEntry.InsertTablet.class)).isEmpty();
    assertThat(post(WRITE, lines(20, i -> "m,a=tablet,z=1" + fields + i)).statusCode())
        .isEqualTo(204);
    assertThat(cluster.entries(LogEntry.InsertTablet.class)).hasSize(1);

    for (String device : new String[] {"root.db.m.a.row.z.`1`", "root.db.m.a.tablet.z.`1`"}) {
      assertThat(query("select b, d, i, s, u from " + device + " limit 1"))
          .contains("[\"BOOLEAN\",\"DOUBLE\",\"INT64\",\"TEXT\",\"INT64\"]")
          .endsWith("\"timestamps\":[1],\"values\":[[true],[1.5],[-7],[\"a \\\"é\\\"\"],[8]]}");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', 7200000999999",
    "n, 7200000000000",
    "ns, 7200000000000",
    "u, 7200000999",
    "us, 7200000000",
    "ms, 7200000",
    "s, 7200",
    "m, 120",
    "h, 2"
  })
  void acceptsEveryPrecision(String precision, String timestamp) throws Exception {
    post("/api/v2/write?org=o&bucket=db&precision=" + precision, "m v=1 " + timestamp);
    assertThat(query("select v from root.db.m")).contains("\"timestamps\":[7200000]");
  }

  @Test
  void invisibleCharactersAndTheDefaultPolicySplitNoSeries() throws Exception {
    String bucket = "/api/v2/write?precision=ms&bucket=";
    assertThat(post(bucket + "db/autogen", "\ufeffm,a=x,b=y v=1 1\n\ufeff# comment").statusCode())
        .isEqualTo(204);
    post(bucket + "db/", "m\u00a0,b=y\u200e,\u200ba=x v\u00ad=2 2");
    assertThat(query("select v from root.db.m.a.x.b.y")).contains("\"timestamps\":[1,2]");
  }

  @Test
  void aBucketKeepsTheDatabaseThatHasItsWholeName() throws Exception {
    post("/write?precision=ms&db=db/autogen", "m v=1 1");
    post("/api/v2/write?precision=ms&bucket=db/autogen", "m v=1 2");
    assertThat(query("select v from root.`db/autogen`.m")).contains("\"timestamps\":[1,2]");
  }

  @Test
  void aLineWithoutTimestampGetsTheNodesTime() throws Exception {
    post("/write?db=root.db.site", "m v=1");
    assertThat(query("select v from root.db.site.m")).contains("[" + FakeCluster.NOW_MS + "]");
  }

  @Test
  void badLinesAreNamedAndTheOthersAreWritten() throws Exception {
    String text =
        lines(20, i -> i == 3 ? "m v=oops 3" : "m v=1 " + (i == 20 ? 99_000_000_000_000L : i));
    HttpResponse<String> response = post(WRITE, text);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body())
        .startsWith("{\"error\":\"partial write: 2 of 20 lines had errors; line 3: 'oops' is not")
        .contains("; line 20: Timestamp 99000000000000 is too large");
    assertThat(query("select count(v) from root.db.m")).endsWith("[[18]]}");
    assertThat(rejectedWrites()).isEqualTo(2);
  }

  @Test
  void aTextThatIsNotLineProtocolIsNotReadToItsEnd() throws Exception {
    String almostTooMany = "x\n".repeat(9_999) + "m v=1 1\n";
    String body = post(WRITE, almostTooMany.repeat(2) + "x\n".repeat(100_000)).body();

    assertThat(body).contains("29998 of 30000 lines", "rest was not read", "limit of 10000");
    assertThat(query("select v from root.db.m")).endsWith("[[1.0]]}");
  }

  @Test
  void valuesAreConvertedToTheTypesOfExistingSeries() throws Exception {
    nonQuery("create timeseries root.db.m.f with datatype=FLOAT");
    nonQuery("create timeseries root.db.m.i with datatype=INT32");
    assertThat(post(WRITE, lines(10, i -> "m f=21.3,i=5i,s=\" 07\" " + i)).statusCode())
        .isEqualTo(204);
    post(WRITE, "m f=1,i=6,s=\"old\" 11\nm s=\"new\" 11");
    assertThat(query("select f, i, s from root.db.m where time >= 10"))
        .endsWith("[[21.3,1.0],[5,6],[\" 07\",\"new\"]]}");
    assertThat(rejectedWrites()).isZero();

    HttpResponse<String> conflict = post("/api/v2/write?bucket=db", "m f=2,i=1.5 12000000");
    assertThat(conflict.statusCode()).isEqualTo(400);
    assertThat(conflict.body()).startsWith("{\"code\":\"invalid\"").contains("line 1", "INT32");
    assertThat(query("select f, i from root.db.m where time = 12")).endsWith("[[2.0],[null]]}");
  }

  @ParameterizedTest
  @CsvSource({"1", "20"})
  void anUnavailableRegionIsWorthARetryEvenWithBadLines(int count) throws Exception {
    post(WRITE, "m v=1 0");
    cluster
        .databases
        .get("root.db")
        .forEach(
            region -> region.answerNext(new ApplyResult.Unavailable(StatusCode.READ_ONLY, "full")));

    HttpResponse<String> response = post(WRITE, "bad\n" + lines(count, i -> "m v=1 " + i));

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("Retry-After")).isPresent();
    assertThat(response.body()).isEqualTo("{\"error\":\"full\"}");
  }

  @Test
  void linesThatRoundingWouldMergeAreRefusedEachTimeTheyAreSent() throws Exception {
    String text = lines(400, i -> "m v=" + i + " " + (i - 1) * 250_000);
    for (int attempt = 1; attempt <= 2; attempt++) {
      HttpResponse<String> response = post("/write?db=db", text);

      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body())
          .contains("partial write: 300 of 400", "line 2: the point of root.db.m.v")
          .contains("timestamp_precision");
      assertThat(query("select count(v), max_value(v) from root.db.m")).contains("[[100],[397.0]]");
      assertThat(cluster.meters.counter("sluice.writes.rejected", "code", "690").count())
          .isEqualTo(300 * attempt);
    }
    assertThat(sessions.writeProblems().rejections()).singleElement().asString().contains("690");
  }

  @Test
  void onlyTheCollidingFieldsOfALineAreRefusedAlsoInALaterRequest() throws Exception {
    assertThat(post("/write?db=db", "m a=1,b=1 1000001").statusCode()).isEqualTo(204);
    assertThat(post("/write?db=db", "m a=2,c=2 1000002").statusCode()).isEqualTo(400);
    assertThat(post("/write?db=db", "m b=3 1000001\nm b=4 1000001").statusCode()).isEqualTo(204);

    assertThat(query("select a, b, c from root.db.m")).endsWith("[[1.0],[4.0],[2.0]]}");
  }

  @Test
  void aRoundedLineKeepsAStoredPointThatTheNodeDoesNotRemember() throws Exception {
    nonQuery("create timeseries root.db.m.v with datatype=FLOAT");
    nonQuery(
        "insert into root.db.m(time, v) values "
            + lines(2_500, i -> "(%d, 0.1),".formatted(i))
            + "(0, 0)");

    HttpResponse<String> response =
        post("/write?db=db", "m v=7 1000001\nm v=0.1 2000001\nm v=7 2500000001\nm v=7 2501000001");

    assertThat(response.body()).contains("2 of 4", "line 1:", "line 3:");
    assertThat(query("select count(v) from root.db.m where v > 1")).contains("[[1]]");
  }

  @Test
  void namesThatDifferOnlyInInvisibleCharactersDoNotReplaceEachOther() throws Exception {
    assertThat(post(WRITE, "m,k=a v=1 5\nm,k=a\u00a0 v=2 5\nm,k=a v\u200b=3 5").body())
        .contains("2 of 3", "invisible");
  }

  @Test
  void policiesThatShareTheirSeriesDoNotReplaceEachOther() throws Exception {
    nonQuery("insert into root.db.m(time, v) values (1, 1.5)");

    assertThat(post(WRITE + "&rp=hourly", "m v=2 1\nm v=3 2").body()).contains("1 of 2", "policy");
    assertThat(post(WRITE, "m v=4 2").statusCode()).isEqualTo(400);
    assertThat(post(WRITE + "&rp=hourly", "m v=5 2").statusCode()).isEqualTo(204);

    assertThat(query("select v from root.db.m")).endsWith("[[1.5,5.0]]}");
  }

  @Test
  void linesWithoutTimestampsAreAllStored() throws Exception {
    assertThat(post(WRITE, lines(20, i -> "m v=" + i)).statusCode()).isEqualTo(204);
    assertThat(post(WRITE, "m v=21").statusCode()).isEqualTo(204);

    assertThat(query("select count(v), last_value(v) from root.db.m")).contains("[[21],[21.0]]");
  }

  @Test
  void missingParametersAreNamed() throws Exception {
    assertThat(post("/write", "m v=1").body()).contains("database or bucket is missing");
    assertThat(post("/write?db=db&precision=x", "m v=1").body()).contains("precision 'x'");
  }

  @Test
  void answersTheCallsThatClientsMakeBeforeTheyWrite() throws Exception {
    HttpResponse<String> ping = send("GET", "/ping", NOTHING);
    assertThat(ping.body()).isEqualTo("{\"code\":200,\"message\":\"SUCCESS_STATUS\"}");
    assertThat(ping.headers().firstValue("X-Influxdb-Version")).isPresent();
    assertThat(send("GET", "/ping", NOTHING, "User-Agent", "InfluxDBClient").statusCode())
        .isEqualTo(204);
    assertThat(send("GET", "/health", NOTHING).body()).contains("\"status\":\"pass\"");

    String created = "{\"results\":[{\"statement_id\":0}]}";
    byte[] form = "q=CREATE+DATABASE+%22telegraf%22".getBytes(UTF_8);
    assertThat(send("POST", "/query?u=root&p=root", form).body()).isEqualTo(created);
    assertThat(post("/query?q=create+database+telegraf", "").body()).isEqualTo(created);
    assertThat(send("GET", "/query?u=root&p=root&q=create+database+other", NOTHING).statusCode())
        .isEqualTo(400);
    assertThat(send("GET", "/query?q=show+databases", NOTHING, "Authorization", ROOT).body())
        .contains("\"values\":[[\"telegraf\"]]");
  }

  @Test
  void retentionPoliciesAreKeptApart() throws Exception {
    for (String policy : List.of("autogen", "hourly")) {
      assertThat(post(WRITE + "&rp=" + policy, "m v=\"" + policy + "\" 1").statusCode())
          .isEqualTo(204);
    }

    assertThat(query("select v from root.db.m")).contains("[[\"autogen\"]]");
    assertThat(query("select v from root.db.rp:hourly.m")).contains("[[\"hourly\"]]");
  }

  @Test
  void aPolicyKeepsItsPathInADatabaseThatWasFilledBefore() throws Exception {
    nonQuery("insert into root.db.m(time, v) values (1, 1)");

    post(WRITE + "&rp=weekly", "m v=2 2");

    assertThat(query("select v from root.db.m")).contains("[[1.0,2.0]]");
  }

  @Test
  void aVerbosePingHasABody() throws Exception {
    HttpResponse<String> response =
        send("GET", "/ping?verbose=true", NOTHING, "User-Agent", "influxdb-client-arduino");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).contains("\"version\":\"1.8");
  }

  @Test
  void noValueIsChangedToFitItsSeries() throws Exception {
    nonQuery("create timeseries root.db.m.f FLOAT");
    post(WRITE, "m v=1.5,i=1i 1");

    for (String field :
        List.of("v=\"72F\"", "v=9007199254740993i", "f=16777217i", "i=9007199254740993")) {
      assertThat(post(WRITE, "m " + field + " 2").body())
          .as(field)
          .contains("Fail to insert measurements [" + field.charAt(0));
    }
    assertThat(post(WRITE, "m v=7i,f=0.1,i=2 3").statusCode()).isEqualTo(204);
    assertThat(query("select v, f, i from root.db.m")).contains("[[1.5,7.0],[null,0.1],[1,2]]");
  }

  @Test
  void statementsAboutRetentionPoliciesDoNotStopAClient() throws Exception {
    String statements =
        "create database \"a;b\" with name x; CREATE RETENTION POLICY h ON db DURATION 30d REPLICATION 1;show retention policies";

    HttpResponse<String> response = post("/query", "q=" + URLEncoder.encode(statements, UTF_8));

    assertThat(response.body())
        .containsSubsequence("\"statement_id\":0}", "Use SET TTL", "autogen");
    assertThat(cluster.databases).containsKey("root.`a;b`");
  }

  @Test
  void aStringThatIsNotUtf8KeepsItsBytesAndItsLine() throws Exception {
    byte[] latin1 = "m v=1,s=\"21 °C\" 1".getBytes(StandardCharsets.ISO_8859_1);

    assertThat(send("POST", WRITE, latin1, "Authorization", ROOT).statusCode()).isEqualTo(204);
    assertThat(query("select v, cast(s as blob) from root.db.m"))
        .contains("[[1.0],[\"0x323120b043\"]]");
  }
}
