package io.sluice.it.opcua;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.ExternalProgram;
import io.sluice.it.TestClusters;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills the PLC and the edge, and cuts the cable between them, in random combinations. */
@Tag("input")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpcUaKillsIT extends PlantSteps {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @BeforeAll
  void start() throws Exception {
    startNodes(CLUSTERS);
  }

  @ParameterizedTest
  @EnumSource(names = {"NODE_OPCUA", "ASYNCUA"})
  void afterRandomKillsEveryValueIsInTheCloudOrInAGap(ExternalProgram server) throws Exception {
    startPlc(server);
    collect();
    var random = new Random(Long.getLong("seed", 1));
    for (int round = 0; round < Integer.getInteger("rounds", 3); round++) {
      int faults = round == 0 ? 0b111 : 1 + random.nextInt(0b111);
      if ((faults & 0b001) != 0) {
        cable.unplug();
      }
      count(random.nextInt(12));
      if ((faults & 0b010) != 0) {
        edge.kill9();
      }
      if ((faults & 0b100) != 0) {
        plc.close();
        plc.start(round % 2 == 0 ? "renumbered" : "");
      }
      cable.plugIn();
      if (!edge.alive()) {
        edge.start();
      }
      count(random.nextInt(24));
    }
    assertThat(missingValues()).isPositive();
  }
}
