package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import java.io.IOException;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** The Fleet page while the edge runs. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class FleetCases extends ConsoleSteps {
  FleetCases(Setup setup) {
    super(setup);
  }

  @Test
  @Order(1)
  void aTokenIsCreatedOnceRootHasAnotherPassword() throws Exception {
    open(fleet.cloud(), "fleet");
    browser.awaitText(".banner", "root still has the default password");
    browser.press("Change password");
    browser.keys("root", Keys.TAB, "another-password", Keys.TAB, "another-password", Keys.ENTER);
    browser.awaitText(".login", "Log in again");
    logIn(fleet.cloud(), "root", "another-password");
    try (Sql sql = Sql.as("root", "another-password", fleet.cloud())) {
      try {

        createAndDropToken();
      } finally {
        sql.run("ALTER USER root SET PASSWORD 'root'");
        browser.evaluate("location.reload()");
        logIn(fleet.cloud(), "root", "root");
      }
    }
  }

  private void createAndDropToken() throws IOException {
    browser.press("Add edge");
    assertThat(browser.text(".banner")).isEmpty();
    browser.type("[name=name]", "17", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "must begin with a letter");
    browser.type("[name=name]", "site17");
    screenshot("fleet-add");
    browser.keys(Keys.ENTER);
    browser.awaitText(
        ".command", "sluice join 127.0.0.1:", " sluice1.", "--name site17 --manage 'root.**'");
    screenshot("fleet-command");
    String command = browser.text(".command code");
    browser.press("Copy");
    browser.keys(Keys.ESCAPE);
    browser.type("[type=search]", Keys.chord(Keys.CONTROL, "v"));
    assertThat(browser.value("[type=search]")).isEqualTo(command);

    browser.press("Join tokens");
    browser.awaitText("tbody tr", "site17", "Valid", "0 of 1");
    screenshot("fleet-tokens");
    browser.click("tbody tr button");
    browser.click("dialog .danger");
    eventually(() -> assertThat(browser.text("main")).doesNotContain("site17"));
  }

  @Test
  @Order(2)
  void aChangedEdgeShowsItsLiveLagApartFromItsBacklog() throws Exception {

    open(fleet.cloud(), "fleet");
    browser.press("Change settings");
    browser.type("[name=edges]", "site*");
    browser.type("[name=backlog_order]", "live_first");
    browser.type("[name=rate_limit_bytes_per_second]", "10", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "rate_limit_bytes_per_second");
    browser.type("[name=rate_limit_bytes_per_second]", "4000");
    screenshot("fleet-change");
    browser.keys(Keys.ENTER);
    browser.awaitText("dialog", "Accepted for 1 edge");
    screenshot("fleet-accepted");
    openEdge();
    browser.awaitText("[aria-label=Settings]", "live_first", "4000");

    StringJoiner rows = new StringJoiner(",", "INSERT INTO root.plant.bulk(time, v) VALUES ", "");
    Random noise = new Random(1);
    for (int time = 0; time < 30_000; time++) {
      rows.add("(" + time + "," + noise.nextDouble() + ")");
    }
    run(fleet.edge(1), "STOP PIPE to_cloud", rows.toString(), "FLUSH", "START PIPE to_cloud");
    String apart =
        "[0-2] s\\s+(Backlog age\\s+)?([5-9]|\\d\\d) s\\s+(Backlog in files\\s+)?\\d{3} kB";
    open(fleet.edge(1), "pipes");
    eventually(() -> assertThat(browser.text(".figures")).containsPattern("Live lag\\s+" + apart));
    screenshot("pipe-backlog");
    open(fleet.cloud(), "fleet");
    eventually(() -> assertThat(browser.text("tbody tr")).containsPattern("ago\\s+" + apart));
    screenshot("fleet-backlog");

    browser.click("tbody a");
    browser.awaitText("h1", "site01");
    browser.press("Change settings");
    browser.type("[name=rate_limit_bytes_per_second]", " ", Keys.ENTER);
    eventually(
        () ->
            assertThat(table(fleet.edge(1), "SHOW PIPESINK cloud").rows().toString())
                .contains("live_first")
                .doesNotContain("=4000", "'4000'"));
  }

  @Test
  @Order(3)
  void anEdgeAnswersRequestsAndReportsAFailedChangeInFull() throws Exception {
    run(fleet.edge(1), "ALTER PIPESINK cloud (managed_selection='root.plant.**')");
    run(fleet.cloud(), "ALTER SENDERS 'site01' SET selection='root.secret.**'");
    openEdge();
    browser.press("Verify");
    browser.click("dialog .primary");
    browser.press("Fetch data");
    browser.keys("root.plant.oven", Keys.TAB, "now-5m to now", Keys.ENTER);
    browser.awaitText("[aria-label=Requests] tbody tr", "FETCH", "root.plant.oven", "Done");
    browser.awaitText("[aria-label=Requests]", "VERIFY", "equal");
    String failures = table(fleet.cloud(), "SHOW SENDERS").only("Failures");
    browser.awaitText("main", failures, "root.secret.**");
    screenshot("fleet-edge");
    open(fleet.cloud(), "fleet");
    browser.awaitText("tbody tr", failures);
    screenshot("fleet-failure");
    browser.press("Requests");
    browser.awaitText("[aria-label=Requests]", "site01", "equal");
    screenshot("fleet-requests");

    browser.press("Settings");
    browser.awaitText("tbody", "site*", "backlog_order", "root.secret.**");
    screenshot("fleet-settings");
    browser.press("Withdraw");
    browser.click("dialog .danger");
    eventually(() -> assertThat(browser.text("tbody")).doesNotContain("root.secret.**"));
    run(fleet.cloud(), "ALTER SENDERS '*' RESET backlog_order, rate_limit_bytes_per_second");
  }

  @Test
  @Order(4)
  void anEdgeIsConfiguredAndInspectedOnItsPage() throws Exception {
    run(
        fleet.edge(1),
        "ALTER PIPESINK cloud (managed_selection='root.plant.**', managed_kinds='mqtt_rules, series, log')");
    openEdge();
    browser.awaitText(".configuration", "Not set from here", "Not allowed by the edge");
    browser.click("[data-kind=mqtt_rules] button");
    browser.type("textarea", "[other/#]\nignore = true");
    browser.press("Dry run");
    browser.awaitText("dialog", "site01", "Rejects", "root.other.** is outside");
    screenshot("fleet-dry-run");
    browser.type("textarea", "# <b>it's</b>\n[plant/debug]\nignore = true");
    browser.press("Apply");
    browser.awaitText(".configuration", "<b>it's</b>", "plant/debug");

    browser.press("Inspect");
    browser.press("Ask");
    browser.awaitText("[aria-label=Requests] tbody tr", "INSPECT SERIES", "Done");
    screenshot("fleet-configured");
    browser.press("Show answer");
    browser.awaitText(".answer", "root.plant.oven", "LastValue");
    screenshot("fleet-answer");
    browser.keys(Keys.ESCAPE);

    run(fleet.cloud(), "ALTER SENDERS 'later*' SET mqtt_rules='# of later edges'");
    open(fleet.cloud(), "fleet");
    browser.press("Settings");
    browser.press("MQTT rules");
    browser.awaitText("textarea", "# of later edges");
    browser.type("[name=edges]", "site*");
    browser.press("Apply");
    browser.awaitText("dialog [role=alert]", "already have another text");
    assertThat(browser.value("textarea")).contains("plant/debug", "# of later edges");
    run(fleet.cloud(), "ALTER SENDERS '*' RESET mqtt_rules");
  }

  @Test
  @Order(5)
  void aFormOpensWithWhatRunsAndAChangeIsUndone() throws Exception {
    run(fleet.cloud(), "ALTER SENDERS site01 SET mqtt_rules='# of this site'");
    openEdge();
    browser.awaitText(".configuration", "# of this site");
    run(fleet.cloud(), "ALTER SENDERS 'site*' SET mqtt_rules='[other/#]\nignore = true'");
    browser.awaitText(".configuration", "# of this site", "has failed");
    screenshot("fleet-failed-version");
    browser.click("[data-kind=mqtt_rules] button");
    browser.awaitText("textarea", "# of this site");
    screenshot("fleet-running-text");
    browser.keys(Keys.ESCAPE);

    open(fleet.cloud(), "fleet");
    browser.press("Settings");
    browser.awaitText("tbody", "# of this site", "Replaced by");
    screenshot("fleet-replaced");
    browser.press("Versions");
    browser.awaitText("[aria-label=Versions] tbody tr", "site*", "other/#");
    screenshot("fleet-versions");
    browser.click("[aria-label=Versions] tbody tr button");
    browser.press("Dry run");
    browser.awaitText("dialog", "site01", "Unchanged");
    screenshot("fleet-undo");
    browser.press("Return");
    browser.awaitText("dialog", "Accepted for 1 edge");
    eventually(() -> assertThat(table(fleet.cloud(), "SHOW SENDERS").only("Failures")).isNull());
    run(fleet.cloud(), "ALTER SENDERS '*' RESET mqtt_rules");
  }
}
