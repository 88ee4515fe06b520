package io.sluice.datanode.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.StateFile;
import io.sluice.common.time.ExpiryTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockWatchTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long YEAR_MS = 365 * 24 * HOUR_MS;
  private static final String GOLDEN = "version=2\ntrusted_ms=1800003600000\ncrc32c=";

  @TempDir Path folder;
  private long wallMs = 1_800_000_000_000L;
  private long elapsedMs = 5_000;

  private ClockWatch open() throws IOException {
    return ClockWatch.open(folder, () -> wallMs, () -> elapsedMs, HOUR_MS, 0);
  }

  private void pass(long ms) {
    wallMs += ms;
    elapsedMs += ms;
  }

  @Test
  void theNextStartGoesOnFromTheLastTrustedTime() throws Exception {
    try (ClockWatch watch = open()) {
      watch.look();
      pass(HOUR_MS);
      watch.look();
    }
    assertThat(folder.resolve("trusted-time")).content().startsWith(GOLDEN);
    wallMs += YEAR_MS;
    try (ClockWatch watch = open()) {
      watch.look();
      assertThat(watch.time().expiryTime().nowMs()).isEqualTo(wallMs - YEAR_MS);
    }
    assertThat(folder.resolve("trusted-time")).as("not trusted").content().startsWith(GOLDEN);
  }

  @Test
  void aJumpSinceAFileOfVersion1OutlastsARestart() throws Exception {
    Path file = folder.resolve("trusted-time");
    new StateFile(file).write("trusted_ms=" + wallMs + "\n");
    long trueMs = wallMs + 3 * HOUR_MS;
    wallMs += YEAR_MS;
    try (ClockWatch watch = open()) {
      pass(HOUR_MS);
      watch.look();
      pass(2 * HOUR_MS);
    }
    assertThat(file).content().contains("\njump=31536000000 7200000\n");
    try (ClockWatch watch = open()) {
      assertThat(watch.time().expiryTime().nowMs(24 * HOUR_MS)).isEqualTo(trueMs);
    }
  }

  @Test
  void aCorruptFileSaysNothing() throws Exception {
    Path file = folder.resolve("trusted-time");
    new TrustedTimeFile(file).write(ExpiryTime.at(1_800_003_600_000L));
    String whole = Files.readString(file);
    assertThat(new TrustedTimeFile(file).read()).isEqualTo(ExpiryTime.at(1_800_003_600_000L));
    for (String corrupt :
        new String[] {"", "\0\0\0", whole.replace("=18000", "=98000"), whole.substring(0, 30)}) {
      Files.writeString(file, corrupt);
      assertThat(new TrustedTimeFile(file).read()).isEqualTo(ExpiryTime.UNKNOWN);
    }
  }
}
