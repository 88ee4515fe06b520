package io.sluice.it.console;

import static io.sluice.it.console.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The Nodes page. */
abstract class NodesCases extends ConsoleSteps {
  NodesCases(Setup setup) {
    super(setup);
  }

  @Test
  void nodesHaveAStateAndAHistory() throws Exception {
    open(fleet.edge(1), "nodes");
    browser.awaitText("[aria-label=Nodes]", "ConfigNode", "DataNode", "Running");
    browser.awaitText("[aria-label=Replicas]", "root.plant");
    eventually(() -> assertThat(browser.text(".history")).containsPattern("Heap in use\\s+\\d"));
    assertThat(browser.text("[aria-label='This node']"))
        .containsPattern("Last backup\\s+None")
        .containsPattern("MQTT listener\\s+Off");
  }

  @Test
  void aNodeShowsItsDiskItsBackupAndAnUnreachableBroker() throws Exception {
    fleet.cloud().maintain("backup", "--to", directory.resolve("backups").toString());

    open(fleet.cloud(), "nodes");
    browser.awaitText(
        "[aria-label='This node']", "Not subscribed", "MQTT_BROKER: ", "0 connections");
    assertThat(browser.text("[aria-label='This node']"))
        .containsPattern("Free disk\\s+[1-9][\\d.]* [MGT]B\\s+of [1-9]")
        .containsPattern("Last backup\\s+\\d.* ago");
    screenshot("nodes");
  }
}
