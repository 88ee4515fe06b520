package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The Query page. */
abstract class QueryCases extends ConsoleSteps {
  QueryCases(Setup setup) {
    super(setup);
  }

  @Test
  void theEditorMarksErrorsAndRemembersNoPasswords() throws Exception {
    open(fleet.cloud(), "query");
    query("CREATE USER bob 'a-secret-word'");
    browser.awaitText(".output", "Done in");

    query("SELECT state FROM root.site01.plant.oven WHERE state = 'a;b';\nSELECT v\nFORM root");
    browser.awaitText(".output", "Status 700", "1 earlier statement succeeded");
    assertThat(browser.text(".editor mark")).isEqualTo("FORM");
    assertThat(browser.text(".query-history")).contains("FORM root");
    assertThat((String) browser.evaluate("return JSON.stringify(localStorage)"))
        .doesNotContain("a-secret-word");
    screenshot("query-error");
  }

  @Test
  void aResultIsATableAChartAndAFileWithoutFormulas() throws Exception {
    run(
        fleet.cloud(),
        "CREATE TIMESERIES root.sheet.d.n WITH DATATYPE=INT64",
        "INSERT INTO root.sheet.d(time, n, t) VALUES (1, -9007199254740993, '=1+1'),"
            + " (2, 5, 'a,\"b\"'), (3, null, '@x')");
    open(fleet.cloud(), "query");
    query("SELECT n AS `+n`, t AS t FROM root.sheet.d");
    browser.press("Table");
    browser.awaitText(".result", "3 rows", "-9007199254740993", "=1+1");
    screenshot("query");

    browser.press("Download CSV");
    Path file = directory.resolve("result.csv");
    eventually(() -> assertThat(file).isNotEmptyFile());
    assertThat(Files.readAllLines(file))
        .containsExactly(
            "\uFEFF\"Time\",\"'+n\",\"t\"",
            "1970-01-01T00:00:00.001Z,-9007199254740993,\"'=1+1\"",
            "1970-01-01T00:00:00.002Z,5,\"a,\"\"b\"\"\"",
            "1970-01-01T00:00:00.003Z,,\"'@x\"");

    query("SELECT pressure, vibration FROM root.site01.plant.pump LIMIT 600");
    browser.awaitText(".result", "600 rows");
    browser.press("Chart");
    browser.awaitText(".legend", "pressure", "vibration");
    eventually(() -> assertThat(browser.count(".result canvas")).isOne());
    screenshot("query-chart");
  }

  @Test
  void nothingRunsBeforeADeletionIsConfirmed() throws Exception {
    run(fleet.cloud(), "CREATE DATABASE root.doomed");
    String script = "CREATE DATABASE root.doomed2;\n delete\ndatabase root.doomed";
    open(fleet.cloud(), "query");
    query(script);
    browser.awaitText("dialog", "Run this statement?", "database root.doomed");
    screenshot("query-confirm");
    browser.keys(Keys.ENTER);
    eventually(() -> assertThat(browser.count("dialog")).isZero());
    assertThat(table(fleet.cloud(), "SHOW DATABASES root.doomed*").only("Database"))
        .isEqualTo("root.doomed");

    query(script);
    browser.press("Run anyway");
    browser.awaitText(".output", "Done in");
    assertThat(table(fleet.cloud(), "SHOW DATABASES root.doomed*").only("Database"))
        .isEqualTo("root.doomed2");
  }

  @Test
  void namesAreCompleted() throws Exception {
    open(fleet.cloud(), "query");
    browser.type("textarea", "SELECT  FROM root.SIT");
    browser.awaitText(".completions", "site01");
    browser.keys(Keys.TAB, ".*.");
    browser.awaitText(".completions", "oven", "pump");
    screenshot("query-completion");
    browser.keys("pu");
    browser.click(".completions > :only-child");
    browser.keys(Keys.HOME, Keys.ARROW_RIGHT.toString().repeat("SELECT ".length()), "vi");
    browser.awaitText(".completions", "vibration");
    browser.keys(Keys.ARROW_DOWN, Keys.ENTER, Keys.END, "; SHOW SENDERS si");
    browser.awaitText(".completions", "'site01'");
    assertThat(browser.text(".editor pre")).startsWith("SELECT vibration FROM root.site01.*.pump;");
  }

  @Test
  void aChartHasGapsAndAnAxisForEachUnit() throws Exception {
    StringJoiner rows = new StringJoiner(",", "INSERT INTO root.gaps.d(time, a, b, c) VALUES ", "");
    for (int second = 0; second < 100; second += second == 39 ? 21 : 1) {
      rows.add(
          "("
              + second * 1_000
              + ","
              + (200 + second / 3.0)
              + ","
              + (230 - second % 7)
              + ","
              + (1 + second % 5 / 10.0)
              + ")");
    }
    run(
        fleet.cloud(),
        rows.toString(),
        "ALTER TIMESERIES root.gaps.d.a ADD ATTRIBUTES unit='°C'",
        "ALTER TIMESERIES root.gaps.d.b ADD ATTRIBUTES unit='°C'",
        "ALTER TIMESERIES root.gaps.d.c ADD ATTRIBUTES unit='bar'");
    open(fleet.cloud(), "query");
    for (String select :
        List.of(
            "a, b, c FROM root.gaps.d",
            "avg(a), avg(b), avg(c) FROM root.gaps.d GROUP BY ([0, 100000), 10s)")) {
      query("SELECT " + select);
      browser.awaitText(".result", select.contains("GROUP") ? "10 rows" : "80 rows");
      browser.press("Chart");
      // One axis shows the time.
      eventually(() -> assertThat(browser.count(".u-axis")).isEqualTo(3));
      assertThat(
              browser.evaluate(
                  """
              const canvas = document.querySelector('.result canvas');
              const { offsetLeft, offsetWidth } = document.querySelector('.u-over');
              return [0.2, 0.5].map((x) => canvas.getContext('2d')
                .getImageData(offsetLeft + x * offsetWidth, 0, 1, canvas.height).data
                .some((red, i, pixels) => i % 4 === 0 && Math.abs(red - pixels[i + 2]) > 100));
              """))
          .as("colored pixels beside and within the gap")
          .isEqualTo(List.of(true, false));
    }
    screenshot("query-gaps");

    query("SELECT a FROM root.gaps.d WHERE time = 1000");
    browser.awaitText(".result", "1 row");
    browser.press("Table");
    assertThat(browser.text(".result td.number")).isEqualTo("200.333");
  }
}
