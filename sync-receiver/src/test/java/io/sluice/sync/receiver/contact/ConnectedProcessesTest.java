package io.sluice.sync.receiver.contact;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.ProcessReportResp;
import io.sluice.common.rpc.ProcessRuling;
import io.sluice.common.rpc.ProcessSighting;
import io.sluice.common.rpc.ProcessVerdict;
import io.sluice.common.rpc.SenderProcessId;
import io.sluice.common.sync.frame.Frame;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectedProcessesTest {
  private final ConnectedProcesses processes = new ConnectedProcesses(() -> 0);
  private final List<String> events = new ArrayList<>();

  private SenderProcessId join(int number, boolean refusedBefore) {
    var id = new SenderProcessId("edge", 1, "", number);
    processes.join(
        new ProcessSighting(id, "10.0.0.1", 0, 0, 1, true, refusedBefore, false),
        new ConnectedProcesses.Connection() {
          @Override
          public void admit() {
            events.add(number + " admitted");
          }

          @Override
          public void refuse(Frame.Refused refused) {
            events.add(number + " " + refused.code());
          }

          @Override
          public void checkLiveness() {
            events.add(number + " checked");
          }
        });
    return id;
  }

  private List<SenderProcessId> reported() {
    return processes.take(1).orElseThrow().getSightings().stream()
        .map(ProcessSighting::getId)
        .toList();
  }

  private void answer(long arbiter, ProcessVerdict... verdicts) {
    processes.apply(new ProcessReportResp().setArbiterId(arbiter).setVerdicts(List.of(verdicts)));
  }

  @Test
  void withoutAConfigNodeOnlyKnownCopiesAreRefusedAndOthersAreJudgedLater() {
    processes.reportWith(() -> {});
    SenderProcessId unknown = join(1, false);
    join(2, true);
    assertThat(reported()).hasSize(2);
    processes.arbiterUnavailable();
    assertThat(events).containsExactlyInAnyOrder("1 admitted", "2 UNAVAILABLE");

    assertThat(reported()).containsExactly(unknown);
    answer(1, new ProcessVerdict(unknown, ProcessRuling.REFUSE).setCause("a copy"));
    assertThat(events).endsWith("1 DUPLICATE");
    reported();
    assertThat(processes.take(1)).isEmpty();
  }

  @Test
  void aNewLeaderIsToldOfEveryConnectedProcess() {
    processes.reportWith(() -> {});
    SenderProcessId id = join(1, false);
    answer(1, new ProcessVerdict(id, ProcessRuling.ADMIT));
    reported();
    answer(1);
    assertThat(reported()).isEmpty();

    answer(2);
    assertThat(reported()).containsExactly(id);
  }
}
