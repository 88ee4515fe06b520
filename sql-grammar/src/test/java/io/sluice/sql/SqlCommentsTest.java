package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Statement;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlCommentsTest {
  private static final String QUERY = "SELECT a FROM root.db.d WHERE a > ";

  private static Statement parse(String sql) throws SqlException {
    return SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH);
  }

  @Test
  void aCommentIsNoSubtraction() throws SqlException {
    assertThat(parse(QUERY + "5 -- limit")).isEqualTo(parse(QUERY + "5"));
  }

  @Test
  void quotedTextHasNoComments() {
    String sql = "INSERT INTO root.a.`d--1`(time, s) VALUES (1, 'it''s -- /*'), (2, \"*/\")";
    assertThat(SqlComments.blank(sql)).isEqualTo(sql);
  }

  @Test
  void anErrorAfterACommentHasItsPosition() {
    assertThatThrownBy(() -> parse("/* a\nb */ SHOW ?")).hasMessageContaining("line 2:10");
  }

  @ParameterizedTest
  @CsvSource({
    "b--1, -- is ambiguous",
    "b --1, -- is ambiguous",
    "b--c, -- is ambiguous",
    "5 /* b, the comment is not closed",
    "b* -2, the star is ambiguous"
  })
  void textWithTwoMeaningsIsRejected(String value, String message) {
    assertThatThrownBy(() -> parse(QUERY + value)).hasMessageContaining(message);
  }

  @Test
  void aSemicolonBeforeEndIsABlank() throws Exception {
    String query =
        "CREATE CQ a BEGIN SELECT avg(v) INTO root.b.d(v) FROM root.a.d RAW GROUP BY (1h)";
    assertThat(SqlParser.split(query + "; /* ; */ end; FLUSH '; END'; ending"))
        .containsExactly(query + "          end", "FLUSH '; END'", "ending");
    assertThat(FormerDialect.fromCurrent(query + " END")).isPresent();
    assertThat(FormerDialect.fromCurrent(query + "; END")).isEmpty();
  }
}
