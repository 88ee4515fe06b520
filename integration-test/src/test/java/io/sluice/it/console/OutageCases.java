package io.sluice.it.console;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.device.DeviceEntry;
import io.sluice.common.device.DeviceEntry.Source;
import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.it.Sql;
import io.sluice.tools.bench.SimulatedSender;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The Fleet page after the edge has lost its power. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OutageCases extends ConsoleSteps {
  OutageCases(Setup setup) {
    super(setup);
  }

  @Test
  @Order(1)
  void theUnpluggedEdgeIsTheFirstOfAThousand() throws Exception {
    for (int site = 100; site < 1_099; site++) {
      new SimulatedSender(site).heartbeat(fleet.cloud().clientAddress().getPort());
    }

    open(fleet.cloud(), "fleet");
    browser.awaitText(".verdict", "1 of 1,000 edges needs attention", "site01 is silent");
    assertThat(browser.text("tbody tr")).contains("site01", "Silent");
    assertThat(browser.count("tbody tr")).isEqualTo(100);
    screenshot("fleet");

    browser.awaitText(".fleet-versions", "simulated\n999 edges", "\n1 edge");
    browser.click(".fleet-versions button:last-child");
    Browser.eventually(() -> assertThat(browser.count("tbody tr")).isOne());
    assertThat(browser.text("tbody tr")).contains("site01");
    browser.click(".fleet-versions [aria-pressed=true]");

    browser.type("[type=search]", "SITE1098");
    browser.awaitText("tbody tr", "site1098");
    assertThat(browser.count("tbody tr")).isOne();

    long nowMs = System.currentTimeMillis();
    open(
        fleet.cloud(),
        "explore?series=root.site01.plant.oven.power&range=" + (nowMs - 600_000) + "_" + nowMs);
    browser.click(".series-panel footer button");
    browser.awaitText("dialog", "Its edge was out of contact since");
  }

  @Test
  @Order(2)
  void theEdgeHasAnOutageAndIsRevokedAndRemoved() throws Exception {
    openEdge();
    browser.awaitText("main .notice", "no contact for more than", "Check the power");
    browser.awaitText("[aria-label=Outages]", "Ongoing", "Silent");
    screenshot("fleet-silent");

    browser.press("Revoke");
    browser.click("dialog .danger");
    browser.awaitText(".page-header .badge", "Revoked");
    screenshot("fleet-revoked");
    open(fleet.cloud(), "fleet?state=Revoked");
    browser.awaitText(".verdict", "All 999 edges are online", "This cluster has 2 problems");
    assertThat(browser.count(".verdict.ok")).isZero();
    browser.click("tbody a");
    browser.press("Remove from list");
    browser.click("dialog .danger");
    browser.awaitText(".tiles", "0\nRevoked");
  }

  @Test
  @Order(3)
  void anOnlineEdgeWithAProblemIsListedAsTextAndSilenced() throws Throwable {
    var edge = new SimulatedSender(500);
    edge.report(new Finding(ProblemCode.READ_ONLY, "<b>full</b>"));
    edge.heartbeat(fleet.cloud().clientAddress().getPort());
    open(fleet.cloud(), "fleet");
    browser.awaitText(".verdict.error", "site500: <b>full</b>");
    browser.awaitText("tbody tr .badge.ok", "Online");
    browser.awaitText("tbody tr .badge.error", "1 problem");

    open(fleet.cloud(), "problems");
    browser.awaitText(
        "tbody tr:nth-child(2)", "READ_ONLY", "site500", "<b>full</b>", "Free disk space");
    screenshot("problems");
    onAPhone(
        () -> {
          assertOnScreen("tbody tr:nth-child(2) .wrap");
          assertOnScreen("tbody tr:nth-child(2) button");
          screenshot("problems-phone");
        });
    browser.click("tbody tr:nth-child(2) button");
    browser.click("dialog .primary");
    browser.awaitText("tbody tr:nth-child(2)", "site500", "Silenced");
  }

  @Test
  @Order(4)
  void aStoppedDeviceIsRetiredAndTheOutageIsInTheHistory() throws Throwable {
    var edge = new SimulatedSender(501);
    edge.report(
        List.of(
            new DeviceEntry("root.plant.`<i>oven`", "", State.SILENT, Source.PLAIN, 0, 600_000, 0),
            new DeviceEntry("root.plant.pump", "", State.DELIVERING, Source.PLAIN, 0, 0, 0)));
    try (Sql sql = Sql.at(fleet.cloud())) {
      sql.run("SET CONFIGURATION 'sender_pause_max_in_ms'='1000'");
      await()
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(
              () -> {
                edge.heartbeat(fleet.cloud().clientAddress().getPort());
                assertThat(column(sql.table("SHOW SENDER DEVICES site501"), "State"))
                    .contains("STOPPED");
              });
      open(fleet.cloud(), "fleet?edge=" + new UUID(1, 501) + "&pipe=to_cloud");
      browser.awaitText(
          ".table[aria-label=Devices]", "root.site501.plant.`<i>oven`", "Stopped", "Delivering");
      screenshot("devices");
      browser.press("Retire");
      browser.click("dialog .danger");
      await()
          .untilAsserted(
              () ->
                  assertThat(column(sql.table("SHOW SENDER DEVICES site501"), "State"))
                      .containsExactly("DELIVERING"));
      sql.run("SET CONFIGURATION 'sender_pause_max_in_ms'=DEFAULT");
      await()
          .untilAsserted(
              () ->
                  assertThat(column(sql.table("SHOW PROBLEM HISTORY"), "Subject"))
                      .contains("site01"));
    }
    open(fleet.cloud(), "problems");
    browser.press("History");
    browser.awaitText(".table[aria-label='Ended problems']", "SILENT", "site01", "no contact");
    screenshot("problem-history");
  }

  private static List<String> column(Sql.Table table, String name) {
    return table.rows().stream().map(row -> table.value(row, name)).toList();
  }
}
