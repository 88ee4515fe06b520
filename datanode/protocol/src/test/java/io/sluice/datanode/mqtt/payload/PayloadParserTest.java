package io.sluice.datanode.mqtt.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.mqtt.payload.PayloadParser.Format;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.statement.schema.LegalPath;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In the payloads of this test, single quotes stand for double quotes. */
class PayloadParserTest {
  private static final long ARRIVAL_MS = 99;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private LineWriter lines = new LineWriter(TimePrecision.MILLISECOND, meters, () -> 0, () -> 0);
  private Format format = Format.AUTO;
  private String prefix = "root";
  private boolean confined;

  private Payload parse(String topic, byte[] payload) throws StatusException {
    return new PayloadParser(format, prefix, confined, ZoneOffset.ofHours(1), lines)
        .parse(topic, payload, null, () -> ARRIVAL_MS);
  }

  private Payload parse(String topic, String payload) throws StatusException {
    return parse(topic, payload.replace('\'', '"').getBytes(UTF_8));
  }

  private List<String> points(String topic, String payload) throws StatusException {
    Payload parsed = parse(topic, payload);
    assertThat(parsed.problem()).isNull();
    List<String> points = new ArrayList<>();
    for (TypedRow row : parsed.typed()) {
      for (int i = 0; i < row.values().size(); i++) {
        String value = row.types().get(i) + " " + row.values().get(i);
        points.add(point(row.device(), row.measurements().get(i), row.time(), value));
      }
    }
    for (TextRow row : parsed.texts()) {
      for (int i = 0; i < row.values().size(); i++) {
        points.add(point(row.device(), row.measurements().get(i), row.time(), row.values().get(i)));
      }
    }
    return points;
  }

  private static String point(String device, String measurement, long time, String value)
      throws StatusException {
    return LegalPath.of(device + "." + measurement) + " @" + time + " " + value;
  }

  private String problem(String payload) throws StatusException {
    Payload parsed = parse("a/b", payload);
    assertThat(parsed.rowCount()).isZero();
    return parsed.problem();
  }

  private long timeOf(String timestamp) throws StatusException {
    return parse("a", "{'v':1,'Time':" + timestamp + "}").typed().get(0).time();
  }

  @Test
  void aBareValueIsStoredAtThePathOfItsTopic() throws Exception {
    assertThat(points("a/b/t", "21")).containsExactly("root.a.b.t @99 DOUBLE 21.0");
    assertThat(points("a/t", " +021.5\r\n")).containsExactly("root.a.t @99 DOUBLE 21.5");
    assertThat(points("a/t", "-1e3\0")).containsExactly("root.a.t @99 DOUBLE -1000.0");
    assertThat(points("a/t", "NaN")).containsExactly("root.a.t @99 DOUBLE NaN");
    assertThat(points("a/t", "true")).containsExactly("root.a.t @99 BOOLEAN true");
    assertThat(points("a/t", "'x=1'")).containsExactly("root.a.t @99 TEXT x=1");
    assertThat(points("t", "1")).containsExactly("root.t.value @99 DOUBLE 1.0");
    assertThat(points("a/t", "")).isEmpty();
    assertThat(points("a/t", "null")).isEmpty();
  }

  @Test
  void everyTopicLevelBecomesOneNode() throws Exception {
    assertThat(points("/a//hall 1/10.0.0.7/42/*/x`y/Küche/", "1"))
        .containsExactly("root.a.`hall 1`.`10.0.0.7`.`42`.`*`.`x``y`.Küche @99 DOUBLE 1.0");
    assertThat(parse("//", "1").problem()).contains("no level");
    assertThat(parse("root..a", "1").problem()).contains("legal path");
    assertThat(parse("a".repeat(513), "1").problem()).contains("512");
  }

  @Test
  void thePrefixAppliesUnlessTheTopicBeginsWithRoot() throws Exception {
    prefix = "root.site";

    assertThat(points("t", "1")).containsExactly("root.site.t @99 DOUBLE 1.0");
    assertThat(points("root.a.t", "1")).containsExactly("root.a.t @99 DOUBLE 1.0");
    assertThat(points("root/a/t", "1")).containsExactly("root.a.t @99 DOUBLE 1.0");
  }

  @Test
  void nestedJsonExtendsThePath() throws Exception {
    assertThat(
            points(
                "a",
                "{'ts':1000000005,'id':'007','big':9007199254740993,'no':null,'m':{'x.y':1,'v':[2,3]}}"))
        .containsExactlyInAnyOrder(
            "root.a.id @1000000005000 TEXT 007",
            "root.a.big @1000000005000 INT64 9007199254740993",
            "root.a.m.`x.y` @1000000005000 DOUBLE 1.0",
            "root.a.m.v.`0` @1000000005000 DOUBLE 2.0",
            "root.a.m.v.`1` @1000000005000 DOUBLE 3.0");
  }

  @Test
  void anArrayHoldsReadingsOnlyIfEachHasATimestamp() throws Exception {
    assertThat(points("a", "[{'ts':1000000001,'v':1},{'ts':1000000002,'v':2}]"))
        .containsExactly(
            "root.a.v @1000000001000 DOUBLE 1.0", "root.a.v @1000000002000 DOUBLE 2.0");
    assertThat(points("a", "[{'v':1},{'v':2}]"))
        .containsExactly("root.a.`0`.v @99 DOUBLE 1.0", "root.a.`1`.v @99 DOUBLE 2.0");
  }

  @Test
  void timestampsMayHaveAnyUsualForm() throws Exception {
    for (String timestamp :
        List.of(
            "1700000000.123",
            "1700000000123",
            "1700000000123.9",
            "'1700000000123'",
            "1700000000123456",
            "1700000000123456789",
            "'2023-11-14T22:13:20.123Z'",
            "'2023-11-15T00:13:20.123+02:00'",
            "'2023-11-15T00:13:20.123+0200'",
            "'2023-11-14 23:13:20.123'")) {
      assertThat(timeOf(timestamp)).as(timestamp).isEqualTo(1_700_000_000_123L);
    }
    assertThat(timeOf("1700000000")).isEqualTo(1_700_000_000_000L);
    assertThat(problem("{'time':'15.01.26 08:00','v':1}")).contains("08:00\" is not a timestamp");
    assertThat(problem("{'time':1e300,'v':1}")).contains("is not a timestamp");
  }

  @Test
  void readsAllFormsOfIotdbJson() throws Exception {
    String one = "{'device':'root.a.d','timestamp':1,'measurements':['s','t'],'values':[0.5,'x']}";
    String several =
        "{'device':'root.a.e','timestamps':[2,'3'],'measurements':['s','t'],"
            + "'values':[[1,null],[2,true]]}";

    assertThat(points("any", one)).containsExactly("root.a.d.s @1 0.5", "root.a.d.t @1 x");
    assertThat(points("any", several))
        .containsExactly("root.a.e.s @2 1", "root.a.e.s @3 2", "root.a.e.t @3 true");
    assertThat(points("any", "[" + one + "," + several + "]")).hasSize(5);
    assertThat(
            points(
                "any",
                "{'device':'root.a','measurements':['i','f','t','d'],"
                    + "'values':['1',2,3,'2024-02-29'],'datatypes':['INT32','FLOAT','TEXT','DATE']}"))
        .containsExactly(
            "root.a.i @99 INT32 1",
            "root.a.f @99 FLOAT 2.0",
            "root.a.t @99 TEXT 3",
            "root.a.d @99 DATE 20240229");
  }

  @Test
  void namesWhatIsWrongWithIotdbJson() throws Exception {
    String start = "{'device':'root.a','measurements':['s'],";

    assertThat(problem(start + "'values':[1,2]}")).contains("\"values\" has 2 elements");
    assertThat(problem(start + "'timestamps':[1,2],'values':[[1]]}")).contains("\"timestamps\"");
    assertThat(problem(start + "'timestamp':'x','values':[1]}")).contains("milliseconds");
    assertThat(problem(start + "'values':[[1]]}")).contains("[1] is not");
    assertThat(problem(start + "'values':[1.5],'datatypes':['INT32']}")).contains("INT32");
    assertThat(problem(start + "'values':[1e39],'datatypes':['FLOAT']}")).contains("FLOAT");
    assertThat(problem(start + "'values':[1],'datatypes':['INT']}")).contains("not a data type");
    assertThat(problem("[" + start + "'values':[1]}]")).contains("needs \"timestamp\"");
  }

  @Test
  void lineProtocolIsStoredBelowTheFirstLevel() throws Exception {
    assertThat(
            points(
                "farm/ignored",
                "cpu,host=a v=1 1700000000123456789\ncpu v=2i 1700000000123\ncpu s='x'"))
        .containsExactly(
            "root.farm.cpu.host.a.v @1700000000123 DOUBLE 1.0",
            "root.farm.cpu.v @1700000000123 INT64 2",
            "root.farm.cpu.s @99 TEXT x");
  }

  @Test
  void aMalformedLineRejectsOnlyItself() throws Exception {
    Payload parsed = parse("a", "m v=1 1700000000123000001\nm v=\nm v=2 1700000000124000002");

    assertThat(parsed.rowCount()).isEqualTo(2);
    assertThat(parsed.problem()).contains("line 2");
  }

  @Test
  void aNumberThatDenotesNoRecentDateIsAValue() throws Exception {
    for (double duration : new double[] {12.5, -1, 0, 86_400_000, 500_000_000, 200_000_000_000.0}) {
      assertThat(points("a", "{'time':%s}".formatted(duration)))
          .containsExactly("root.a.time @99 DOUBLE " + duration);
    }
    assertThat(points("a", "{'ts':'1234'}")).containsExactly("root.a.ts @99 TEXT 1234");
    assertThat(points("a", "{'time':12.5,'ts':946684800}"))
        .containsExactly("root.a.time @946684800000 DOUBLE 12.5");
  }

  @Test
  void aConfiguredFormatExcludesTheOther() throws Exception {
    format = Format.JSON;
    assertThat(problem("m v=1")).contains("JSON");
    format = Format.LINE;
    assertThat(problem("21.5")).contains("line 1");
  }

  @Test
  void rejectsMalformedAndExcessiveJson() throws Exception {
    assertThat(problem("{'a':1,\n'b':}")).contains("line 2");
    assertThat(problem("21,5")).contains("neither a number");
    assertThat(problem("21 5")).contains("neither a number");
    assertThat(problem("{'a':1,'a':2}")).contains("Duplicate");

    assertThat(problem("[".repeat(100_000))).contains("depth", "16");
    assertThat(problem("1".repeat(100_000))).contains("limit");
    assertThat(problem("[" + "[1],".repeat(50_000) + "[1]]")).contains("50000 rows");
  }

  /** Jackson keeps thousands of the keys that it has parsed, even those of rejected messages. */
  @Test
  void aLongKeyIsRejectedWhileItIsParsed() throws Exception {
    assertThat(problem("{'" + "k".repeat(40_000) + "':1}")).contains("Name length");
    assertThat(points("a", "{'" + "温".repeat(500) + "':1}")).hasSize(1);
  }

  @Test
  void anIntegerBeyondInt64IsRejectedAndTheOtherValuesAreKept() throws Exception {
    Payload parsed = parse("a", "{'count':18446744073709551615,'v':1}");

    assertThat(parsed.problem()).contains("count", "INT64");
    assertThat(parsed.typed().get(0).measurements()).containsExactly("v");
    assertThat(problem("-9223372036854775809")).contains("INT64");
  }

  @Test
  void aNumberDoesNotOverflowToInfinity() throws Exception {
    String row = "{'device':'root.a.d','measurements':['s'],%s}";
    for (String payload :
        List.of(
            "1e999",
            "{'v':[-1e999]}",
            row.formatted("'values':[1e999]"),
            row.formatted("'values':['1e999'],'datatypes':['DOUBLE']"))) {
      assertThat(problem(payload)).as(payload).contains("1e999", "DOUBLE");
    }
    assertThat(points("a/t", "-Infinity")).containsExactly("root.a.t @99 DOUBLE -Infinity");
  }

  @Test
  void aDeclaredBlobMayBeHexadecimal() throws Exception {
    String row = "{'device':'root.a.d','measurements':['s'],'datatypes':['BLOB'],'values':['%s']}";

    assertThat(points("a", row.formatted("0x6162"))).containsExactly("root.a.d.s @99 BLOB ab");
    assertThat(problem(row.formatted("0x616"))).contains("BLOB");
  }

  @Test
  void aClockOrAnEmptyKeyDoesNotCostTheReadings() throws Exception {
    assertThat(points("a", "{'time':'17:42','p':1}"))
        .containsExactly("root.a.time @99 TEXT 17:42", "root.a.p @99 DOUBLE 1.0");
    assertThat(points("a", "{'time':'','ts':1000000005}"))
        .containsExactly("root.a.time @1000000005000 TEXT ");
    assertThat(points("a", "{'ts':1000000005,'':{'p':1,'':2}}"))
        .containsExactlyInAnyOrder(
            "root.a.p @1000000005000 DOUBLE 1.0", "root.a.value @1000000005000 DOUBLE 2.0");
    Payload partly =
        parse(
            "a", "[{'ts':'2026-13-45','p':1},{'ts':1000000005,'p':2,'" + "k".repeat(600) + "':3}]");
    assertThat(partly.valueCount()).isEqualTo(1);
    assertThat(partly.problem()).contains("512");
  }

  @Test
  void weakEvidenceSelectsNoFormat() throws Exception {
    for (String pairs :
        List.of("temp=21.5 hum=40", "t=1,h=2 p=3", "08:00:01 t=21.5", "1768464000 t=21.5")) {
      assertThat(problem(pairs)).as(pairs).contains("name of a measurement");
    }
    for (String register : List.of("\0005", "\0\0\0005")) {
      assertThat(problem(register)).contains("binary");
    }
    assertThat(points("a", "14567890,id=2 t=1")).hasSize(1);
    assertThat(points("a", "10.0.0.5 t=1")).hasSize(1);
    assertThat(points("a", "5\0")).hasSize(1);
    assertThat(points("a", "x\\=y t=1")).hasSize(1);
  }

  @Test
  void theStatesOfRelaysNeedNoQuotes() throws Exception {
    assertThat(points("a/s", "ON")).containsExactly("root.a.s @99 TEXT ON");
    assertThat(points("a/s", "Online\n")).containsExactly("root.a.s @99 TEXT Online");
    assertThat(points("a/s", "False")).containsExactly("root.a.s @99 BOOLEAN false");
    assertThat(problem("unavailable")).contains("a state such as ON");
  }

  @Test
  void confinementKeepsEveryFormatBelowItsTopic() throws Exception {
    prefix = "root.site";
    confined = true;
    String row = "{'device':'%s','measurements':['s'],'values':[1]}";

    assertThat(points("a/b", row.formatted("root.site.`a`.b.c")))
        .containsExactly("root.site.a.b.c.s @99 1");
    assertThat(points("a/b", "m s=1")).containsExactly("root.site.a.b.m.s @99 DOUBLE 1.0");
    for (String device :
        List.of("root.billing.meter", "root.site.a", "root.site.a.bc", "root.site.`a.b`")) {
      assertThat(problem(row.formatted(device))).as(device).contains("mqtt_confine_to_prefix");
    }
    assertThat(parse("root/billing/s", "1").problem()).contains("mqtt_confine_to_prefix");
    assertThat(parse("root.billing", "m s=1").problem()).contains("mqtt_confine_to_prefix");
  }

  @Test
  void timestampsAreConvertedToTheUnitOfTheCluster() throws Exception {
    lines = new LineWriter(TimePrecision.MICROSECOND, meters, () -> 0, () -> 0);

    assertThat(timeOf("1700000000.123456")).isEqualTo(1_700_000_000_123_456L);
    assertThat(timeOf("1700000000123.5")).isEqualTo(1_700_000_000_123_500L);
    assertThat(timeOf("1700000000123456789")).isEqualTo(1_700_000_000_123_456L);
    assertThat(timeOf("'2023-11-14T23:13:20.123456789'")).isEqualTo(1_700_000_000_123_456L);
    assertThat(points("a", "m v=1 1700000000"))
        .containsExactly("root.a.m.v @1700000000000000 DOUBLE 1.0");
  }

  @Test
  void aTimeBeyondNanosecondsIsRejected() throws Exception {
    lines = new LineWriter(TimePrecision.NANOSECOND, meters, () -> 0, () -> 0);

    assertThat(problem("{'v':1,'time':'2300-01-01T00:00:00Z'}")).contains("range of nanoseconds");
    assertThat(problem("m v=1 10000000000")).contains("1677 to 2262");
  }
}
