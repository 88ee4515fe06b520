package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The Explore page. */
abstract class ExploreCases extends ConsoleSteps {
  ExploreCases(Setup setup) {
    super(setup);
  }

  @Test
  void theTreeWorksByKeyboardAndItsChartIsLive() throws Exception {
    open(fleet.cloud(), "explore?open=root.site01.plant.oven");
    browser.click("[title='root.site01.plant.pump']");
    browser.awaitText("[role=tree]", "temperature", "vibration");
    screenshot("explore-empty");
    browser.keys(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ENTER);

    browser.awaitText(".series-panel", "root.site01.plant.pump.vibration", "points · loaded in");
    String first = browser.text(".series-panel .last strong");
    eventually(() -> assertThat(browser.text(".series-panel .last strong")).isNotEqualTo(first));

    browser.click("[title^='root.site01.plant.oven.heating']");
    browser.click("[title^='root.site01.plant.oven.state']");
    browser.awaitText("[aria-label='root.site01.plant.oven.heating']", "points · loaded in");
    browser.awaitText("[aria-label='root.site01.plant.oven.state']", "List points");
    screenshot("explore");
    browser.press("List points");
    browser.awaitText("dialog", "The newest 100 points");
  }

  @Test
  void aChartShowsASpikeAndBackUndoesAZoom() throws Exception {
    StringJoiner rows = new StringJoiner(",", "INSERT INTO root.lab.d(time, v) VALUES ", "");
    for (int time = 0; time < 20_000; time++) {
      rows.add("(" + time + "," + (time == 12_345 ? 900 : time % 2) + ")");
    }
    run(fleet.cloud(), rows.toString(), "FLUSH root.lab");

    open(fleet.cloud(), "explore?series=root.lab.d.v");
    browser.awaitText(".series-panel footer", "20,000 points");
    assertThat(paintedColumns(0.02, 0.5))
        .singleElement()
        .satisfies(at -> assertThat(at).isBetween(0.6, 0.63));
    screenshot("explore-spike");

    browser.drag(".u-over", 200);
    eventually(
        () -> assertThat(browser.text(".series-panel footer")).matches(".* · \\d,\\d{3} poi.*"));
    assertThat(browser.url()).containsPattern("range=\\d+_\\d+");

    browser.back();
    browser.awaitText(".series-panel footer", "20,000 points");
  }

  @Test
  void namesAndValuesStayText() throws Exception {
    String device = "root.odd.`" + MARKUP + " a``b.'c*`";
    run(
        fleet.cloud(),
        "INSERT INTO %s(time, `select`, `a-b`) VALUES (1, 9007199254740993, '%s')"
            .formatted(device, MARKUP));

    open(fleet.cloud(), "explore");
    browser.awaitText("[role=tree]", "odd");
    browser.keys("/", "b.'c");
    browser.awaitText("[role=tree]", MARKUP, "9007199254740993");
    browser.click("[role=treeitem]:nth-child(1)");
    browser.click("[role=treeitem]:nth-child(2)");

    browser.awaitText(".series-stack", device, "9007199254740993", "1 point · loaded");
    browser.press("List points");
    browser.awaitText("dialog tbody", MARKUP);
    assertThat(browser.count("main img, dialog img")).isZero();
    screenshot("explore-names");
  }

  @Test
  void allOvensAtATypedTimeAreOverlaidAndDownloaded() throws Exception {
    long incidentMs =
        LocalDateTime.parse("2026-03-03T03:10")
            .atZone(ZoneId.systemDefault())
            .toInstant()
            .toEpochMilli();
    for (int oven = 1; oven <= 4; oven++) {
      String device = "root.bakery.hall%d.oven%d".formatted(1 + oven % 2, oven);
      StringJoiner rows =
          new StringJoiner(",", "INSERT INTO " + device + "(time, celsius, gas) VALUES ", "");
      for (int step = -120; step <= 120; step++) {
        double dip = oven == 3 ? 40 / (1 + step * step / 30.0) : 0;
        double celsius = 180 + 5 * oven + 2 * Math.sin(step / 9.0 + oven) - dip;
        rows.add("(" + (incidentMs + step * 10_000L) + "," + celsius + "," + (2 + dip / 10) + ")");
      }
      run(
          fleet.cloud(),
          rows.toString(),
          "ALTER TIMESERIES " + device + ".celsius ADD ATTRIBUTES unit='°C'",
          "ALTER TIMESERIES " + device + ".gas ADD ATTRIBUTES unit='bar'");
    }

    open(fleet.cloud(), "explore");
    browser.type("[type=search]", "oven*.celsius");
    browser.press("Draw all 4");
    browser.awaitText("[aria-label=Overlay] footer", "964 points");
    browser.type("[name=range]", "2026-03-03 03:10", Keys.ENTER);
    browser.awaitText("[aria-label=Overlay] footer", "724 points");
    assertThat(browser.text(".series-legend"))
        .containsPattern("oven3\\s+155\\.\\d{3} to 19\\d\\.\\d{1,3} °C");

    assertThat(download("10 seconds", "bakery.hall1.oven2.celsius 2026-03-03.csv"))
        .hasSize(181)
        .first()
        .asString()
        .contains("oven1.celsius", "oven4.celsius");

    browser.type("[type=search]", "oven3.gas");
    browser.click("[title^='root.bakery.hall2.oven3.gas']");
    browser.awaitText(".series-legend", "6 bar");
    browser.point(".u-over", 2, -100);
    browser.awaitText(
        ".tooltip", "From 2026-03-03 03:", "oven1.celsius", "oven4.celsius", "°C", "bar");
    screenshot("explore-overlay");

    browser.press("Separate");
    eventually(() -> assertThat(browser.count(".u-over")).isEqualTo(5));
    browser.hover(".u-over");
    eventually(() -> assertThat(browser.count(".tooltip:not([hidden])")).isEqualTo(5));
    screenshot("explore-cursor");
  }

  @Test
  void typedRangesAreInTheBrowsersZone() {
    open(fleet.cloud(), "explore");
    Object ranges =
        browser.evaluate(
            """
            const { parseTypedRange } = await import('./explore/typed-range.js');
            const { formatSecond } = await import('./ui/format.js');
            const thursday = new Date('2026-03-05T12:00').getTime();
            return ['03:10 on Tuesday', 'fri', 'Monday 22:00 to 06:00', 'now-2h to now', 'thu 22:00 to 06:00', '2026-02-30', '25:00', 'soon', 'now-6M to now']
              .map((text) => parseTypedRange(text, thursday))
              .map((range) => range ? `${formatSecond(range.from)}/${formatSecond(range.to)}` : 'none');
            """);
    assertThat(ranges)
        .isEqualTo(
            List.of(
                "2026-03-03 02:55:00/2026-03-03 03:25:00",
                "2026-02-27 00:00:00/2026-02-27 23:59:59",
                "2026-03-02 22:00:00/2026-03-03 06:00:00",
                "2026-03-05 10:00:00/2026-03-05 12:00:00",
                "2026-02-26 22:00:00/2026-02-27 06:00:00",
                "none",
                "none",
                "none",
                "none"));
  }
}
