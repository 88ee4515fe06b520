package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
  private final StringWriter shown = new StringWriter();
  private long nowMs;

  @Test
  void aLogGetsALineEveryTenSeconds() {
    run(false, 25_000);
    assertThat(shown.toString().lines()).containsExactly("at 10000  10.0s", "at 20000  20.0s");
  }

  @Test
  void aTerminalGetsOneLineThatIsRemovedAtTheEnd() {
    run(true, 250);
    assertThat(shown.toString().replace("\r\u001b[K", "<"))
        .isEqualTo("<at 100  0.1s<at 200  0.2s<");
  }

  private void run(boolean live, long endMs) {
    try (ProgressLine line = new ProgressLine(new PrintWriter(shown), live, () -> nowMs)) {
      for (; nowMs < endMs; nowMs += 50) {
        line.show(() -> "at " + nowMs);
      }
    }
  }
}
