package io.sluice.common.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConversionsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"72F", "3d", "1f", "1e3D", "0x1p3", "1_000", "", ".", "e5", "1e", "--1", "1e999"})
  void textsThatAreNoDoubleAreRejected(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toDouble(text));
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toFloat(text));
  }

  @ParameterizedTest
  @CsvSource({
    "' 21.5 ', 21.5",
    "+.5e1, 5",
    "1., 1",
    "-Infinity, -Infinity",
    "9007199254740993, 0x1p53",
    "18446744073709551615, 0x1p64"
  })
  void decimalTextIsRounded(String text, String expected) {
    assertThat(Conversions.toDouble(text)).isEqualTo(Double.parseDouble(expected));
  }

  @Test
  void typedIntegersAreExactOrRejected() {
    assertThat(Conversions.toFloat(1L << 40)).isEqualTo(0x1p40f);
    assertThat(Conversions.toDouble(Long.MIN_VALUE)).isEqualTo(-0x1p63);
    assertThat(Conversions.toFloat("16777217")).isEqualTo(0x1p24f);
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toFloat(16_777_217L));
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toDouble((1L << 53) + 1));
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toDouble(Long.MAX_VALUE));
  }

  @Test
  @Timeout(10)
  void millionsOfDigitsTakeLinearTime() {
    String digits = "1".repeat(5_000_000);
    assertThat(Conversions.toDouble("0." + digits)).isEqualTo(1.0 / 9);
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toLong(digits));
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toDouble(digits));
  }

  @Test
  void halfASurrogatePairIsRejected() {
    assertThat(Conversions.toBytes("a💧")).hasSize(5);
    assertThatIllegalArgumentException().isThrownBy(() -> Conversions.toBytes("💧".substring(1)));
  }

  @Test
  void theStatementOfAnAdviceQuotesHyphens() {
    assertThat(Conversions.alterStatement("root.a-b.`c.d-e`.$f-1", TSDataType.DOUBLE))
        .isEqualTo("ALTER TIMESERIES root.`a-b`.`c.d-e`.`$f-1` SET DATA TYPE DOUBLE");
  }
}
