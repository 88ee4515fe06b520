package io.sluice.datanode.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.sql.expression.Literal;
import io.sluice.storage.point.SeriesKey;
import java.nio.charset.StandardCharsets;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiteralValueTest {
  private static final SeriesKey SERIES = new SeriesKey("root.d", "s");

  @ParameterizedTest
  @CsvSource({
    "BOOLEAN,TRUE", "BOOLEAN,0", "INT32,-2147483648", "INT64,9223372036854775807", "FLOAT,1e3",
    "DOUBLE,NaN", "TEXT,12", "STRING,true", "DATE,2024-02-29", "TIMESTAMP,1"
  })
  void valuesFitTheirSeries(TSDataType type, String text) throws Exception {
    assertThat(LiteralValue.as(type, new Literal.Untyped(text), SERIES, TimeBase.UTC_MS))
        .isInstanceOf(
            switch (type) {
              case BOOLEAN -> Boolean.class;
              case INT32, DATE -> Integer.class;
              case INT64, TIMESTAMP -> Long.class;
              case FLOAT -> Float.class;
              case DOUBLE -> Double.class;
              default -> Binary.class;
            });
  }

  @ParameterizedTest
  @CsvSource({
    "BOOLEAN,2", "INT32,2147483648", "INT32,1.0", "INT64,9223372036854775808", "INT64,abc",
    "FLOAT,1e39", "FLOAT,true", "DOUBLE,1e309", "DATE,2023-02-29", "DATE,yesterday",
    "TIMESTAMP,now", "DOUBLE,72F"
  })
  void othersAreRefusedByName(TSDataType type, String text) {
    assertThatThrownBy(
            () -> LiteralValue.as(type, new Literal.Untyped(text), SERIES, TimeBase.UTC_MS))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("registered " + type + " of root.d.s");
  }

  @Test
  void datesAreTakenAsWritten() throws Exception {
    Literal day = new Literal.Time(0, "2024-05-01");
    assertThat(LiteralValue.as(TSDataType.DATE, day, SERIES, TimeBase.UTC_MS))
        .isEqualTo(20_240_501);
    assertThat(LiteralValue.as(TSDataType.INT64, day, SERIES, TimeBase.UTC_MS)).isEqualTo(0L);
    assertThat(LiteralValue.as(TSDataType.TEXT, new Literal.Text("ü"), SERIES, TimeBase.UTC_MS))
        .isEqualTo(new Binary("ü", StandardCharsets.UTF_8));
  }
}
