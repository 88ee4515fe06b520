package io.sluice.common.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QualityTest {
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
