package io.sluice.datanode.http.explore;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrendApiTest extends ExploreFixture {
  private static final String PATH = "root.site.plc.d.s";
  private static final long MINUTE = 60_000;

  private void insert(String measurement, Map<Long, ?> points) throws StatusException {
    run(
        points.entrySet().stream()
            .map(point -> "(" + point.getKey() + "," + point.getValue() + ")")
            .collect(
                joining(
                    ",", "INSERT INTO root.site.plc.d(time, " + measurement + ") VALUES ", "")));
  }

  private static Map<Long, Object> regular(long first, long interval, int count, Object value) {
    return LongStream.range(0, count).boxed().collect(toMap(i -> first + i * interval, i -> value));
  }

  private static Map<String, ?> request(long from, long to, String hold) {
    return Map.of("series", List.of(PATH), "from", from, "to", to, "windows", 10, "hold", hold);
  }

  private JsonNode trend(long from, long to, String hold) throws Exception {
    return call("trends", 200, request(from, to, hold)).get("series").get(PATH);
  }

  /** Returns each span with its ends, its extremes and its unknown time. */
  private List<String> spans(long from, long to, String hold) throws Exception {
    List<String> spans = new ArrayList<>();
    for (JsonNode span : trend(from, to, hold).get("spans")) {
      spans.add(
          "%s-%s %s..%s ?%s"
              .formatted(
                  IntStream.of(0, 1, 2, 3, 5).mapToObj(i -> span.get(i).asText()).toArray()));
    }
    return spans;
  }

  @Test
  void aSetpointIsAStepFromTheLeftEdgeUntilNow() throws Exception {
    insert("s", Map.of(5L, 70, 17 * MINUTE, 80));

    assertThat(spans(MINUTE, 20 * MINUTE, "auto"))
        .containsExactly("60000-1019999 70.0..70.0 ?0", "1020000-1200000 80.0..80.0 ?0");
    assertThat(spans(NOW_MS - 10, NOW_MS + 10, "auto"))
        .containsExactly("99999999990-100000000000 80.0..80.0 ?0");
    assertThat(spans(MINUTE, 20 * MINUTE, "1m"))
        .containsExactly("60000-60004 70.0..70.0 ?0", "1020000-1079999 80.0..80.0 ?0");
  }

  @Test
  void aPeriodicSeriesHasAGapAfterTwoMissingReadings() throws Exception {
    insert("s", regular(0, MINUTE, 30, 1));
    insert("s", regular(31 * MINUTE, MINUTE, 9, 1));
    insert("s", regular(100 * MINUTE, MINUTE, 3, 1));

    assertThat(spans(35 * MINUTE, 101 * MINUTE, "auto"))
        .containsExactly("2100000-2489999 1.0..1.0 ?0", "6000000-6060000 1.0..1.0 ?0");
    assertThat(spans(20 * MINUTE, 35 * MINUTE, "auto")).hasSize(1);
    assertThat(spans(50 * MINUTE, 60 * MINUTE, "auto")).isEmpty();
    assertThat(spans(50 * MINUTE, 60 * MINUTE, "true")).hasSize(1);
  }

  @Test
  void aStrayPointOfADeadSensorIsNotHeld() throws Exception {
    insert("s", regular(0, MINUTE, 30, 1));
    insert("s", Map.of(5_000 * MINUTE, 2));

    assertThat(spans(6_000 * MINUTE, 7_000 * MINUTE, "auto")).isEmpty();
  }

  @Test
  void pointsOfAClockThatIsAheadAreSteps() throws Exception {
    insert("s", Map.of(NOW_MS + 10, 1, NOW_MS + 20, 2));

    assertThat(spans(NOW_MS, NOW_MS + 99, "auto"))
        .containsExactly(
            "100000000010-100000000019 1.0..1.0 ?0", "100000000020-100000000020 2.0..2.0 ?0");
    assertThat(trend(NOW_MS, NOW_MS + 99, "auto").get("beganEarlier").asBoolean()).isFalse();
    assertThat(trend(NOW_MS + 11, NOW_MS + 99, "auto").get("beganEarlier").asBoolean()).isTrue();
  }

  @Test
  void manyGapsDoNotEnlargeTheAnswer() throws Exception {
    insert("s", Map.of(0L, 1));
    insert("@online", LongStream.range(0, 500).boxed().collect(toMap(i -> 2 * i, i -> i % 2 == 0)));

    assertThat(spans(0, 999, "auto")).hasSize(10).allMatch(span -> span.endsWith(" ?48"));
  }

  @Test
  void slowHistoryBeforeFastReadingsHasNoGaps() throws Exception {
    insert("s", regular(MINUTE, MINUTE, 100, 1));
    insert("s", regular(101 * MINUTE, 1_000, 120, 1));

    assertThat(spans(0, 103 * MINUTE, "auto")).containsExactly("60000-6180000 1.0..1.0 ?0");
  }

  @Test
  void aRegularSwitchHasNoInterval() throws Exception {
    insert("s", LongStream.range(0, 30).boxed().collect(toMap(i -> i * MINUTE, i -> i % 2 == 1)));

    assertThat(spans(50 * MINUTE, 60 * MINUTE, "auto"))
        .containsExactly("3000000-3600000 true..true ?0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.0", "true", "'on'"})
  void aCollectorIsKnownUntilItsSequenceAndLaterPointsStillAppear(String value) throws Exception {
    insert("s", regular(0, 1_000, 30, value));
    run("INSERT INTO root.site.plc(time, @sequence) VALUES (500000, 1)");
    insert("s", Map.of(800_000L, value));
    cluster.grant("reader", PATH, Privilege.READ_DATA);
    logInAs("reader");

    String both = (value + ".." + value).replace("'", "");
    assertThat(spans(0, 1_000_000, "auto"))
        .containsExactly("0-500000 " + both + " ?0", "800000-800000 " + both + " ?1");
    assertThat(trend(0, 1_000_000, "auto").get("points").asInt(31)).isEqualTo(31);
  }

  @Test
  void aShortStateIsNotLostInALongRange() throws Exception {
    insert("s", Map.of(0L, "'run'", 5_000L, "'fault'", 5_001L, "'stop'", 5_002L, "'run'"));

    assertThat(spans(0, 9_999, "auto"))
        .containsExactly("0-4999 run..run ?0", "5000-5001 fault..stop ?0", "5002-9999 run..run ?0");
  }

  @Test
  void aValueThatIsNotANumberIsUnknownAndHidesNoOther() throws Exception {
    insert("s", regular(0, 1, 100, 1.5));
    insert("s", Map.of(51L, "NaN", 52L, 9, 54L, -9));

    assertThat(spans(0, 99, "auto")).contains("50-59 -9.0..9.0 ?1");
  }

  /** Each tick of the range is compared with a model of held values. */
  @ParameterizedTest
  @ValueSource(ints = {3, 15, 60, 400})
  void spansHaveTheExtremesAndTheUnknownTimeOfAnyHistory(int count) throws Exception {
    Random random = new Random(count);
    Map<Long, Integer> values = new TreeMap<>();
    Map<Long, Boolean> online = new TreeMap<>();
    Map<Long, Integer> qualities = new TreeMap<>();
    random.longs(count, 0, 2_000).forEach(time -> values.put(time, random.nextInt(1_000)));
    random.longs(6, 0, 2_000).forEach(time -> online.put(time, random.nextInt(3) > 0));
    random.longs(6, 0, 2_000).forEach(time -> qualities.put(time, 0));
    insert("s", values);
    insert("@online", online);
    insert("s@quality", qualities);
    NavigableMap<Long, Integer> known = new TreeMap<>();
    Integer value = null;
    boolean isOnline = true;
    for (long time = 0; time < 2_100; time++) {
      value = qualities.containsKey(time) ? null : values.getOrDefault(time, value);
      isOnline = online.getOrDefault(time, isOnline);
      if (value != null && (isOnline || values.containsKey(time))) {
        known.put(time, value);
      }
    }

    for (int round = 0; round < 20; round++) {
      long from = random.nextInt(1_000);
      long to = from + random.nextInt(1_100);
      long covered = 0;
      for (JsonNode span : trend(from, to, "auto").get("spans")) {
        long first = span.get(0).asLong();
        long last = span.get(1).asLong();
        NavigableMap<Long, Integer> within = known.subMap(first, true, last, true);
        assertThat(IntStream.of(2, 3, 4).map(i -> (int) span.get(i).asDouble()))
            .containsExactly(
                Collections.min(within.values()),
                Collections.max(within.values()),
                known.get(last));
        assertThat(span.get(5).asLong()).isEqualTo(last - first + 1 - within.size());
        covered += within.size();
      }
      assertThat(covered).isEqualTo(known.subMap(from, true, to, true).size());
    }
  }

  @Test
  void aRequestIsChecked() throws Exception {
    cluster.grant("reader", "root.other.**", Privilege.READ_DATA);
    logInAs("reader");

    assertThat(call("trends", 403, request(0, 1, "auto")).toString()).contains("READ_DATA");
    assertThat(call("trends", 400, request(1, 0, "auto")).toString()).contains("field to");
    assertThat(call("trends", 400, request(0, 1L << 60, "auto")).toString()).contains("53 bits");
    assertThat(call("trends", 400, request(0, 1, "0s")).toString()).contains("such as 10m");
  }

  @Test
  void aJitteredSensorHasOneIntervalAndItsOutageInEveryRange() throws Exception {
    var random = new Random(1);
    Map<Long, Double> points = new TreeMap<>();
    for (long time = 10_000; time < 120 * MINUTE; time += 10_000) {
      if (time / MINUTE / 30 != 1) {
        points.put(time + random.nextInt(-2_200, 2_201), random.nextDouble());
      }
    }
    insert("s", points);
    String interval = trend(0, MINUTE, "auto").get("interval").asText();
    assertThat(Long.parseLong(interval)).isBetween(9_000L, 11_000L);
    for (long from = 31; from < 200; from += 20) {
      assertThat(trend(from * MINUTE, 300 * MINUTE, "auto").get("interval").asText())
          .isEqualTo(interval);
    }
    assertThat(spans(31 * MINUTE, 59 * MINUTE, "auto")).isEmpty();
  }

  @Test
  void aDecisionStaysUntilAUserChangesIt() throws Exception {
    insert("s", regular(0, MINUTE, 30, 1));
    assertThat(trend(0, 1, "auto").get("interval").asText()).isEqualTo("60000");
    insert("s", regular(60 * MINUTE, 5 * MINUTE, 70, 1));
    run("DELETE FROM " + PATH + " WHERE time < 1970-01-01T01:00:00Z");
    assertThat(trend(0, 1, "auto").get("interval").asText()).isEqualTo("60000");

    run("ALTER TIMESERIES " + PATH + " SET SAMPLING AUTO");
    assertThat(trend(0, 1, "auto").get("interval").asText()).isEqualTo("300000");
    run("ALTER TIMESERIES " + PATH + " SET SAMPLING ON CHANGE");
    JsonNode trend = trend(1_000 * MINUTE, 2_000 * MINUTE, "auto");
    assertThat(trend.get("spans")).hasSize(1);
    assertThat(trend.get("onChange").asBoolean()).isTrue();
    assertThat(trend.get("samplingSetBy").asText()).isEqualTo("user");
  }
}
