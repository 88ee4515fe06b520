package io.sluice.confignode.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.confignode.core.region.RegionSteps.Action;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CatchUpTargetsTest {
  private static final Action TRANSFER = new Action.TransferLeader(1, 2);
  private static final Action REST = new Action.Rest();

  private final CatchUpTargets targets = new CatchUpTargets();

  private Action filter(Action action, long leaderApplied, long followerApplied) {
    return targets.filter(
        7,
        action,
        List.of(
            new ReplicaSeen(1, true, 3, true, new TreeMap<>(), leaderApplied),
            new ReplicaSeen(2, false, 3, true, new TreeMap<>(), followerApplied)));
  }

  @Test
  void aFollowerThatIsReplayingItsLogWaitsEvenIfTheLogIsShort() {
    assertThat(filter(TRANSFER, 900, 0)).isEqualTo(REST);
    assertThat(filter(TRANSFER, 900, 899)).isEqualTo(REST);
    assertThat(filter(TRANSFER, 900, 900)).isEqualTo(TRANSFER);
  }

  @Test
  void continuingWritesDoNotMoveTheTarget() {
    assertThat(filter(TRANSFER, 100, 90)).isEqualTo(REST);
    assertThat(filter(TRANSFER, 200, 190)).isEqualTo(TRANSFER);
  }

  @Test
  void theNextTransferHasANewTarget() {
    assertThat(filter(TRANSFER, 100, 100)).isEqualTo(TRANSFER);
    assertThat(filter(REST, 500, 500)).isEqualTo(REST);
    assertThat(filter(TRANSFER, 900, 500)).isEqualTo(REST);
  }
}
