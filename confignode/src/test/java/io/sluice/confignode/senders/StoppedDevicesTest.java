package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.ProblemCommand;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each way in which the readings of a device end causes one message that names it. */
class StoppedDevicesTest {
  private static final String M1 = "root.plant.m1";
  private static final String PUMP = "root.plant.plc.pump";
  private static final String PLC = "root.plant.plc";

  private final WatchedFleet fleet = new WatchedFleet(1);
  private final WatchedFleet.Edge edge = fleet.edges.get(0);
  private final SimulatedNode node = edge.addNode();

  /** What each device does in a second. */
  private final Map<String, Consumer<String>> plant = new TreeMap<>();

  @BeforeEach
  void aHealthyPlantCausesNothing() {
    fleet.surveySeconds = 2;
    edge.plant = () -> plant.forEach((device, action) -> action.accept(device));
    IntStream.range(0, 3).forEach(i -> plant.put("root.plant.m" + i, this::machine));
    expect(5);
  }

  private void machine(String device) {
    node.store(device, fleet.nowMs, "temp", fleet.nowMs, "rpm", 900);
  }

  private Consumer<String> every(int seconds, Consumer<String> action) {
    return device -> {
      if (fleet.nowMs / 1_000 % seconds == 0) {
        action.accept(device);
      }
    };
  }

  private void expect(int minutes, String... messages) {
    assertThat(fleet.pass(minutes)).containsExactly(messages);
  }

  private void startCollector() {
    node.store(PUMP, fleet.nowMs, "on", true, "on@quality", 192, "bar", 2, "bar@quality", 192);
    node.store(PLC, fleet.nowMs, "@online", true);
    plant.put(PLC, every(10, path -> node.store(path, fleet.nowMs, "@sequence", fleet.nowMs)));
    expect(30);
  }

  @Test
  void devicesThatStopTogetherAreOneMessageAndALaterOneIsAnother() {
    plant.put("root.plant.meter", every(600, this::machine));
    plant.put("root.plant.oven", this::machine);
    expect(67);
    plant.keySet().removeAll(Set.of("root.plant.m0", M1, "root.plant.meter"));
    expect(60, "+DEVICE_STOPPED");
    assertThat(fleet.lastText())
        .isEqualTo("no readings from root.site0.plant.m0, root.site0.plant.m1");
    assertThat(fleet.rows().get(0).finding().text()).contains("meter");

    plant.remove("root.plant.oven");
    expect(4, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).isEqualTo("no readings from root.site0.plant.oven");
    assertThat(fleet.listed()).containsExactly(ProblemCode.DEVICE_STOPPED);
    plant.put("root.plant.oven", this::machine);
    expect(4, "-DEVICE_STOPPED");
    assertThat(fleet.history.entries())
        .extracting(ended -> ended.problem().finding().text())
        .containsExactly("no readings from root.site0.plant.oven");
  }

  @Test
  void aSilenceOfThePresentProblemsHidesNeitherAnotherDeviceNorALaterStop() throws StatusException {
    plant.remove(M1);
    expect(4, "+DEVICE_STOPPED");
    fleet.silencePresent();
    fleet.changeLeader();
    expect(2);
    assertThat(fleet.silencedRows()).containsExactly(true);

    plant.remove("root.plant.m2");
    expect(4, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).endsWith("m2");
    assertThat(fleet.silencedRows()).containsExactly(false);

    plant.put(M1, this::machine);
    expect(20, "-DEVICE_STOPPED");
    plant.remove(M1);
    expect(4, "+DEVICE_STOPPED");
  }

  @Test
  void aWholeSiteIsDataStoppedAndThoseThatDoNotReturnAreNamed() {
    plant.clear();
    expect(60, "+DATA_STOPPED");
    plant.put(M1, this::machine);
    expect(10, "-DATA_STOPPED", "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).doesNotContain("m1").contains("m0", "m2");
  }

  @Test
  void theRareDevicesOfAStoppedSiteCauseNoSecondMessage() {
    plant.put("root.plant.meter", every(600, this::machine));
    expect(67);
    plant.clear();
    expect(90, "+DEVICE_STOPPED");
    assertThat(fleet.listed()).contains(ProblemCode.DATA_STOPPED);
  }

  @Test
  void overwritesAreNoReadingsAlsoAfterARestart() {
    long frozenMs = fleet.nowMs;
    plant.put(M1, device -> node.store(device, frozenMs, "temp", fleet.nowMs, "rpm", 900));
    expect(4, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).isEqualTo("only old timestamps from root.site0.plant.m1");
    node.restart();
    expect(10);
  }

  @Test
  void aClockThatGoesBackIsReportedButACorrectedOneIsNot() {
    plant.put(M1, device -> node.store(device, fleet.nowMs + 86_400_000, "temp", 1, "rpm", 900));
    expect(10);
    plant.put(M1, this::machine);
    expect(10);
    plant.put(M1, device -> node.store(device, fleet.nowMs - 10_800_000, "temp", 1, "rpm", 900));
    expect(4, "+DEVICE_STOPPED");
  }

  @Test
  void aChangedPayloadNamesTheSeriesAlsoIfItCameDuringARestart() throws StatusException {
    node.restart();
    plant.put(M1, device -> node.store(device, fleet.nowMs, "temperature", 1, "rpm", 900));
    expect(5, "+SERIES_STOPPED");
    assertThat(fleet.lastText()).startsWith("no readings from root.site0.plant.m1.temp,");
    fleet.retire("root.*.plant.*.temp");
    expect(10, "-SERIES_STOPPED");
    assertThat(fleet.devices()).hasSize(3).allMatch(row -> row.endsWith("DELIVERING"));
  }

  @Test
  void aValueThatIsSentOnChangeMayRestButARenamedOneIsMissed() {
    plant.put(M1 + "/level", device -> node.store(M1, fleet.nowMs, "level", fleet.nowMs));
    plant.put(M1 + "/flow", device -> node.store(M1, fleet.nowMs, "flow", fleet.nowMs));
    expect(20);
    plant.remove(M1 + "/level");
    expect(20);
    plant.put(M1 + "/flow", device -> node.store(M1, fleet.nowMs, "Flow", fleet.nowMs));
    expect(5, "+SERIES_STOPPED");
    assertThat(fleet.lastText()).contains("m1.flow").doesNotContain("level");
  }

  @Test
  void theConstantsOfAHealthyCollectorAreReadingsButBadQualityIsNot() throws StatusException {
    startCollector();
    node.restart();
    expect(30);
    assertThat(fleet.devices()).contains("root.site0.plant.plc.pump DELIVERING").hasSize(4);

    node.store(PUMP, fleet.nowMs, "bar@quality", 0);
    expect(4, "+SERIES_STOPPED");
    assertThat(fleet.lastText()).startsWith("only bad quality from root.site0.plant.plc.pump.bar,");
    node.store(PUMP, fleet.nowMs, "on", true, "on@quality", 0);
    expect(4, "+DEVICE_STOPPED");
    node.restart();
    expect(10);
    node.store(PUMP, fleet.nowMs, "on", true, "on@quality", 192, "bar", 2, "bar@quality", 192);
    expect(4, "-DEVICE_STOPPED -SERIES_STOPPED");
  }

  @Test
  void theCodesOfIgnitionStopASeries() {
    startCollector();
    node.store(PUMP, fleet.nowMs, "bar", 2, "bar@quality", -2_147_483_126);
    expect(4, "+SERIES_STOPPED");
    node.store(PUMP, fleet.nowMs, "on", true, "on@quality", 1_073_742_081);
    expect(4, "+DEVICE_STOPPED");
  }

  @Test
  void aDeviceThatSendsOnlyNanHasStopped() {
    plant.put(M1, device -> node.store(device, fleet.nowMs, "temp", Double.NaN, "rpm", Float.NaN));
    expect(4, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).isEqualTo("only bad quality from root.site0.plant.m1");
    node.restart();
    expect(10);
    plant.put(M1, this::machine);
    expect(4, "-DEVICE_STOPPED");
  }

  @Test
  void nanDoesNotHoldDespiteAGoodQualityUnlessItIsHistory() {
    startCollector();
    node.store(PUMP, fleet.nowMs - 86_400_000, "bar", Double.NaN, "bar@quality", 192);
    expect(10);
    node.store(PUMP, fleet.nowMs, "bar", Double.NaN, "bar@quality", 192);
    expect(4, "+SERIES_STOPPED");
    node.store(PUMP, fleet.nowMs, "bar", 2, "bar@quality", 192);
    expect(4, "-SERIES_STOPPED");
  }

  @Test
  void aSourceThatIsOfflineOrMissingAfterARestartStopsItsDevices() {
    startCollector();
    node.store(PLC, fleet.nowMs, "@online", false);
    expect(4, "+DEVICE_STOPPED");
    node.restart();
    node.store(PLC, fleet.nowMs, "@online", true);
    expect(30, "-DEVICE_STOPPED");
    plant.remove(PLC);
    node.restart();
    expect(5, "+DEVICE_STOPPED");
  }

  @Test
  void aDeselectedVariableIsNotMissed() {
    startCollector();
    node.readings().deselect(PUMP + ".bar");
    node.store(PUMP, fleet.nowMs, "bar@quality", 500);
    expect(10);
  }

  @Test
  void aQualityWithoutASourceDoesNotHoldAValue() {
    plant.put(
        M1, device -> node.store(device, fleet.nowMs, "temp", 1, "temp@quality", 192, "rpm", 1));
    expect(10);
    plant.remove(M1);
    expect(4, "+DEVICE_STOPPED");
  }

  @Test
  void whatWasLearnedSurvivesRestartsOfBothEnds() {
    plant.put("root.plant.meter", every(600, this::machine));
    expect(67);
    plant.remove(M1);
    node.restart();
    fleet.changeLeader();
    expect(60, "+DEVICE_STOPPED");
    assertThat(fleet.rows().get(0).finding().text())
        .isEqualTo("no readings from root.site0.plant.m1");
    node.restart();
    fleet.changeLeader();
    expect(60);
  }

  @Test
  void aReplacementIsAProblemUntilItsDevicesDeliver() {
    edge.online = false;
    expect(5, "+SILENT");
    plant.clear();
    edge.replace();
    edge.online = true;
    fleet.pass(1);
    assertThat(fleet.listed()).containsExactly(ProblemCode.DATA_STOPPED);
    assertThat(String.join(" ", fleet.pass(30))).contains("+DATA_STOPPED").doesNotContain("DEVICE");
    IntStream.range(0, 3).forEach(i -> plant.put("root.plant.m" + i, this::machine));
    expect(5, "-DATA_STOPPED");
  }

  @Test
  void aHealthyReplacementSendsNoFurtherMessage() {
    plant.put("root.plant.meter", every(600, this::machine));
    expect(67);
    edge.online = false;
    expect(600, "+SILENT");
    edge.replace();
    edge.online = true;
    expect(60, "-SILENT");
  }

  @Test
  void aRetiredDeviceStaysRetiredUntilItDeliversAgain() throws StatusException {
    assertThatThrownBy(() -> fleet.retire("root.site0.plant.m1")).hasMessageContaining("No device");
    plant.remove(M1);
    expect(4, "+DEVICE_STOPPED");
    edge.online = false;
    fleet.retire("root.site0.**");
    expect(1);
    fleet.changeLeader();
    edge.online = true;
    expect(20, "-DEVICE_STOPPED");
    node.restart();
    expect(20);
    assertThat(fleet.devices()).hasSize(2);
    plant.put(M1, this::machine);
    expect(5);
    plant.remove(M1);
    expect(4, "+DEVICE_STOPPED");
  }

  @Test
  void workingHoursExcuseTheNightButNotTheMorning() throws StatusException {
    fleet.createHours("site", "site0", "", "daily 00-01; daily 03-05", 0);
    fleet.createHours("freezer", "*", "root.plant.m2", "daily 00-24", 0);
    expect(54);
    plant.keySet().retainAll(Set.of("root.plant.m2"));
    expect(121);
    assertThat(fleet.devices()).contains("root.site0.plant.m1 WAITING");
    plant.put("root.plant.m0", this::machine);
    expect(4, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).isEqualTo("no readings from root.site0.plant.m1");
    expect(180);
    plant.remove("root.plant.m2");
    expect(4, "+DEVICE_STOPPED");
  }

  @Test
  void newWorkingHoursEndAFalseAlarm() {
    plant.remove(M1);
    expect(4, "+DEVICE_STOPPED");
    fleet.createHours("batch", "*", "root.*.plant.m1.**", "daily 00-24", 3_600_000);
    expect(50, "-DEVICE_STOPPED");
    expect(10, "+DEVICE_STOPPED");
  }

  @Test
  void aDeviceThatNewWorkingHoursNoLongerExcuseHasItsOwnMessage() {
    fleet.createHours("batch", "*", "root.plant.m2", "daily 12-13", 0);
    plant.remove(M1);
    plant.remove("root.plant.m2");
    expect(10, "+DEVICE_STOPPED");
    fleet.decide(new ProblemCommand.DropWorkingHours("batch")).join();
    expect(2, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).isEqualTo("no readings from root.site0.plant.m2");
  }

  @Test
  void aLostReportIsMadeUpFor() {
    plant.remove(M1);
    expect(1);
    edge.losesHeartbeats = true;
    fleet.pass(2);
    edge.losesHeartbeats = false;
    assertThat(String.join(" ", fleet.pass(5))).contains("+DEVICE_STOPPED");
  }

  @Test
  void aDeviceMayMoveToAnotherDataNode() {
    SimulatedNode other = edge.addNode();
    expect(5);
    plant.put(M1, device -> other.store(device, fleet.nowMs, "temp", 1, "rpm", 900));
    expect(20);
    other.up = false;
    expect(10, "+DEVICE_STOPPED");
    plant.put(M1, this::machine);
    expect(5, "-DEVICE_STOPPED");
  }

  @Test
  void theReceiverLearnsOnlyOfDevicesThatConcernThePipe() throws StatusException {
    node.select(List.of(PathPattern.parse("root.plant.m0.*")));
    plant.put("root.private.door", this::machine);
    plant.remove(M1);
    expect(10);
    assertThat(fleet.devices()).containsExactly("root.site0.plant.m0 DELIVERING");
  }

  @Test
  void aStandingRejectionDoesNotHideADeviceButANewOneExplainsIt() {
    edge.rejections = List.of("a door");
    expect(1);
    plant.remove(M1);
    expect(5, "+WRITES_REJECTED", "+DEVICE_STOPPED");
    edge.rejections = List.of("a door", "m2");
    plant.remove("root.plant.m2");
    expect(10, "+WRITES_REJECTED");
  }

  @Test
  void summariesThatEndAreReportedAlthoughTheDevicesDeliver() {
    edge.summarySeconds = 60;
    edge.selection = "root.summary.**";
    edge.pauseSeconds = 60;
    expect(30);
    edge.pauseSeconds = 0;
    expect(8, "+DATA_STOPPED");
  }

  @Test
  void neitherAnImportNorAFloodOfUniqueTopicsDisturbsTheWatch() {
    plant.put(
        "root.old.d",
        device -> node.store(device, fleet.nowMs % 1_000_000_000 * 1_000, "a", 1, "b", 1));
    plant.put(
        "root.flood",
        path ->
            IntStream.range(0, 50)
                .forEach(
                    i ->
                        node.store(
                            path + ".t" + fleet.nowMs / 2_000 + "_" + i, fleet.nowMs, "v", 1)));
    expect(15);
    plant.remove("root.old.d");
    plant.put("root.plant.added", this::machine);
    expect(6);
    plant.remove("root.plant.added");
    expect(4, "+DEVICE_STOPPED");
    assertThat(fleet.lastText()).isEqualTo("no readings from root.site0.plant.added");
  }

  @Test
  void aHealthyEdgeReportsNothing() {
    long before = node.bytes;
    expect(60);
    assertThat(node.bytes).isEqualTo(before);
  }

  @Test
  void longPausesOfAMachineAreNeverNormalButASlowerRhythmIs() {
    fleet.surveySeconds = 10;
    for (int day = 0; day < 3; day++) {
      plant.remove(M1);
      expect(5, "+DEVICE_STOPPED");
      expect(115);
      plant.put(M1, this::machine);
      expect(20, "-DEVICE_STOPPED");
    }
    plant.put(M1, every(1_200, this::machine));
    fleet.pass(120);
    expect(240);
    assertThat(fleet.listed()).isEmpty();
  }

  @Test
  void aDeadSparkplugGatewayStaysStoppedAfterARestart() {
    for (String gateway : List.of("root.works.gw1", "root.works.gw2")) {
      node.store(gateway, fleet.nowMs, "@online", true);
      node.store(gateway + ".pump", fleet.nowMs, "bar", 2, "bar@quality", 192);
    }
    expect(10);
    node.store("root.works.gw2", fleet.nowMs, "@online", false);
    expect(4, "+DEVICE_STOPPED");
    node.restart();
    node.store("root.works.gw1.pump", fleet.nowMs, "bar", 3, "bar@quality", 192);
    expect(30);
    node.store("root.works.gw2", fleet.nowMs, "@online", true);
    node.store("root.works.gw2.pump", fleet.nowMs, "bar", 2, "bar@quality", 192);
    expect(30, "-DEVICE_STOPPED");
  }

  @Test
  void aShiftDuringAnOutageOfTheLinkWasNoStop() {
    fleet.createHours("site", "*", "", "daily 01-02", 0);
    plant.clear();
    expect(45);
    edge.online = false;
    IntStream.range(0, 3).forEach(i -> plant.put("root.plant.m" + i, this::machine));
    expect(75, "+SILENT");
    plant.clear();
    expect(10);
    edge.online = true;
    expect(30, "-SILENT");
  }

  @Test
  void aRareDeviceGetsTimeToReturnAfterItsCauseHasEnded() {
    plant.put("root.plant.meter", every(1_200, this::machine));
    expect(121);
    Map<String, Consumer<String>> healthy = Map.copyOf(plant);
    plant.clear();
    edge.problems = Set.of(ProblemCode.MQTT_BROKER);
    expect(120, "+MQTT_BROKER");
    edge.problems = Set.of();
    plant.putAll(healthy);
    expect(60, "-MQTT_BROKER");
  }

  @Test
  void aLaterRejectionDoesNotExplainARareDevice() {
    plant.put("root.plant.meter", every(600, this::machine));
    expect(67);
    plant.remove("root.plant.meter");
    expect(20);
    edge.rejections = List.of("a door");
    expect(30, "+WRITES_REJECTED", "+DEVICE_STOPPED");
  }

  @Test
  void aFirstValueOfAnotherSeriesIsNoNewName() {
    plant.put(M1 + "/level", device -> node.store(M1, fleet.nowMs, "level", fleet.nowMs));
    expect(5);
    plant.remove(M1 + "/level");
    node.store(M1, fleet.nowMs, "full", true);
    expect(20);
  }

  @Test
  void theHistoryOfAHeldSeriesDoesNotEndIt() {
    startCollector();
    for (int hour = 9; hour > 4; hour--) {
      node.store(PUMP, fleet.nowMs - hour * 3_600_000L, "bar", hour, "bar@quality", 192);
    }
    expect(20);
  }

  @Test
  void aSelectionThatIsNarrowedDuringARestartForgetsItsDevices() throws StatusException {
    plant.put("root.plant.door", device -> node.store(device, fleet.nowMs, "open", fleet.nowMs));
    expect(5);
    node.restart();
    node.select(List.of(PathPattern.parse("root.**.temp")));
    expect(20);
    assertThat(fleet.devices()).hasSize(3);
  }

  @Test
  void oneTimestampInTheFutureDoesNotStopADeviceThatLags() {
    plant.put("root.plant.slow", device -> node.store(device, fleet.nowMs - 90_000, "a", 1));
    expect(5);
    node.store("root.plant.slow", fleet.nowMs + 86_400_000, "a", 1);
    expect(20);
  }

  @Test
  void aServerMayBeOffOutsideTheWorkingHoursOfItsDevices() {
    fleet.createHours("press", "*", "root.plant.plc", "daily 00-00:30; daily 02-03", 0);
    startCollector();
    node.store(PLC, fleet.nowMs, "@online", false);
    edge.problems = Set.of(ProblemCode.COLLECTOR_DOWN);
    expect(85);
    assertThat(fleet.listed()).isEmpty();
    expect(180, "+COLLECTOR_DOWN");
  }
}
