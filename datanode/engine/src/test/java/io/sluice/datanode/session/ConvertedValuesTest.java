package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.write.WriteOutcome;
import java.time.ZoneOffset;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Values that the session converts to the type of their series keep their content. */
class ConvertedValuesTest extends SessionFixture {
  private String ask(String sql) throws StatusException {
    StatementResult result =
        cluster.executor().execute(sql, new StatementContext("root", ZoneOffset.UTC));
    return PrintedTable.of((StatementResult.Rows) result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
                    | X'FF01'             | 0xff01
          BLOB      | X'FF01'             | 0xff01
          BLOB      | TRUE                | 0x54525545
          TEXT      | X'FF01'             | X'FF01'
                    | X'F'                | X'F'
          TEXT      | TRUE                | TRUE
                    | TRUE                | true
          STRING    | ^ 007 ^             | ^ 007 ^
          INT64     | 9007199254740993    | 9007199254740993
          DATE      | 2024-02-29          | 2024-02-29
          TIMESTAMP | 1970-01-01 01:00:05 | 5000
          """)
  void aStringIsStoredAsItsSeriesRequires(String type, String sent, String stored)
      throws StatusException {
    if (type != null) {
      execute(root, "create timeseries root.db.d.s " + type);
    }
    root.setZone(ZoneOffset.ofHours(1));

    List<WriteOutcome> outcomes =
        root.writer()
            .writeTextRows(1, i -> new TextRow("root.db.d", false, 1, List.of("s"), List.of(sent)));

    assertThat(outcomes).allMatch(WriteOutcome::done);
    assertThat(ask("select last s from root.db.d")).contains(stored + "|");
  }

  @ParameterizedTest
  @EnumSource(names = {"BLOB", "TEXT"})
  void bytesSurviveTheConversionOfAnotherColumn(TSDataType sentAs) throws StatusException {
    execute(root, "create timeseries root.db.d.b BLOB");
    execute(root, "create timeseries root.db.d.n INT32");
    TypedRow row =
        new TypedRow(
            "root.db.d",
            false,
            1,
            List.of("b", "n"),
            List.of(sentAs, TSDataType.DOUBLE),
            List.of(new Binary(new byte[] {-1, 1}), 7.0));

    assertThat(root.writer().writeRowsConverting(1, i -> row)).allMatch(WriteOutcome::done);

    assertThat(ask("select last * from root.db.d")).contains("0xff01|", " 7|");
  }

  @Test
  void theStringNullIsNoPointUnlessTheSeriesHoldsText() throws StatusException {
    execute(root, "create aligned timeseries root.db.d(n INT32, t TEXT)");
    TextRow row = new TextRow("root.db.d", true, 1, List.of("n", "t"), List.of("null", "null"));

    assertThat(root.writer().writeTextRows(1, i -> row)).allMatch(WriteOutcome::done);

    assertThat(ask("select last * from root.db.d"))
        .contains("root.db.d.t")
        .doesNotContain("root.db.d.n");
  }
}
