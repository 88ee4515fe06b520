package io.sluice.confignode.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.problem.Finding;
import io.sluice.common.rpc.BalanceRow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StuckMovesTest {
  private static final long LIMIT_MS = StuckMoves.STAGNANT_MS_MAX;
  private static final BalanceRow SUMMARY =
      new BalanceRow("ALL", "Waiting", List.of()).setMessage("no room");

  private final StuckMoves moves = new StuckMoves(Optional.empty());

  private static List<BalanceRow> copied(long bytes) {
    return List.of(SUMMARY, new BalanceRow("MOVE", "Running", List.of(7)).setCopiedBytes(bytes));
  }

  @Test
  void aSlowCopyIsNotStuckButOneThatStartsAgainIs() {
    moves.check(copied(5), 0);
    moves.check(copied(6), LIMIT_MS);
    assertThat(moves.finding()).isEmpty();
    moves.check(copied(2), 2 * LIMIT_MS);
    assertThat(moves.finding().map(Finding::text)).contains("MOVE of region 7 makes no progress");

    var nextLeader = new StuckMoves(moves.finding());
    nextLeader.check(copied(2), 0);
    assertThat(nextLeader.finding()).isPresent();
    nextLeader.check(List.of(), 1);
    assertThat(nextLeader.finding()).isEmpty();
  }

  @Test
  void workWithoutAPossibleStepIsStuck() {
    moves.check(List.of(SUMMARY), 0);
    moves.check(List.of(SUMMARY), LIMIT_MS);
    assertThat(moves.finding().orElseThrow().text()).endsWith("no room");
  }
}
