package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Statement;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A product without blanks is one word to the lexer, which must not lose its rest at the end. */
class FinalProductTest {
  private static Statement parse(String sql) throws SqlException {
    return SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b*2", "b*c", "2*b", "b*c*d", "b*c*d*2", "(b+1)*2", "1.5*2", "`b`*2"})
  void conditionKeepsItsLastFactor(String product) throws SqlException {
    String query = "SELECT a FROM root.db.d WHERE a > ";
    assertThat(parse(query + product)).isEqualTo(parse(query + product.replace("*", " * ")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE DATABASE root.site*1",
        "DELETE TIMESERIES root.db.d.a*b",
        "DELETE FROM root.db.d.a*b",
        "DROP USER ann*2",
        "SET TTL TO root.db 1000*60",
        "SELECT a FROM root.db.d LIMIT 10*2"
      })
  void statementThatCannotEndInAProductIsRefused(String sql) {
    assertThatThrownBy(() -> parse(sql)).isInstanceOf(SqlException.class);
  }

  @Test
  void rewrittenTextsKeepTheirLastFactor() throws SqlException {
    String sql = "SELECT a FROM root.db.d WHERE a > b*2";
    assertThat(SqlParser.split("FLUSH; " + sql)).containsExactly("FLUSH", sql);
    assertThat(QueryText.of(sql)).hasToString(sql);
    assertThat(SqlParser.encloseCondition("a > b*2")).isEqualTo("(a > b*2)");
  }
}
