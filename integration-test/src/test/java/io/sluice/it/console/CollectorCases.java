package io.sluice.it.console;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

/** The collector of the demo's simulated PLC. */
abstract class CollectorCases extends ConsoleSteps {
  CollectorCases(Setup setup) {
    super(setup);
  }

  @Test
  void theNodesPageShowsTheStateOfACollector() throws Exception {
    // The cases of the Pipes page kill the edge.
    if (!fleet.edge(1).alive()) {
      fleet.edge(1).start();
      logIn(fleet.edge(1), "root", "root");
    }
    fleet.addPlc();
    open(fleet.edge(1), "nodes");
    browser.awaitText("[aria-label=Collectors]", "plc", "opc.tcp://127.0.0.1:");
    // The collector asks for ten minutes, but this server keeps an unattended session for two.
    browser.awaitText("[aria-label=Collectors]", "Running", "2 min");
    Files.writeString(
        fleet.edge(1).home().resolve("conf/opcua.conf"),
        "nodes = Objects/<b>\n",
        StandardOpenOption.APPEND);
    run(fleet.edge(1), "LOAD CONFIGURATION");
    browser.awaitText("main", "Objects/<b>: no variable matches");
    screenshot("collectors");
  }
}
