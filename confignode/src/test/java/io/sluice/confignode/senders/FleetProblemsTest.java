package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault of an edge causes one message when it begins, and one when it ends. */
class FleetProblemsTest {
  private final WatchedFleet fleet = new WatchedFleet(1);
  private final WatchedFleet.Edge edge = fleet.edges.get(0);

  @BeforeEach
  void aHealthyEdgeCausesNothing() {
    expect(5);
    assertThat(fleet.listed()).isEmpty();
  }

  private void expect(int minutes, String... messages) {
    assertThat(fleet.pass(minutes)).containsExactly(messages);
  }

  private void stopPoints(ProblemCode... causes) {
    edge.pauseSeconds = 0;
    edge.problems = Set.of(causes);
  }

  private void heal() {
    edge.online = true;
    edge.status = PipeStatus.RUNNING;
    edge.pauseSeconds = 1;
    edge.problems = Set.of();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 50})
  void anOutageOfAllEdgesIsOneMessage(int size) {
    var all = new WatchedFleet(size);
    assertThat(all.pass(2)).isEmpty();
    all.edges.forEach(each -> each.online = false);
    assertThat(all.pass(10)).containsExactly("+SILENT ".repeat(size).strip());
    all.edges.forEach(each -> each.online = true);
    assertThat(all.pass(5)).containsExactly("-SILENT ".repeat(size).strip());
  }

  @Test
  void aLongFailureDoesNotDelayTheReportOfTheNext() {
    stopPoints();
    expect(4, "+DATA_STOPPED");
    expect(120);
    heal();
    expect(2, "-DATA_STOPPED");
    stopPoints();
    expect(4, "+DATA_STOPPED");
  }

  @Test
  void aSymptomIsListedButOnlyItsCauseIsSent() {
    stopPoints(ProblemCode.READ_ONLY, ProblemCode.DISK_LOW);
    expect(10, "+READ_ONLY");
    assertThat(fleet.listed()).contains(ProblemCode.DATA_STOPPED);
    heal();
    expect(5, "-READ_ONLY");
  }

  @Test
  void anOldProblemDoesNotHideThatPointsStop() {
    edge.problems = Set.of(ProblemCode.WRITES_REJECTED);
    expect(10, "+WRITES_REJECTED");
    edge.pauseSeconds = 0;
    expect(4, "+DATA_STOPPED");
  }

  @Test
  void neitherSilenceNorAStoppedPipeEndsOtherProblems() {
    edge.problems = Set.of(ProblemCode.CONFLICT);
    expect(2, "+CONFLICT");
    edge.online = false;
    expect(10, "+SILENT");
    heal();
    edge.status = PipeStatus.STOP;
    expect(10, "-SILENT +PIPE_STOPPED");
    heal();
    expect(5, "-PIPE_STOPPED -CONFLICT");
  }

  @Test
  void aNewLeaderNeitherRepeatsNorForgets() {
    stopPoints(ProblemCode.CLOCK);
    fleet.changeLeader();
    expect(5, "+CLOCK", "+DATA_STOPPED");
    edge.online = false;
    fleet.changeLeader();
    expect(5, "+SILENT");
    fleet.changeLeader();
    heal();
    expect(5, "-SILENT -DATA_STOPPED -CLOCK");
  }

  @Test
  void aWebhookThatWasDownLearnsWhatItHasMissed() {
    fleet.webhookAnswers = false;
    edge.online = false;
    expect(10);
    heal();
    edge.problems = Set.of(ProblemCode.CLOCK);
    expect(10);
    fleet.changeLeader();
    expect(5);
    fleet.webhookAnswers = true;
    expect(2, "+-SILENT +CLOCK");
  }

  @Test
  void aProblemIsSentWhenItsSilenceEnds() {
    fleet.silenced = problem -> true;
    edge.online = false;
    expect(10);
    fleet.silenced = problem -> false;
    expect(1, "+SILENT");
    fleet.silenced = problem -> true;
    heal();
    expect(2, "-SILENT");
  }

  @Test
  void aFlappingLinkStopsCausingMessages() {
    List<String> messages = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      edge.online = !edge.online;
      messages.addAll(fleet.pass(5));
    }
    assertThat(messages).containsExactly("+SILENT", "-SILENT", "+SILENT", "-SILENT", "+SILENT");
    expect(20, "-SILENT");
  }

  @Test
  void aScheduledPauseAndItsBacklogAreNoProblem() {
    stopPoints(ProblemCode.SCHEDULED_PAUSE);
    edge.lagGrowth = 1;
    expect(60);
    assertThat(fleet.listed()).isEmpty();
    heal();
    edge.lagGrowth = -2;
    expect(40);
  }

  @Test
  void aLinkThatIsTooSlowIsAProblemUntilTheBacklogIsGone() {
    edge.lagGrowth = 1;
    expect(10, "+BACKLOG");
    fleet.changeLeader();
    edge.lagGrowth = -1;
    expect(7);
    expect(5, "-BACKLOG");
  }

  @Test
  void aChangeToHourlySummariesIsNoProblemButTheirEndIs() {
    edge.summarySeconds = 3_600;
    expect(5);
    edge.selection = "root.summary.**";
    edge.pauseSeconds = 3_600;
    expect(300);
    stopPoints();
    expect(190, "+DATA_STOPPED");
  }

  @Test
  void anEdgeThatNeverSentRegularlyIsIdle() {
    var idle = new WatchedFleet(1);
    idle.edges.get(0).pauseSeconds = 60;
    assertThat(idle.pass(2)).isEmpty();
    idle.edges.get(0).pauseSeconds = 0;
    assertThat(idle.pass(60)).isEmpty();
  }

  @Test
  void aRestartDoesNotMakeRawPointsLookLikeSummaries() {
    edge.summarySeconds = 3_600;
    edge.selection = "root.plant.**";
    expect(20);
    fleet.changeLeader();
    expect(1);
    edge.summarySeconds = 0;
    expect(1);
    edge.summarySeconds = 3_600;
    stopPoints();
    expect(4, "+DATA_STOPPED");
  }

  @Test
  void anHourlyBatchIsLearned() {
    for (int hour = 0; hour < 6; hour++) {
      stopPoints();
      assertThat(fleet.pass(57)).hasSize(hour < 2 ? 1 : 0);
      heal();
      fleet.pass(3);
    }
  }

  @Test
  void rarePointsGetTimeToReturnAfterTheirCauseHasEnded() {
    edge.pauseSeconds = 600;
    fleet.pass(67);
    stopPoints(ProblemCode.MQTT_BROKER);
    expect(60, "+MQTT_BROKER");
    stopPoints();
    expect(20, "-MQTT_BROKER");
    expect(20, "+DATA_STOPPED");
  }

  @Test
  void aSecondOutageDuringTheCatchUpIsNoBacklogProblem() {
    edge.lagSeconds = 3_000;
    edge.lagGrowth = -1;
    expect(10);
    edge.online = false;
    edge.lagGrowth = 1;
    expect(20, "+SILENT");
    heal();
    edge.lagGrowth = -1;
    expect(70, "-SILENT");
  }

  @Test
  void theCausesOfReleasedEdgesGetTheirCodes() {
    assertThat(
            ReleasedCauses.parse(
                "CONFLICT: a; b; the sink's rate_schedule pauses sending until 2027-01-01T00:00Z; MQTT_RULES: c"))
        .extracting(Finding::code)
        .containsExactly(ProblemCode.CONFLICT, ProblemCode.SCHEDULED_PAUSE, ProblemCode.MQTT_RULES);
  }

  @Test
  void oneStoppedDatabaseIsAProblemUntilItIsDeselected() {
    edge.databases = List.of("root.a");
    expect(4, "+DATABASE_STOPPED");
    fleet.changeLeader();
    expect(10);
    edge.selection = "root.a.**";
    expect(10, "-DATABASE_STOPPED");
  }

  @Test
  void aShortImportIntoAnotherDatabaseIsNoStream() {
    edge.databases = List.of("root.a", "root.b", "root.c");
    expect(1);
    edge.databases = List.of("root.a", "root.b");
    expect(10);
  }

  @Test
  void noWarningHidesAnotherProblem() {
    // COLLECTOR_VARIABLES is about the same series.
    assertThat(
            Stream.of(ProblemCode.values())
                .filter(code -> code != ProblemCode.SERIES_STOPPED)
                .flatMap(code -> code.causes().stream()))
        .allMatch(cause -> cause.severity() == ProblemCode.Severity.CRITICAL);
  }

  @Test
  void aNewCauseBehindAStandingRejectionIsSentAndSharesItsRow() {
    edge.rejections = List.of("a door");
    expect(5, "+WRITES_REJECTED");
    edge.rejections = List.of("a door", "ten ovens");
    expect(5, "+WRITES_REJECTED");
    fleet.changeLeader();
    expect(5);
    assertThat(fleet.rows())
        .extracting(row -> row.finding().text())
        .containsExactly("ten ovens; a door");
    edge.rejections = List.of("a door");
    expect(5, "-WRITES_REJECTED");
    assertThat(fleet.lastText()).isEqualTo("ten ovens");
  }

  @Test
  void aReleasedEdgeRestsOutsideItsWorkingHours() {
    fleet.createHours("shift", "site*", "", "daily 00-01; daily 03-05", 0);
    expect(55);
    stopPoints();
    expect(120);
    expect(4, "+DATA_STOPPED");
    expect(180);
  }

  @Test
  void theReplacementOfAReleasedEdgeMustDeliverToo() {
    edge.online = false;
    expect(5, "+SILENT");
    edge.replace();
    edge.online = true;
    stopPoints();
    expect(5, "-SILENT", "+DATA_STOPPED");
  }

  @Test
  void aDatabaseOfAReleasedEdgeCanBeRetired() throws StatusException {
    edge.databases = List.of("root.a");
    expect(4, "+DATABASE_STOPPED");
    fleet.retire("root.b");
    expect(10, "-DATABASE_STOPPED");
  }
}
