package io.sluice.common.sync.frame;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpeningTest {
  private static final Opening OF_0_1_0 = new Opening(1, 3);
  private static final Opening OF_0_2_0 = new Opening(3, 3);

  @Test
  void thisBuildSharesVersion3WithEveryRelease() {
    assertThat(Opening.OURS.negotiate(OF_0_1_0)).hasValue(3);
    assertThat(Opening.OURS.negotiate(OF_0_2_0)).hasValue(3);
  }

  @Test
  void twoNodesOfThisBuildUseVersion8() {
    assertThat(Opening.OURS.negotiate(Opening.OURS)).hasValue(8);
  }

  @Test
  void aLaterVersionIsUsedOnlyIfBothEndsSupportIt() {
    Opening later = new Opening(3, 4);
    assertThat(later.negotiate(new Opening(3, 5))).hasValue(4);
    assertThat(later.negotiate(OF_0_2_0)).hasValue(3);
    assertThat(OF_0_2_0.negotiate(later)).hasValue(3);
  }

  @Test
  void disjointAndInvertedRangesHaveNoCommonVersion() {
    assertThat(OF_0_2_0.negotiate(new Opening(1, 2))).isEmpty();
    assertThat(OF_0_2_0.negotiate(new Opening(4, 9))).isEmpty();
    assertThat(OF_0_1_0.negotiate(new Opening(3, 1))).isEmpty();
  }
}
