package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SliceSizesTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 7, 40})
  void slicesSettleAtTheWantedBytes(int bytesPerPoint) {
    var sizes = new SliceSizes();
    for (int i = 0; i < 4; i++) {
      sizes.sent((long) sizes.next(4_000) * bytesPerPoint);
    }
    assertThat(sizes.next(4_000) * bytesPerPoint).isBetween(3_600, 4_000);
  }
}
