package io.sluice.storage.point;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

class ExactConversionTest {
  private static final long BEYOND_DOUBLE = (1L << 53) + 1;

  @Test
  void aValueThatTheTypeRepresentsIsConverted() {
    assertThat(ExactConversion.value(TSDataType.DOUBLE, 21.3f)).isEqualTo(21.3);
    assertThat(ExactConversion.value(TSDataType.FLOAT, 21.3)).isEqualTo(21.3f);
    assertThat(ExactConversion.value(TSDataType.FLOAT, Double.NaN)).isEqualTo(Float.NaN);
    assertThat(ExactConversion.value(TSDataType.FLOAT, 1 << 24)).isEqualTo(16_777_216f);
    assertThat(ExactConversion.value(TSDataType.INT32, -21.0)).isEqualTo(-21);
    assertThat(ExactConversion.value(TSDataType.INT32, 7L)).isEqualTo(7);
    assertThat(ExactConversion.value(TSDataType.INT64, Float.valueOf("1.1e10")))
        .isEqualTo(11_000_000_000L);
    assertThat(ExactConversion.value(TSDataType.DOUBLE, Long.MIN_VALUE)).isEqualTo(-0x1p63);
  }

  @Test
  void aValueThatWouldChangeIsNotConverted() {
    Map<TSDataType, List<Object>> misfits =
        Map.of(
            TSDataType.INT32, List.of(21.5, 21.5f, 1L << 31, 0x1p31, -0.0, Double.NaN),
            TSDataType.INT64, List.of(0x1p63, -0x1p64, Float.POSITIVE_INFINITY, Double.NaN),
            TSDataType.FLOAT, List.of((1 << 24) + 1, 1 << 30, Math.PI, 1e39, 1e-50, BEYOND_DOUBLE),
            TSDataType.DOUBLE, List.of(BEYOND_DOUBLE, Long.MAX_VALUE, Long.MIN_VALUE + 1));
    misfits.forEach(
        (type, values) ->
            assertThat(values)
                .allSatisfy(one -> assertThat(ExactConversion.value(type, one)).isNull()));
  }

  @Test
  void everyFloatComesBackAndHasNoMoreDigitsThanJavaPrints() {
    var random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      float value = Float.intBitsToFloat(random.nextInt());
      double wide = ExactConversion.toDouble(value);
      assertThat(ExactConversion.value(TSDataType.FLOAT, wide)).isEqualTo(Float.valueOf(value));
      if (Float.isFinite(value)) {
        int digits = new BigDecimal(Float.toString(value)).stripTrailingZeros().precision();
        assertThat(new BigDecimal(wide).round(new MathContext(Math.max(2, digits))).doubleValue())
            .isEqualTo(wide);
      }
    }
  }
}
