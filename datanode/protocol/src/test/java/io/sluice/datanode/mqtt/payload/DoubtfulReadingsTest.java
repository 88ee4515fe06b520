package io.sluice.datanode.mqtt.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.config.SettingsException;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.session.TypedRow;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times, numbers and names that can be read in more than one way. */
class DoubtfulReadingsTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  /** The first time that clocks show 02:00. */
  private static final Instant NIGHT = Instant.parse("2025-10-26T00:00:00Z");

  private PayloadParser parser;
  private Rules rules = Rules.NONE;

  @BeforeEach
  void start() throws StatusException {
    var lines =
        new LineWriter(TimePrecision.MILLISECOND, new SimpleMeterRegistry(), () -> 0, () -> 0);
    parser =
        new PayloadParser(PayloadParser.Format.AUTO, "root", /* confined= */ false, BERLIN, lines);
  }

  private static long ms(long minute) {
    return NIGHT.plusSeconds(60 * minute).toEpochMilli();
  }

  private static String reading(long minute) {
    return "{'time':'%s','v':1}"
        .formatted(LocalDateTime.ofInstant(Instant.ofEpochMilli(ms(minute)), BERLIN));
  }

  private Payload parse(String topic, String message, long arrivalMs) {
    return parser.parse(
        topic,
        message.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
        rules.match(topic).mapping(),
        () -> arrivalMs);
  }

  private static List<String> series(Payload payload) {
    assertThat(payload.problem()).isNull();
    return payload.typed().stream()
        .flatMap(row -> row.measurements().stream().map(name -> row.device() + "." + name))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"20, 0, 0", "60, 0, 0", "5, -10, 100", "5, 12, 100", "20, -10, 600"})
  void theRepeatedHourSurvivesABacklogAndARetry(int step, int outageFrom, int outageTo) {
    for (int attempt = 0; attempt < 2; attempt++) {
      for (int minute = 0; minute <= 120; minute += step) {
        boolean queued = minute > outageFrom && minute < outageTo;
        Payload payload = parse("a", reading(minute), ms(queued ? outageTo : minute) + minute);
        assertThat(payload.typed().get(0).time()).as("minute %d", minute).isEqualTo(ms(minute));
        assertThat(queued || payload.notices().isEmpty()).isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "65, -10 0 10 20 30 40 50 60",
    "46, 0 15 30 15 30 45",
    "200, 10 20 30 20 30 40 50 60 70"
  })
  void aBacklogOrARepetitionIsNotTakenForTheSecondOccurrence(int arrival, String minutes) {
    long arrivalMs = ms(arrival);
    for (String text : minutes.split(" ", -1)) {
      int minute = Integer.parseInt(text);
      assertThat(parse("a", reading(minute), arrivalMs++).typed().get(0).time())
          .as(text)
          .isEqualTo(ms(minute));
    }
  }

  @Test
  void aBareWordDoesNotDecideTheTypeOfAKey() throws SettingsException {
    rules = Rules.parse("[a/b]\nvalue_keys = temp");
    assertThat(parse("a/b", "offline", 1).problem()).contains("none of the keys");
  }

  @Test
  void hourlyArraysFillBothOccurrences() {
    for (int hour : new int[] {0, 60}) {
      Payload payload =
          parse(
              "a",
              List.of(reading(hour), reading(hour + 20), reading(hour + 40)).toString(),
              ms(hour + 60));
      assertThat(payload.typed())
          .extracting(TypedRow::time)
          .containsExactly(ms(hour), ms(hour + 20), ms(hour + 40));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2025-10-26T02:30, occurs twice",
    "2025-03-30T02:30, does not exist",
    "2025-10-26T12:00, in the future",
    "1970-01-02T00:00, not set"
  })
  void aDoubtfulTimeIsReported(String time, String notice) {
    assertThat(
            parse("a", "{'time':'" + time + "','v':1}", ms(600))
                .noticesAt(ms(600), TimePrecision.MILLISECOND))
        .singleElement()
        .asString()
        .contains(notice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nan", "-nan", "NAN", "inf", "-inf", "-nan(ind)", "ovf", "1.#INF00"})
  void aFailedReadingLosesNoOther(String word) {
    Payload json = parse("a", "{'t':%s,'nan':' \\' nan ','p':1}".formatted(word), 1);
    assertThat(series(json)).containsExactly("root.a.nan", "root.a.p");
    assertThat(json.typed().get(0).values().get(0)).hasToString(" \" nan ");
    assertThat(json.notices()).hasSize(1);
    assertThat(series(parse("a", "m t=" + word + ",p=1", 1))).containsExactly("root.a.m.p");
  }

  @Test
  void invisibleCharactersChangeNoPath() throws SettingsException {
    assertThat(series(parse("a\u200b/b\r", "\ufeff{'\ufeffts':1000000000,'v\u00a0':1}", 1)))
        .containsExactly("root.a.b.v");
    assertThat(series(parse("a/b", "\ufeffON", 1))).containsExactly("root.a.b");
    assertThat(series(parse("a", "{'\u0645\u06cc\u200c\u0631':1}", 1)))
        .containsExactly("root.a.`\u0645\u06cc\u200c\u0631`");

    rules = Rules.parse("\u00a0[a/+]\npath\u00a0=\u00a0root.x\u200b.{2}\nvalue_keys = u,\u00a0v");
    assertThat(series(parse("\ufeffa/b", "{'v':1}", 1))).containsExactly("root.x.b.v");
  }
}
