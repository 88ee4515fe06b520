package io.sluice.it.console;

import org.junit.jupiter.api.Test;

/** The collector of the demo's simulated PLC. */
abstract class CollectorCases extends ConsoleSteps {
  CollectorCases(Setup setup) {
    super(setup);
  }

  @Test
  void theNodesPageShowsTheStateOfACollector() throws Exception {
    fleet.addPlc();
    open(fleet.edge(1), "nodes");
    browser.awaitText("[aria-label=Collectors]", "plc", "opc.tcp://127.0.0.1:");
    browser.awaitText("[aria-label=Collectors]", "Running", "10 min");
    screenshot("collectors");
  }
}
