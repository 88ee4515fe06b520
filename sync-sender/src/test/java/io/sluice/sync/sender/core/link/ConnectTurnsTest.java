package io.sluice.sync.sender.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectTurnsTest {
  private static final long DAY_MS = 86_400_000;
  private static final long HANDSHAKE_BYTES = 4_000;
  private final ConnectTurns turns = new ConnectTurns();
  private long nowMs;

  private List<ConnectTurns.Caller> callers(int count) {
    return Stream.generate(() -> turns.caller(200)).limit(count).toList();
  }

  /** Lets every attempt fail for a time, and returns who has made them. */
  private List<ConnectTurns.Caller> fail(
      List<ConnectTurns.Caller> callers, long answerBytes, long ms) {
    List<ConnectTurns.Caller> attempts = new ArrayList<>();
    for (long endMs = nowMs + ms; nowMs < endMs; nowMs += 500) {
      for (ConnectTurns.Caller caller : callers) {
        if (caller.takeTurn(nowMs)) {
          caller.connecting();
          caller.exchanged(0, answerBytes);
          caller.failed(Allowance.EVERYTHING, nowMs);
          caller.handshakeEnded();
          attempts.add(caller);
        }
      }
    }
    return attempts;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  void aLastingFailureCostsAMegabyteADayAndEveryCallerGetsTurns(int databases) {
    List<ConnectTurns.Caller> callers = callers(databases);
    fail(callers, HANDSHAKE_BYTES, DAY_MS);
    List<ConnectTurns.Caller> attempts = fail(callers, HANDSHAKE_BYTES, DAY_MS);
    assertThat(attempts.size() * HANDSHAKE_BYTES).isBetween(500_000L, 1_100_000L);
    assertThat(attempts).containsAll(callers);
  }

  @Test
  void oneRecoveryEndsAllPausesAndTheHandshakesTakeTurns() {
    List<ConnectTurns.Caller> callers = callers(3);
    fail(callers, HANDSHAKE_BYTES, 3_600_000);
    assertThat(callers.get(1).takeTurn(nowMs)).isFalse();
    callers.get(0).succeeded();
    assertThat(callers.get(1).takeTurn(nowMs)).isTrue();
    assertThat(callers.get(2).takeTurn(nowMs)).isFalse();
    callers.get(1).handshakeEnded();
    assertThat(callers.get(2).takeTurn(nowMs)).isTrue();
  }

  @Test
  void aRefusedDatabaseDoesNotDelayAnother() {
    fail(callers(1), HANDSHAKE_BYTES, 3_600_000);
    assertThat(fail(callers(1), HANDSHAKE_BYTES, 1_000)).hasSize(2);
  }

  @Test
  void aDeadLinkIsTriedOnceASecondUntilAnyCallerIsAnswered() {
    List<ConnectTurns.Caller> callers = callers(5);
    fail(callers, 0, 3_600_000);
    assertThat(fail(callers, 0, 60_000)).hasSize(60);
    callers.get(0).connecting();
    callers.get(0).exchanged(0, 1);
    assertThat(callers).allMatch(caller -> caller.takeTurn(nowMs));
  }
}
