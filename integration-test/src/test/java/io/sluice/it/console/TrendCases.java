package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** From a tag at many sites to a chart, a saved view and a table. */
abstract class TrendCases extends ConsoleSteps {
  private static final long MINUTE_MS = 60_000;
  private static final int SITES = 12;
  private static final long START_MS =
      LocalDateTime.parse("2026-02-10T08:00")
          .atZone(ZoneId.systemDefault())
          .toInstant()
          .toEpochMilli();
  private static final String RANGE = "&range=" + START_MS + "_" + (START_MS + 240 * MINUTE_MS);

  TrendCases(Setup setup) {
    super(setup);
  }

  /** Writes a reading for each minute of four hours. The second hour is missing at mill 3. */
  private void insertMills() throws Exception {
    List<String> statements = new ArrayList<>();
    for (int site = 1; site <= SITES; site++) {
      String insert = "INSERT INTO root.mill" + site + ".kiln(time, ";
      StringJoiner rows = new StringJoiner(",", insert + "Heat) VALUES ", "");
      for (int minute = 0; minute <= 240; minute++) {
        if (site != 3 || minute / 60 != 1) {
          rows.add("(%d, %d)".formatted(START_MS + minute * MINUTE_MS, 10 * site + minute % 2));
        }
      }
      statements.add(rows.toString());
      statements.add(
          insert
              + "target) VALUES (%d, 5), (%d, 10), (%d, 20)"
                  .formatted(
                      START_MS - 2_000 * MINUTE_MS,
                      START_MS - MINUTE_MS,
                      START_MS + 150 * MINUTE_MS));
    }
    run(fleet.cloud(), statements.toArray(String[]::new));
  }

  @Test
  void aTagIsFoundDrawnAtAllSitesAndNamedByPointing() throws Exception {
    insertMills();
    open(fleet.cloud(), "explore?" + RANGE);
    browser.type("[type=search]", "heat KILN");
    browser.press("Draw 12 sites");
    browser.awaitText("[aria-label=Overlay]", "*.kiln.Heat", "mill12", "d ago");
    assertThat(browser.url()).contains("series=root.*.kiln.Heat");
    assertThat(
            browser.evaluate(
                "return new Set([...document.querySelectorAll('.series-legend rect')]"
                    + ".map((square) => getComputedStyle(square).fill)).size"))
        .isEqualTo(12L);

    // The middle of the chart lies between the lines of mills 6 and 7.
    browser.point(".u-over", 40, -10);
    browser.awaitText(".tooltip .pointed", "mill7");
    screenshot("explore-sites");
    browser.point(".u-over", 40, 10);
    browser.awaitText(".tooltip .pointed", "mill6");

    browser.press("Explain 1 gap");
    browser.awaitText("dialog", "mill3.kiln.Heat", "from 2026-02-10 08:59:00", "every 1 min");
  }

  @Test
  void aSetpointIsAStepAndAGapInterruptsALine() throws Exception {
    insertMills();
    open(fleet.cloud(), "explore?series=root.mill3.kiln.target" + RANGE);
    browser.awaitText(".series-panel footer", "1 point");
    assertThat(paintedColumns(0.85, 1)).containsExactly(0.0);
    assertThat(paintedColumns(0.3, 0.7))
        .singleElement()
        .satisfies(at -> assertThat(at).isCloseTo(150 / 240.0, within(0.005)));

    browser.choose("[name=compare]", "Previous day");
    browser.awaitText(".series-panel footer", "Pale: previous day");
    browser.hover(".u-over");
    eventually(() -> assertThat(browser.text(".tooltip")).containsPattern("previous day\\s+5"));

    open(fleet.cloud(), "explore?series=root.mill3.kiln.Heat" + RANGE);
    browser.awaitText(".series-panel footer", "181 points");
    assertThat(paintedColumns(0, 1))
        .hasSize(2)
        .last()
        .satisfies(at -> assertThat(at).isCloseTo(0.5, within(0.005)));
  }

  @Test
  void theTableAndItsLinkHaveHourlyValuesInLocalTime() throws Exception {
    insertMills();
    run(fleet.cloud(), "ALTER TIMESERIES root.*.kiln.target SET SAMPLING ON CHANGE");
    open(
        fleet.cloud(), "explore?series=root.mill3.kiln.Heat&series=root.mill3.kiln.target" + RANGE);
    browser.awaitText(".series-panel footer", "Sampled every 1 min (automatic)", "181 points");

    assertThat(
            download("Hour", "mill3.kiln.Heat 2026-02-10.csv").stream()
                .skip(1)
                .map(row -> row.replaceFirst(",-?\\d+,", " ")))
        .containsExactly(
            "2026-02-10 08:00:00.000 30.5,10.0",
            "2026-02-10 09:00:00.000 ,10.0",
            "2026-02-10 10:00:00.000 30.5,15.0",
            "2026-02-10 11:00:00.000 30.5,20.0");

    browser.choose("[name=site]", "All sites");
    browser.press("7d");
    browser.awaitText("[aria-label=Overlay]", "24 series");
    browser.press("Download");
    browser.press("Copy data link");
    browser.awaitText("dialog", "Copied");
    assertThat(browser.text("dialog code"))
        .contains("/data/windows.csv?series=root.*.kiln.Heat&series=root.*.kiln.target&from=-7d&");
  }

  @Test
  void aSavedViewIsSwitchedToAnotherSiteAndFitsAPhone() throws Throwable {
    insertMills();
    open(
        fleet.cloud(),
        "explore?overlay=1&series=root.mill3.kiln.Heat&series=root.mill3.kiln.target" + RANGE);
    browser.press("Save");
    browser.type("dialog [name=name]", MARKUP);
    browser.click("[name=shared]");
    browser.press("Save");
    browser.awaitText("h1", MARKUP);

    open(fleet.cloud(), "explore");
    browser.press("Saved views");
    browser.awaitText("dialog", "mill3.kiln.Heat", "Shared by root");
    screenshot("explore-saved");
    browser.press(MARKUP);
    browser.awaitText("[aria-label=Overlay]", "mill3.kiln.*", "30 to 31");
    browser.choose("[name=site]", "mill11");
    browser.awaitText("[aria-label=Overlay]", "mill11.kiln.*", "110 to 111");

    String shared = browser.url();
    onAPhone(
        () -> {
          open(fleet.cloud(), "query");
          browser.open(shared);
          browser.awaitText("[role=tree]", "target");
          assertOnScreen(".u-over");
          screenshot("explore-phone");
        });

    browser.press("Saved views");
    browser.press("Delete");
    browser.click("dialog .danger");
    browser.awaitText("dialog", "No saved views");
  }

  @Test
  void anInfinityHidesNoSpikeAndANewSiteIsNoGap() throws Exception {
    StringJoiner rows =
        new StringJoiner(",", "INSERT INTO root.odd1.tank(time, level) VALUES ", "");
    for (int second = 0; second < 14_400; second++) {
      String value = second == 7_200 ? "'Infinity'" : second == 7_201 ? "500" : "1";
      rows.add("(" + (START_MS + 1_000L * second) + "," + value + ")");
    }
    run(
        fleet.cloud(),
        "CREATE TIMESERIES root.odd1.tank.level DOUBLE ATTRIBUTES(unit='m')",
        rows.toString(),
        "INSERT INTO root.odd2.tank(time, level) VALUES (%d, 1)"
            .formatted(START_MS + 200 * MINUTE_MS));

    open(fleet.cloud(), "explore?overlay=1&series=root.*.tank.level" + RANGE);
    browser.awaitText(".series-panel footer", "14,401 points");

    assertThat(browser.text(".series-panel")).doesNotContain("gap");
    assertThat(browser.count(".u-axis")).isEqualTo(2);
    assertThat(paintedColumns(0.02, 0.3))
        .singleElement()
        .satisfies(at -> assertThat(at).isCloseTo(0.5, within(0.005)));
  }
}
