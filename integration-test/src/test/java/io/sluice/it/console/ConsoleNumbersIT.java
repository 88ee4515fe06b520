package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.it.HostInterfaces;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The charts and downloads of a browser in Berlin have all numbers, and true times. */
@Tag("fleet")
@ExtendWith(HostInterfaces.Stable.class)
class ConsoleNumbersIT extends PageSteps {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 60 * MINUTE_MS;
  private static final long DAY_MS = 24 * HOUR_MS;
  private static final long MIDNIGHT_MS = ms("2026-02-10T00:00+01:00");

  private static Browser shared;
  private static LocalNode node;

  ConsoleNumbersIT() {
    super(shared);
  }

  @BeforeAll
  static void start() throws Exception {
    shared = new Browser(CLUSTERS.folder(), Map.of("TZ", "Europe/Berlin"));
    shared.resize(1280, 900);
    node = CLUSTERS.named("edge").addStandalone();
    node.set("enable_rest_service", "true");
    node.set("rest_service_port", PORTS.take(1).getFirst().toString());
    node.start();
    new PageSteps(shared).logIn(node, "root", "root");
  }

  @AfterAll
  static void stop() throws Exception {
    if (shared != null) {
      shared.close();
    }
    PORTS.close();
  }

  @AfterEach
  void thePageRaisedNoError() {
    assertThat(browser.scriptErrors()).isEmpty();
  }

  @Test
  void lastValuesAreDownloadedWithTheirTypes() throws Exception {
    run(
        node,
        "CREATE TIMESERIES root.last.d.at TIMESTAMP",
        "INSERT INTO root.last.d(time, at, n, t) VALUES (1, 2000, -18.25, '-1+1')");
    open(node, "query");
    query("SELECT LAST * FROM root.last.d");
    browser.awaitText(".result", "3 rows");
    assertThat(String.join("\n", downloaded()))
        .contains(",-18.25,", ",1970-01-01T00:00:02.000Z,", ",\"'-1+1\",");

    run(node, "INSERT INTO root.last.d(time, t, type) VALUES (2, '-1+1', 'DOUBLE')");
    query("SELECT t AS Value, type AS DataType FROM root.last.d WHERE time = 2");
    browser.awaitText(".result", "1 row");
    assertThat(downloaded().getLast()).contains(",\"'-1+1\",");
  }

  @Test
  void theMeansOfAnHourDoNotDependOnTheRangeAndHeldColumnsAreMarked() throws Exception {
    var jitter = new Random(1);
    var rows = new StringJoiner(",", "INSERT INTO root.polled.d(time, v) VALUES ", "");
    for (long ms = 5_000; ms < DAY_MS; ms += 10_000) {
      if (ms < 4 * HOUR_MS || ms > 7 * HOUR_MS) {
        rows.add(
            "(%d, %s)"
                .formatted(
                    MIDNIGHT_MS + ms + jitter.nextInt(-2_200, 2_200), jitter.nextDouble(50)));
      }
    }
    run(
        node,
        rows.toString(),
        "INSERT INTO root.polled.d(time, target) VALUES (%d, 5)".formatted(MIDNIGHT_MS),
        "ALTER TIMESERIES root.polled.d.target SET SAMPLING ON CHANGE",
        "CREATE TIMESERIES root.polled.d.empty DOUBLE");
    String chart =
        "explore?series=root.polled.d.v&series=root.polled.d.target&series=root.polled.d.empty&series=root.polled.d.typo";

    open(node, chart + range(MIDNIGHT_MS, MIDNIGHT_MS + DAY_MS));
    browser.awaitText(".series-stack", "loaded in");
    browser.press("Download");
    browser.awaitText("dialog", "The table lacks", "polled.d.typo", "fixed range");
    browser.choose("[name=every]", "Hour");
    List<String> day = downloaded();
    open(node, chart + range(MIDNIGHT_MS - 5 * DAY_MS, MIDNIGHT_MS + DAY_MS));
    browser.awaitText(".series-stack", "loaded in");
    browser.press("Download");
    browser.choose("[name=every]", "Hour");

    assertThat(downloaded()).containsAll(day);
    assertThat(day.getFirst())
        .endsWith("\"root.polled.d.empty\",\"root.polled.d.target (held)\",\"root.polled.d.v\"");
    assertThat(day).hasSize(25).contains("2026-02-10 05:00:00.000,60,,5.0,");
  }

  @Test
  void theLinkOfAllPointsGrowsWhileTheSeriesIsLive() throws Exception {
    run(
        node,
        "INSERT INTO root.live.d(time, v) VALUES (now() - 1d, 1), (now() - 70s, 2)",
        "INSERT INTO root.live.d(time, old) VALUES (1000, 1), (2000, 2)");
    open(node, "explore?series=root.live.d.v&range=All");
    browser.press("Download");
    browser.awaitText("dialog", "includes later points");
    assertThat(browser.text("dialog code")).doesNotContain("&to=");

    open(node, "explore?series=root.live.d.old&range=All");
    browser.press("Download");
    browser.awaitText("dialog code", "&to=1970");
  }

  @Test
  void noSiteVanishesWithoutANotice() throws Exception {
    run(
        node,
        IntStream.rangeClosed(1, 70)
            .mapToObj(
                site ->
                    "INSERT INTO root.%s_of_the_northern_region_%d.kiln(time, heat) VALUES (1000, %d.123456), (9000, 1)"
                        .formatted(site == 9 ? "lab" : "mill", site, site))
            .toArray(String[]::new));
    open(node, "explore?overlay=1&series=root.*.kiln.heat&range=1000_9000");
    browser.awaitText(".series-stack", "Only 64 of 70 series");
    assertThat(
            browser.evaluate(
                "return [...document.querySelectorAll('.series-legend .grow')].filter((name) => name.scrollWidth > name.clientWidth).length"))
        .isEqualTo(0L);
    screenshot("explore-many");
    browser.click(".series-legend button");
    browser.awaitText(".series-stack", "Only 64 of 69 series");
    browser.press("Download");
    assertThat(downloaded().getFirst().split(",", -1)).hasSize(2 + 69);

    open(node, "explore?range=1000_9000");
    browser.type("[type=search]", "mill heat");
    browser.press("Draw 69 sites");
    browser.awaitText(".series-stack", "Only 64 of 69 series");
    browser.click("[title^='root.mill_of_the_northern_region_70.kiln.heat']");
    browser.awaitText(".series-legend", "region_70");
    browser.awaitText(".series-stack", "Only 64 of 69 series");
  }

  @Test
  void aGapHasItsOwnEndsAndACauseThatFollowsItsStart() throws Exception {
    var rows = new StringJoiner(",", "INSERT INTO root.gap.d(time, v) VALUES ", "");
    for (long ms = 0; ms <= 4 * HOUR_MS; ms += 10_000) {
      if (ms <= HOUR_MS || ms >= 3 * HOUR_MS) {
        rows.add("(%d, %d)".formatted(MIDNIGHT_MS + ms, ms));
      }
    }
    run(
        node,
        rows.toString(),
        "INSERT INTO root.gap(time, @online) VALUES (%d, true), (%d, false), (%d, true)"
            .formatted(MIDNIGHT_MS, MIDNIGHT_MS + 61 * MINUTE_MS, MIDNIGHT_MS + 3 * HOUR_MS));

    explain(MIDNIGHT_MS, MIDNIGHT_MS + 4 * HOUR_MS);
    browser.awaitText(
        "dialog",
        "to 2026-02-10 03:00:00",
        "went offline at 2026-02-10 01:01:00",
        "last reading is from 2026-02-10 01:00:00");
    explain(MIDNIGHT_MS + 90 * MINUTE_MS, MIDNIGHT_MS + 2 * HOUR_MS);
    browser.awaitText(
        "dialog",
        "At least 30 min, since before 2026-02-10 01:30:00 until after 2026-02-10 02:00:00",
        "went offline");
    explain(MIDNIGHT_MS + 3 * HOUR_MS, System.currentTimeMillis() + HOUR_MS);
    browser.awaitText("dialog", "and still going on");
  }

  @Test
  void aTimeThatTheClocksRepeatHasItsOffset() throws Exception {
    run(
        node,
        "INSERT INTO root.autumn.d(time, v) VALUES (2026-10-25T00:29:00Z, 1), (2026-10-25T01:29:00Z, 2)");
    open(node, "query");
    query("SELECT v FROM root.autumn.d");
    browser.awaitText(".result", "02:29:00.000 +02:00", "02:29:00.000 +01:00");

    open(node, "explore?series=root.autumn.d.v");
    browser.type("[name=range]", "2026-10-25T00:10:00Z to 2026-10-25T02:50+01:00", Keys.ENTER);
    eventually(
        () ->
            assertThat(browser.value("[name=range]"))
                .isEqualTo("2026-10-25 02:10:00 +02:00 to 2026-10-25 02:50:00 +01:00"));
    assertThat(
            browser.evaluate(
                "const field = document.querySelector('[name=range]'); return field.scrollWidth <= field.clientWidth"))
        .isEqualTo(true);
    browser.hover(".u-over");
    browser.awaitText(".tooltip", "From 2026-10-25 02:29:00.000 +02:00");
    screenshot("explore-repeated");

    browser.type("[name=range]", "2026-10-24 22:00 to 24:00", Keys.ENTER);
    eventually(
        () ->
            assertThat(browser.url())
                .contains(range(ms("2026-10-24T20:00Z"), ms("2026-10-24T22:00Z"))));
    browser.type("[name=range]", "2026-10-24 08:00-09:30", Keys.ENTER);
    eventually(
        () ->
            assertThat(browser.url())
                .contains(range(ms("2026-10-24T06:00Z"), ms("2026-10-24T07:30Z"))));
  }

  private void explain(long fromMs, long toMs) {
    open(node, "explore?series=root.gap.d.v" + range(fromMs, toMs));
    browser.press("Explain 1 gap");
  }

  /** Presses Download CSV, and returns the lines of the file. */
  private List<String> downloaded() throws IOException {
    browser.press("Download CSV");
    eventually(() -> assertThat(CLUSTERS.folder()).isDirectoryContaining("glob:**.csv"));
    try (var files = Files.newDirectoryStream(CLUSTERS.folder(), "*.csv")) {
      Path file = files.iterator().next();
      eventually(() -> assertThat(file).isNotEmptyFile());
      List<String> lines = Files.readAllLines(file);
      Files.delete(file);
      return lines;
    }
  }

  private static String range(long fromMs, long toMs) {
    return "&range=" + fromMs + "_" + toMs;
  }

  private static long ms(String time) {
    return OffsetDateTime.parse(time).toInstant().toEpochMilli();
  }
}
