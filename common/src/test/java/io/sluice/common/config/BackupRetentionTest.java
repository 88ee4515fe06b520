package io.sluice.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackupRetentionTest {
  private static final long HOUR_MS = 3_600_000;

  private final NavigableMap<Integer, Long> halfHourly = new TreeMap<>();

  BackupRetentionTest() {
    IntStream.rangeClosed(1, 2_000)
        .forEach(number -> halfHourly.put(number, (number - 1) * HOUR_MS / 2));
  }

  @Test
  void eachRuleKeepsTheLastBackupOfItsPeriods() {
    assertThat(kept("2")).containsOnly(2_000, 1_999);
    assertThat(kept("3 hourly, 2 Daily")).containsOnly(2_000, 1_998, 1_996, 41 * 48);
    assertThat(kept("2 weekly,5 monthly")).containsOnly(2_000, 39 * 48, 31 * 48);
  }

  @Test
  void aJumpOfTheClockRemovesOneBackupAndNeverTheNewest() {
    halfHourly.put(2_001, 365 * 24 * HOUR_MS);
    assertThat(kept("3 hourly")).containsOnly(2_001, 2_000, 1_998);
    halfHourly.put(2_002, 0L);
    assertThat(kept("1 daily")).containsOnly(2_002);
  }

  @Test
  void aRetentionMustKeepSomething() {
    for (String text : List.of("", "0 daily", "3 days", "1 daily,")) {
      assertThat(BackupParameters.KEEP.problem(text)).as(text).isPresent();
    }
  }

  private Set<Integer> kept(String rules) {
    return BackupRetention.parse(rules).kept(halfHourly);
  }
}
