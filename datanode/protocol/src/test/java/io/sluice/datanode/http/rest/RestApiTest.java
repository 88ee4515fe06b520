package io.sluice.datanode.http.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.http.HttpFixture;
import io.sluice.storage.region.ApplyResult;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RestApiTest extends HttpFixture {
  private static final String SUCCESS = "{\"code\":200,\"message\":\"SUCCESS_STATUS\"}";

  private String insert(String type, Object timestamps, Object values) throws Exception {
    return post(
            "/rest/v2/insertTablet",
            """
            {"device":"root.db.d","measurements":["s"],"data_types":["%s"],"timestamps":%s,"values":[%s]}"""
                .formatted(type, timestamps, values))
        .body();
  }

  @Test
  void answersAsIotdbDoes() throws Exception {
    String transcript;
    try (InputStream in = getClass().getResourceAsStream("/golden/iotdb-rest.txt")) {
      transcript = new String(in.readAllBytes(), UTF_8);
    }
    List<String> exchanges = List.of(transcript.split("\n> ", -1));
    assertThat(exchanges).hasSizeGreaterThan(60);
    SoftAssertions softly = new SoftAssertions();
    for (String exchange : exchanges.subList(1, exchanges.size())) {
      List<String> lines = exchange.lines().toList();
      String[] request = (lines.get(0) + " ").split(" ", 3);
      HttpResponse<String> response =
          send(request[0], request[1], request[2].getBytes(UTF_8), "Authorization", ROOT);
      String expected = lines.get(lines.size() - 1).substring(2);
      String body = response.body().replaceFirst("^(\\{\"code\":(?!200)\\d+),.*", "$1}");
      softly
          .assertThat(response.statusCode() + (expected.contains(" ") ? " " + body : ""))
          .as(lines.get(0))
          .isEqualTo(expected);
    }
    softly.assertAll();
  }

  @Test
  void theRoutesOfTheTableModelSayThatItIsNotSupported() throws Exception {
    assertThat(post("/rest/table/v1/query", "{\"sql\":\"show tables\"}").body())
        .contains("\"code\":205", "table model is not supported");
  }

  @ParameterizedTest
  @CsvSource({
    "INT32, 2147483648",
    "INT32, 1.5",
    "INT64, 9223372036854775808",
    "INT64, 1e18",
    "INT64, true",
    "FLOAT, 1e39",
    "DOUBLE, 1e999",
    "DOUBLE, true",
    "BOOLEAN, 2",
    "DATE, 20260231",
    "BLOB, '\"0xabc\"'",
    "TEXT, 1e999",
    "TEXT, [1]"
  })
  void aValueIsNeverChangedToFitItsType(String type, String value) throws Exception {
    assertThat(insert(type, "[1]", "[" + value + "]"))
        .startsWith("{\"code\":507")
        .contains("measurement s", type);
    assertThat(cluster.databases).isEmpty();
  }

  @Test
  void textInAnotherEncodingIsRejected() throws Exception {
    byte[] latin1 =
        """
        {"device":"root.db.d","timestamps":[1],"measurements":["s"],"data_types":["TEXT"],
         "values":[["21 °C"]]}"""
            .getBytes(ISO_8859_1);

    assertThat(send("POST", "/rest/v2/insertTablet", latin1, "Authorization", ROOT).body())
        .contains("line 2", "UTF-8");
    assertThat(cluster.databases).isEmpty();
  }

  /** Long values are converted in pieces, whose ends fall into characters of every length. */
  @Test
  void longTextsAndBlobsArriveUnchanged() throws Exception {
    String text = "a\"°€\uD83D\uDE00\n\\x".repeat(9_001);
    var mapper = new ObjectMapper();
    assertThat(insert("TEXT", "[1]", mapper.writeValueAsString(List.of(text)))).isEqualTo(SUCCESS);
    String sql = "select s, cast(s as blob) from root.db.d";
    List<String> expected = List.of(text, "0x" + HexFormat.of().formatHex(text.getBytes(UTF_8)));

    JsonNode rest = mapper.readTree(query(sql));

    assertThat(List.of(rest.at("/values/0/0").asText(), rest.at("/values/1/0").asText()))
        .isEqualTo(expected);
  }

  @Test
  void returnsLargeResultsWithinTheRowLimit() throws Exception {
    List<Long> numbers = LongStream.range(0, 12_000).boxed().toList();
    assertThat(insert("INT64", numbers, numbers)).isEqualTo(SUCCESS);

    assertThat(query("select s from root.db.d")).startsWith("{\"code\":708").contains("(1000)");
    String array = numbers.toString().replace(" ", "");
    assertThat(
            post("/rest/v2/query", "{\"sql\":\"select s from root.db.d\",\"row_limit\":12000}")
                .body())
        .endsWith("\"timestamps\":" + array + ",\"values\":[" + array + "]}");
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void aRetryableFailureOfRecordsIsNotHiddenByAnInvalidOne() throws Exception {
    insert("INT64", "[1]", "[1]");
    cluster
        .databases
        .get("root.db")
        .forEach(
            region ->
                region.answerNext(new ApplyResult.Unavailable(StatusCode.WRITE_REJECTED, "busy")));
    String records =
        """
        {"devices":["bad","root.db.d"],"timestamps":[2,3],"measurementsList":[["s"],["s"]],
         "dataTypesList":[["INT64"],["INT64"]],"valuesList":[[2],[3]]}""";

    assertThat(post("/rest/v1/insertRecords", records).body()).startsWith("{\"code\":606");
    assertThat(post("/rest/v1/insertRecords", records).body())
        .startsWith("{\"code\":509,\"message\":\"1 of 2 records had errors; record 1:");
  }

  @Test
  void theValidValuesOfARecordAreWritten() throws Exception {
    String records =
        """
        {"devices":["root.db.d"],"timestamps":[2],"measurements_list":[["s","t"]],
         "data_types_list":[["INT64","INT64"]],"values_list":[[7,false]],"is_aligned":"true"}""";

    assertThat(post("/rest/v2/insertRecords", records).body())
        .startsWith("{\"code\":507")
        .contains("measurement t");
    assertThat(query("select * from root.db.d")).endsWith("\"timestamps\":[2],\"values\":[[7]]}");
    assertThat(query("show devices")).contains("[\"true\"]");
  }

  @Test
  void returnsTheLastPointsBelowAPath() throws Exception {
    insert("INT64", "[1, 2]", "[5, 6]");

    assertThat(post("/rest/v2/fastLastQuery", "{\"prefix_paths\":[\"root\",\"db\"]}").body())
        .endsWith("\"timestamps\":[2],\"values\":[[\"root.db.d.s\"],[\"6\"],[\"INT64\"]]}");
    assertThat(post("/rest/v2/fastLastQuery", "{\"prefix_paths\":[]}").body())
        .startsWith("{\"code\":303");
  }

  @Test
  void datesAreReadInTheZoneOfTheHeader() throws Exception {
    byte[] insert = sql("insert into root.db.d(time, s) values (1970-01-01T02:00:00, 1)");
    send("POST", "/rest/v2/nonQuery", insert, "Authorization", ROOT, "Time-Zone", "+01:00");
    assertThat(query("select s from root.db.d")).contains("\"timestamps\":[3600000]");
  }

  @Test
  void grafanaCanDescendThroughNodesThatNeedQuotes() throws Exception {
    post("/write?db=db", "a-b,c.d=1 v=1");

    assertThat(post("/grafana/v1/node", "[\"root\",\"db\"]").body()).isEqualTo("[\"`a-b`\"]");
    assertThat(post("/grafana/v1/node", "[\"root\",\"db\",\"`a-b`\"]").body())
        .isEqualTo("[\"`c.d`\"]");
    assertThat(post("/grafana/v1/node", "[\"root\",\"db limit 1\"]").body()).contains("509");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "v = 2 or v = 1 or v = 4; ''; [2]",
        "v = 2; or v = 4; [2]",
        "''; or v = 4; [2,3]",
        "''; and v = 3; [3]",
        "v > 0 or v < 9 limit 1; ''; [2]",
        "v < 2 | v > 2; order by time desc; [3]"
      })
  void noPartOfAPanelEscapesItsTimeRange(String condition, String control, String times)
      throws Exception {
    post("/write?db=db&precision=ms", "d v=1 1\nd v=2 2\nd v=3 3\nd v=4 4");

    assertThat(panel(condition, control)).contains("\"timestamps\":" + times);
  }

  @Test
  void theConditionOfAPanelCannotCloseAParenthesis() throws Exception {
    assertThat(panel("v = 2) or (v = 4", "")).contains("\"code\":700");
  }

  private String panel(String condition, String control) throws Exception {
    return post(
            "/grafana/v1/query/expression",
            """
            {"expression":["v"],"prefixPath":["root.db.d"],"startTime":2,"endTime":3,
             "condition":"%s","control":"%s"}"""
                .formatted(condition, control))
        .body();
  }

  @Test
  void aBlobIsAcceptedAsAQueryReturnsItAndAsSqlWritesIt() throws Exception {
    assertThat(insert("BLOB", "[1,2,3,4]", "[\"0xcafe\",\"X'CAFE'\",\"0x\",\"0xy\"]"))
        .isEqualTo(SUCCESS);

    assertThat(query("select s from root.db.d"))
        .contains("[\"0xcafe\",\"0xcafe\",\"0x\",\"0x307879\"]");
  }

  @ParameterizedTest
  @CsvSource({
    "BLOB, '\"0xff01\"'",
    "DATE, '\"2024-02-29\"'",
    "TIMESTAMP, 9007199254740993",
    "STRING, '\"7\"'"
  })
  void computedColumnsAreWrittenLikeTheirSeries(String type, String json) throws Exception {
    assertThat(insert(type, "[1]", "[" + json + "]")).isEqualTo(SUCCESS);

    for (String column : List.of("s", "mode(s)", "case when time > 0 then s end")) {
      assertThat(query("select " + column + " from root.db.d")).contains("[[" + json + "]]");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1m",
        "time",
        "Timestamp",
        "true",
        "null",
        "nan",
        "1e3",
        "root",
        "last",
        "not",
        "case",
        "level",
        "a-b",
        "plain"
      })
  void grafanaCanSelectEveryNameThatItIsOffered(String name) throws Exception {
    post("/write?db=db&precision=ms", name + " " + name + "=1 5");
    String device =
        post("/grafana/v1/node", "[\"root\",\"db\"]").body().replaceAll("[\\[\\]\"]", "");
    String offered = post("/grafana/v1/node", "[\"root\",\"db\",\"" + device + "\"]").body();

    String panel =
        "{\"expression\":"
            + offered
            + ",\"prefixPath\":[\"root.db."
            + device
            + "\"],\"startTime\":0,\"endTime\":9}";
    assertThat(post("/grafana/v1/query/expression", panel).body())
        .as(offered)
        .contains("\"timestamps\":[5],\"values\":[[1.0]]");
  }

  @Test
  void textsAreReturnedAsValidJson() throws Exception {
    String texts =
        "[\"\",\"a\\\"b\",\"c\\\\d\",\"" + "x".repeat(40_000) + "\",\"e\\nf\",\"20 °C\"]";
    assertThat(insert("TEXT", "[1,2,3,4,5,6]", texts)).isEqualTo(SUCCESS);

    assertThat(query("select s from root.db.d")).contains(texts);
  }
}
