package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessRuling;
import io.sluice.common.rpc.ProcessSighting;
import io.sluice.common.rpc.ProcessVerdict;
import io.sluice.common.rpc.SenderProcessId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProcessArbiterTest {
  private static final long TIMEOUT_MS = 100_000;
  private static final int ORIGINAL = 51;
  private static final int COPY = 53;
  private static final int RESTARTED = 61;

  private ProcessArbiter arbiter = new ProcessArbiter(1, 100, 0);
  private long nowMs = 1_000;

  /** A process that has just connected. Its address ends with its number. */
  private ProcessSighting process(int number) {
    return new ProcessSighting(
        new SenderProcessId("edge", 1, "site17", number),
        "10.0.0." + number,
        nowMs,
        nowMs,
        TIMEOUT_MS,
        true,
        false,
        false);
  }

  /** Reports from a DataNode whose clock differs from the arbiter's. */
  private Map<Integer, ProcessVerdict> report(int dataNode, ProcessSighting... sightings) {
    long aheadMs = dataNode * 1_000_000L;
    List<ProcessSighting> shifted =
        Stream.of(sightings)
            .map(
                one ->
                    new ProcessSighting(one)
                        .setAliveAtMs(one.getAliveAtMs() + aheadMs)
                        .setHeardAtMs(one.getHeardAtMs() + aheadMs))
            .toList();
    List<ProcessVerdict> verdicts =
        arbiter.report(new ProcessReport(dataNode, nowMs + aheadMs, shifted), nowMs);
    nowMs += 10;
    return verdicts.stream()
        .collect(
            Collectors.toMap(verdict -> (int) verdict.getId().getNumber(), verdict -> verdict));
  }

  private ProcessRuling ruling(int dataNode, ProcessSighting sighting) {
    return report(dataNode, sighting).get((int) sighting.getId().getNumber()).getRuling();
  }

  private void refuseCopyAtAnotherDataNode() {
    assertThat(ruling(1, process(ORIGINAL))).isEqualTo(ProcessRuling.ADMIT);
    nowMs += 20_000;
    ProcessSighting copy = process(COPY);
    assertThat(ruling(2, copy)).isEqualTo(ProcessRuling.WAIT);
    assertThat(report(1).get(ORIGINAL).getRuling()).isEqualTo(ProcessRuling.CHECK);
    report(1, process(ORIGINAL));
    assertThat(report(2, copy).get(COPY).getCause())
        .contains("10.0.0.53 is refused because 10.0.0.51", "./sluice new-identity");
  }

  @Test
  void aCopyIsRefusedWithoutFurtherChecksUntilTheOtherIsSilent() {
    refuseCopyAtAnotherDataNode();
    for (int i = 0; i < 10; i++) {
      nowMs += 30_000;
      assertThat(report(2, process(COPY))).containsOnlyKeys(COPY);
      assertThat(ruling(2, process(COPY))).isEqualTo(ProcessRuling.REFUSE);
      report(1, process(ORIGINAL));
    }
    nowMs += TIMEOUT_MS;
    assertThat(ruling(2, process(COPY))).isEqualTo(ProcessRuling.ADMIT);
  }

  @Test
  void aCopyDoesNotGetInWhileTheOtherRestarts() {
    refuseCopyAtAnotherDataNode();
    report(1, process(ORIGINAL).setConnected(false));
    nowMs += 60_000;
    assertThat(ruling(2, process(COPY))).isEqualTo(ProcessRuling.REFUSE);
    assertThat(ruling(1, process(RESTARTED))).isEqualTo(ProcessRuling.ADMIT);
    assertThat(report(2, process(COPY)).get(COPY).getCause()).contains("because 10.0.0.61");
  }

  @Test
  void aCopyDoesNotGetInWithAnotherUser() {
    refuseCopyAtAnotherDataNode();
    ProcessSighting copy = process(COPY);
    copy.getId().setUser("root");
    assertThat(ruling(2, copy)).isEqualTo(ProcessRuling.REFUSE);
  }

  @Test
  void aCopyDoesNotGetInByReachingANewLeaderFirst() {
    nowMs = 500_000;
    arbiter = new ProcessArbiter(2, 100, nowMs);
    assertThat(ruling(2, process(COPY).setRefusedBefore(true))).isEqualTo(ProcessRuling.REFUSE);
    nowMs += TIMEOUT_MS;
    assertThat(ruling(2, process(COPY).setRefusedBefore(true))).isEqualTo(ProcessRuling.ADMIT);
  }

  @Test
  void aRestartBehindAHalfOpenConnectionWaitsTwoSecondsAndLateFramesDoNotDisplaceIt() {
    report(1, process(ORIGINAL));
    ProcessSighting delayed = process(ORIGINAL);
    nowMs += 5_000;
    ProcessSighting restarted = process(RESTARTED);
    assertThat(ruling(1, restarted)).isEqualTo(ProcessRuling.WAIT);
    nowMs += 1_900;
    assertThat(ruling(1, restarted)).isEqualTo(ProcessRuling.ADMIT);

    assertThat(ruling(2, delayed.setHeardAtMs(nowMs))).isEqualTo(ProcessRuling.RECONNECT);
    assertThat(ruling(1, process(RESTARTED))).isEqualTo(ProcessRuling.ADMIT);
  }

  @Test
  void aProcessThatWasPresumedDeadDisplacesItsSuccessor() {
    report(1, process(ORIGINAL));
    report(1, process(ORIGINAL).setConnected(false));
    assertThat(ruling(2, process(COPY))).isEqualTo(ProcessRuling.ADMIT);

    assertThat(ruling(1, process(ORIGINAL))).isEqualTo(ProcessRuling.ADMIT);
    assertThat(report(2).get(COPY).getRuling()).isEqualTo(ProcessRuling.REFUSE);
    assertThat(ruling(2, process(COPY))).isEqualTo(ProcessRuling.REFUSE);
  }

  @Test
  void anOriginalDisplacesAnEarlierCopyForGood() {
    report(2, process(COPY));
    assertThat(ruling(1, process(ORIGINAL).setOriginal(true))).isEqualTo(ProcessRuling.ADMIT);
    assertThat(report(2).get(COPY).getRuling()).isEqualTo(ProcessRuling.REFUSE);
    assertThat(ruling(2, process(COPY).setOriginal(true))).isEqualTo(ProcessRuling.REFUSE);
  }

  @Test
  void otherDataNodesAndOtherUsersAreNoCopies() {
    report(1, process(ORIGINAL));
    ProcessSighting peer = process(COPY);
    peer.getId().setDataNode(2);
    ProcessSighting stranger = process(RESTARTED);
    stranger.getId().setUser("site18");
    assertThat(report(1, peer, stranger).values())
        .extracting(ProcessVerdict::getRuling)
        .containsExactly(ProcessRuling.ADMIT, ProcessRuling.ADMIT);
  }
}
