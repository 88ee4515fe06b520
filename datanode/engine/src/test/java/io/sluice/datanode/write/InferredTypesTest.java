package io.sluice.datanode.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InferredTypesTest {
  @ParameterizedTest
  @CsvSource({
    "true,BOOLEAN",
    "FALSE,BOOLEAN",
    "1,DOUBLE",
    "-16777216,DOUBLE",
    "16777217,DOUBLE",
    "9007199254740992,DOUBLE",
    "-9007199254740993,INT64",
    "9223372036854775807,INT64",
    "99999999999999999999,DOUBLE",
    "1.5,DOUBLE",
    "1e3,DOUBLE",
    "NaN,DOUBLE",
    "abc,TEXT",
    "12a,TEXT",
    "1e99999999999,TEXT",
    "'',TEXT",
    "-,TEXT"
  })
  void nothingIsLostByDefault(String text, TSDataType type) {
    assertThat(InferredTypes.defaults().of(LiteralValue.ofText(text))).isEqualTo(type);
  }

  @ParameterizedTest
  @CsvSource({"true,TEXT", "1,INT32", "16777217,INT64", "1.5,FLOAT", "NaN,TEXT", "abc,TEXT"})
  void asConfigured(String text, TSDataType type) {
    InferredTypes configured =
        new InferredTypes(
            TSDataType.TEXT, TSDataType.INT32, TSDataType.INT64, TSDataType.FLOAT, TSDataType.TEXT);
    assertThat(configured.of(LiteralValue.ofText(text))).isEqualTo(type);
  }
}
