package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionLimitsTest {
  @Test
  void whatFitsIntoHalfOfTheOpenFilesStays() {
    assertThat(ConnectionLimits.of(1_000, 500, 3_000))
        .isEqualTo(new ConnectionLimits(1_000, 500, 0));
    assertThat(ConnectionLimits.of(65_535, 65_535, Long.MAX_VALUE))
        .isEqualTo(new ConnectionLimits(65_535, 65_535, 0));
  }

  @Test
  void bothKindsGiveWayAlikeWhenFilesAreShort() {
    assertThat(ConnectionLimits.of(60_000, 20_000, 16_000))
        .isEqualTo(new ConnectionLimits(6_000, 2_000, 16_000));
    assertThat(ConnectionLimits.of(65_535, 1, 100))
        .as("one of each at least")
        .isEqualTo(new ConnectionLimits(49, 1, 100));
  }

  @Test
  void theProcessKnowsItsLimit() {
    assertThat(ConnectionLimits.openFilesMax()).isGreaterThan(100);
  }
}
