package io.sluice.datanode.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartWatchTest {
  @TempDir Path directory;
  private long nowMs;

  private RestartWatch start() {
    return new RestartWatch(directory.resolve("restarts"), () -> nowMs);
  }

  @Test
  void threeCrashesInARowAreAProblemUntilTheNodeStaysUp() {
    for (int i = 0; i < 3; i++) {
      assertThat(start().check()).isEmpty();
    }
    RestartWatch fourth = start();
    assertThat(fourth.check()).isPresent();
    nowMs += RestartWatch.STANDS_MS;
    assertThat(fourth.check()).isEmpty();
    assertThat(start().check()).isPresent();
  }

  @Test
  void aPowerCutEveryNightIsNoLoop() {
    for (int i = 0; i < 10; i++) {
      RestartWatch run = start();
      assertThat(run.check()).isEmpty();
      nowMs += RestartWatch.SHORT_RUN_MS;
      assertThat(run.check()).isEmpty();
    }
  }

  @Test
  void orderlyRestartsCountHalf() {
    for (int i = 0; i < 6; i++) {
      try (RestartWatch run = start()) {
        assertThat(run.check()).isEmpty();
      }
    }
    assertThat(start().check()).isPresent();
  }
}
