package io.sluice.common.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QualityTest {
  @ParameterizedTest
  @ValueSource(
      longs = {
        0,
        500,
        4,
        8,
        20,
        24,
        27,
        32,
        68,
        257,
        258,
        301,
        404,
        410,
        516,
        522,
        600,
        776,
        901,
        1_073_742_081,
        1_073_742_082,
        -2_147_483_126,
        2_147_484_170L,
        -1_073_741_048,
        3_221_226_248L,
        0x408F_0000,
        0x408F_0480,
        0x4090_0000,
        0x4092_0000,
        0x8031_0000L,
        0x8031_0000
      })
  void aFaultOrALostSourceMeansUnknown(long code) {
    assertThat(Quality.isUnknown((double) code)).isTrue();
    assertThat(Quality.includesUnknown(Math.min((double) code, 192), Math.max((double) code, 192)))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        192,
        64,
        1,
        2,
        65,
        84,
        100,
        200,
        203,
        216,
        256,
        260,
        320,
        700,
        0x480,
        0x0096_0000,
        0x4000_0000,
        1_073_742_080,
        1_073_742_084,
        0x4091_0000,
        0x4093_0000,
        0x4094_0000
      })
  void goodAndMerelyUncertainValuesAreKnown(long code) {
    assertThat(Quality.isUnknown((double) code)).isFalse();
  }

  @Test
  void aRangeIncludesTheCodesBetweenItsEnds() {
    assertThat(Quality.includesUnknown(64, 192)).isTrue();
    assertThat(Quality.includesUnknown(192, 216)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "level, level@quality",
    "`oil temp`, `oil temp@quality`",
    "`7`, 7@quality",
    "`a``b`, `a``b@quality`"
  })
  void aSeriesAndItsQualitiesHaveTheNamesUnderWhichTheyAreStored(String series, String qualities) {
    assertThat(Quality.measurementOf(series)).isEqualTo(qualities);
    assertThat(Quality.subjectOf(qualities)).isEqualTo(series);
  }
}
