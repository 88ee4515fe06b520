package io.sluice.it.opcua;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.collector.core.Reading;
import io.sluice.it.ExternalProgram;
import io.sluice.it.TestClusters;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** From a PLC to the cloud, with each of the two servers. */
@Tag("input")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpcUaIT extends PlantSteps {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @BeforeAll
  void start() throws Exception {
    startNodes(CLUSTERS);
  }

  @ParameterizedTest
  @EnumSource(names = {"NODE_OPCUA", "ASYNCUA"})
  void everyValueReachesTheCloudThroughAPowerCut(ExternalProgram server) throws Exception {
    startPlc(server);
    collect();
    assertThat(status("Cause")).endsWith("Objects/Press/Curve: " + Reading.Defect.ARRAY.cause());
    awaitLast("Press.`Oil temperature`", "41.5");
    assertThat(points("Press.`Oil temperature`").firstKey())
        .isGreaterThan(plc.counted().firstKey());

    // The server sends some messages into the void, and queues the rest.
    cable.unplug();
    plc.command("set", "Recipe", "String", "base", "UncertainSensorNotAccurate");
    count(6);
    edge.kill9();
    cable.plugIn();
    edge.start();

    assertThat(missingValues()).isZero();
    assertThat(points("@online").values()).containsOnlyOnce("false");
    assertThat(points("Press.Recipe").values()).containsExactly("lid", "base");
    assertThat(points("Press.Recipe@quality").values()).containsExactly("192", "64");
    eventually(
        () ->
            assertThat(
                    cloud.column(
                        "SHOW TIMESERIES " + cloudPath() + ".Press.`Oil temperature`",
                        "Attributes"))
                .containsExactly("{\"unit\":\"°C\"}"));
  }
}
