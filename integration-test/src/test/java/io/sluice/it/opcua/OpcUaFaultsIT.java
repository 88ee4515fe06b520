package io.sluice.it.opcua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.datanode.collector.state.StateFiles;
import io.sluice.it.ExternalProgram;
import io.sluice.it.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What can go wrong between a PLC and the cloud. */
@Tag("input")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpcUaFaultsIT extends PlantSteps {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @BeforeAll
  void start() throws Exception {
    startNodes(CLUSTERS);
  }

  @Test
  void aFaultyVariableDoesNotInterruptTheOthers() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA);
    plc.command("set", "Level", "Double", 1.5);
    plc.command("set", "time", "Double", 2.5);
    atEdge("CREATE TIMESERIES root.plant." + name + ".Press.Recipe INT32");
    collect();
    awaitStatus("Cause", "Objects/Press/Recipe: its value does not fit");
    awaitLast("Press.Recipe@quality", "0");
    awaitLast("Press.`time`", "2.5");

    plc.command("set", "Level", "Double", 99, "BadSensorFailure");
    awaitLast("Press.Level@quality", "0");
    plc.command("remove", "Level");
    awaitStatus("Cause", "Objects/Press/Level: the server no longer has it");
    awaitLast("Press.Level@quality", "500");
    plc.command("set", "Level", "Double", 3.5);
    awaitLast("Press.Level", "3.5");

    assertThat(points("Press.Level").values()).containsExactly("1.5", "3.5");
    assertThat(missingValues()).isZero();
    eventually(
        () -> assertThat(cloud.column("SHOW PROBLEMS", "Code")).contains("COLLECTOR_VARIABLES"));
  }

  @Test
  void anOversizedValueAndADeadSubscriptionLeaveGaps() throws Exception {
    startPlc(ExternalProgram.ASYNCUA);
    collect();
    plc.command("set", "Recipe", "String", "x".repeat(6 << 20));
    awaitStatus("Cause", "Objects/Press/Recipe: its value is larger");
    int missing = missingValues();
    awaitLast("Press.Recipe@quality", "500");

    for (int i = 0; i < 80; i++) {
      plc.command("set", "Text" + i, "String", "x".repeat(60_000));
    }
    count(4);
    plc.command("freeze");
    awaitStatus("Cause", "does not fit into one message");
    assertThat(missingValues()).isGreaterThan(missing);
  }

  @Test
  void anOverflowWithoutItsFlagIsMarked() throws Exception {
    startPlc(ExternalProgram.ASYNCUA, "short-queues");
    collect();
    edge.kill9();
    count(20);
    edge.start();
    assertThat(missingValues()).isPositive();
    assertThat(points("Press.Counter@quality").values()).contains("500");
  }

  @Test
  void withoutItsSessionACollectorTransfersTheSubscription() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA);
    collect();
    edge.kill9();
    savedState().saveTicket("");
    edge.start();
    assertThat(missingValues()).isZero();

    Path backups = edge.home().resolveSibling("backups");
    edge.maintain("backup", "--to", backups.toString());
    assertThat(progressFiles(edge.home())).isNotEmpty();
    assertThat(progressFiles(backups)).isEmpty();

    edge.kill9();
    Files.delete(edge.home().resolve("conf/opcua.conf"));
    edge.start();
    awaitLast("@online", "false");
  }

  @Test
  void aConnectionThatBreaksDuringTheLoginDoesNotCostTheSession() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA);
    collect();
    cable.unplug();
    edge.kill9();
    cable.plugIn();
    String ticket = savedState().ticket();

    // The first two messages discover the endpoints.
    cable.breakAtMessage(3);
    edge.start();

    assertThat(missingValues()).isZero();
    assertThat(savedState().ticket())
        .isNotEqualTo(ticket)
        .endsWith(ticket.substring(ticket.lastIndexOf(' ')));
  }

  @Test
  void neitherADeadFolderNorThePreviousUsersSessionStopsAVariable() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA, "dead-oven", "three-items");
    String section = collect();
    assertThat(status("Cause"))
        .contains("Objects/Oven: the server cannot list it (Bad_NoCommunication)");

    // The session of the first user delivers values until the collector has applied the change.
    String firstGapEnd = status("GapEnd");
    configure(section.replace("reader", "fitter"));
    eventually(() -> assertThat(status("GapEnd")).isGreaterThan(firstGapEnd));
    plc.command("set", "Recipe", "String", "base");
    awaitLast("Press.Recipe", "base");

    edge.kill9();
    Files.writeString(edge.home().resolve("conf/opcua.conf"), section);
    plc.command("set", "Recipe", "String", "rim");
    edge.start();
    awaitLast("Press.Recipe", "rim");
    assertThat(missingValues()).isPositive();
  }

  @ParameterizedTest
  @EnumSource(names = {"NODE_OPCUA", "ASYNCUA"})
  void anArrayThatIsSelectedByItsIdFollowsItsNamespace(ExternalProgram server) throws Exception {
    startPlc(server);
    plc.command("set", "Zones", "Double", List.of(1.5, 2.5));
    configure(collect() + "\nNodes = 'ns=2;s=Zones' as Oven/Heat\ndeadband = 1 for Objects/Oven/*");
    awaitLast("Oven.Heat.`1`", "2.5");
    plc.command("set", "Zones", "Double", List.of(1.5, 7.5));
    awaitLast("Oven.Heat.`1`", "7.5");
    assertThat(points("Oven.Heat.`0`").values()).containsExactly("1.5");

    plc.close();
    plc.start("renumbered");
    plc.command("set", "Zones", "Double", List.of(3.5));

    awaitLast("Oven.Heat.`0`", "3.5");
  }

  private StateFiles savedState() throws IOException {
    return StateFiles.of(
        progressFiles(edge.home()).get(0).getParent().getParent().getParent(),
        "root.plant." + name);
  }

  private static List<Path> progressFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(
              file ->
                  file.endsWith("progress") && file.getParent().getParent().endsWith("collectors"))
          .toList();
    }
  }

  @Test
  void bothSidesMustTrustEachOther() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA, "distrustful");
    assertThatThrownBy(this::browse)
        .hasMessageContainingAll("trusts the client certificate", "opcua-client.der");
    plc.close();
    Path pki = edge.home().resolveSibling(name).resolve("pki");
    try (Stream<Path> rejected = Files.list(pki.resolve("rejected"))) {
      Files.move(rejected.findFirst().orElseThrow(), pki.resolve("trusted/certs/edge.pem"));
    }
    plc.start("distrustful");
    String section = collect();

    assertThatThrownBy(() -> configure(section.replace("plc.password", "none")))
        .hasMessageContainingAll(name, "password_file");
    configure(section.replaceAll("sha256:.*", "sha256:" + "0".repeat(64)));
    awaitStatus("Cause", "differs from server_certificate");
    awaitLast("@online", "false");
    configure(section.replace("reader", "guest"));
    awaitStatus("Cause", "refused the login");
    eventually(() -> assertThat(cloud.column("SHOW PROBLEMS", "Code")).contains("COLLECTOR_DOWN"));

    configure(section);
    assertThat(missingValues()).isZero();
  }

  @Test
  void theCloudChoosesVariablesOnlyIfTheEdgeAllowsIt() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA);
    collect();
    String change = "ALTER SENDERS '*' SET opcua_nodes='[%s]\nnodes = Objects/Press/Counter'";
    cloud.run(change.formatted(name));
    awaitFailure("does not allow opcua_nodes");
    assertThat(status("Variables")).isEqualTo("3");

    atEdge("ALTER PIPESINK cloud (managed_kinds='opcua_nodes')");
    awaitStatus("Variables", "1");
    awaitLast("Press.Recipe@quality", "500");
    String id = cloud.column("INSPECT SENDERS site1 COLLECTORS", "Id").get(0);
    eventually(
        () ->
            assertThat(cloud.column("SHOW SENDER REQUEST " + id, "State")).containsExactly("DONE"));
    assertThat(cloud.column("SHOW SENDER ANSWER " + id, "State")).containsExactly("RUNNING");

    assertThatThrownBy(
            () -> cloud.run("ALTER SENDERS '*' SET opcua_nodes='[new]\nurl = " + cable.url() + "'"))
        .hasMessageContaining("the cloud can set only nodes");
    cloud.run(change.formatted("new"));
    awaitFailure("has no collector new");

    atEdge("ALTER PIPESINK cloud (managed_kinds='')");
    awaitLast("Press.Recipe@quality", "192");
    assertThat(missingValues()).isZero();
  }

  @Test
  void theCloudChangesTheSamplingOnlyWithItsOwnOptIn() throws Exception {
    startPlc(ExternalProgram.NODE_OPCUA);
    collect();
    atEdge("ALTER PIPESINK cloud (managed_kinds='opcua_nodes')");
    cloud.run("ALTER SENDERS '*' SET opcua_sampling='[%s]\nsampling = 2s'".formatted(name));
    awaitFailure("does not allow opcua_sampling");
    assertThat(missingValues()).isZero();

    atEdge("ALTER PIPESINK cloud (managed_kinds='opcua_sampling')");
    eventually(() -> assertThat(latestCounterSteps()).allMatch(step -> step > 1));
    atEdge("ALTER PIPESINK cloud (managed_kinds='')");
    eventually(() -> assertThat(latestCounterSteps()).containsOnly(1L));
    cloud.run("ALTER SENDERS '*' RESET opcua_sampling");
  }

  private List<Long> latestCounterSteps() throws Exception {
    List<Long> values =
        points("Press.Counter").descendingMap().values().stream()
            .limit(4)
            .map(Long::parseLong)
            .toList();
    assertThat(values).hasSize(4);
    return IntStream.range(1, 4).mapToObj(i -> values.get(i - 1) - values.get(i)).toList();
  }

  private void awaitFailure(String part) {
    eventually(
        () ->
            assertThat(cloud.column("SHOW SENDERS", "Failures"))
                .anyMatch(text -> text.contains(part)));
  }
}
