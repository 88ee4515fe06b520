package io.sluice.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** The Pipes page. The last test kills the edge. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class PipesCases extends ConsoleSteps {
  PipesCases(Setup setup) {
    super(setup);
  }

  @Test
  @Order(1)
  void emptyPagesSayWhereToLook() throws Exception {
    open(fleet.edge(1), "fleet");
    browser.awaitText(".empty", "No edge sends to this cluster");
    screenshot("fleet-empty");
    open(fleet.cloud(), "pipes");
    browser.awaitText(".empty", "no outgoing pipe");
    screenshot("pipes-empty");
  }

  @Test
  @Order(2)
  void aPipeIsCreatedVerifiedAndStoppedAndItsWarningResolved() throws Exception {
    run(fleet.cloud(), "CREATE TIMESERIES root.annex.plant.door.open WITH DATATYPE=BOOLEAN");
    run(
        fleet.edge(1),
        "DROP PIPE to_cloud",
        "INSERT INTO root.plant.door(time, open) VALUES (1, 'ajar')");
    open(fleet.edge(1), "pipes");
    browser.press("Create pipe");
    browser.type("[name=pipe]", "to_cloud", Keys.TAB, "New");
    browser.type("[name=sink]", "it's `second`");
    browser.type("[name=host]", "127.0.0.1");
    browser.type("[name=port]", Integer.toString(fleet.cloud().clientAddress().getPort()));
    screenshot("pipe-create");
    browser.type("[name=prefix]", "not a path", Keys.ENTER);
    browser.awaitText("dialog [role=alert]", "prefix");
    browser.click("dialog .checkbox:last-child:not(fieldset *) input");
    browser.type("[name=prefix]", "root.annex", Keys.ENTER);
    browser.awaitText(".card header .badge", "Stopped");
    run(fleet.edge(1), "ALTER PIPESINK `it's ``second``` (heartbeat_interval_seconds=1)");
    browser.press("Start");

    browser.awaitText("main .notice", "rejects some series", "RETRY PIPE `to_cloud` QUARANTINE");
    screenshot("pipe-warning");
    run(fleet.cloud(), "DELETE TIMESERIES root.annex.plant.door.open");
    browser.press("Open in Query");
    browser.press("Run");
    browser.awaitText(".output", "Done in");

    open(fleet.edge(1), "pipes");
    browser.press("Stop");
    browser.awaitText(".card header .badge", "Stopped");
    browser.press("Start");
    browser.awaitText(".card header .badge", "Running");
    browser.press("Verify");
    browser.awaitText("main", "both ends had the same data", ": equal: ");
    assertThat(browser.count(".result-table")).isZero();
    screenshot("pipe-verified");
  }

  @Test
  @Order(3)
  void theConsoleOfAnUnpluggedEdgeSaysThatItsDataIsOld() throws Exception {
    open(fleet.edge(1), "pipes?pipe=to_cloud");
    browser.awaitText(".figures", "Live lag");
    fleet.edge(1).kill9();

    browser.awaitText(".outdated", "Not updated since", "The node does not answer");
    screenshot("outdated");
    open(fleet.edge(1), "nodes");
    browser.awaitText(".empty", "Cannot load the data");
    screenshot("unreachable");
  }
}
