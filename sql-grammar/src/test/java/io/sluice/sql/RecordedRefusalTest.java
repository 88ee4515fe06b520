package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.refusal.SqlException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Refusals as a server of this protocol gave them: code, line, column and text. Lists of expected
 * tokens are cut off; they are the grammar's own.
 */
class RecordedRefusalTest {
  private static final ZoneId ZONE = ZoneId.of("Z");
  private static final long NOW_MS = 1795410160254L;
  private static final String PREFIX = "Error occurred while parsing SQL to physical plan: line ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          SHOW PIPESINKTYPES                                      | 1:5 no viable alternative at input 'SHOW PIPESINKTYPES'
          CREATE PIPESINK s AS IoTDB ip='127.0.0.1', port=6668    | 1:27 mismatched input 'ip' expecting {<EOF>, ';'}
          CREATE PIPESINK badip3 AS IoTDB (ip=127.0.0.1,port=667) | 1:45 mismatched input ',' expecting
          CREATE PIPESINK empty AS IoTDB ()                       | 1:32 mismatched input ')' expecting
          CREATE PIPESINK AS IoTDB                                | 1:19 missing AS at 'IoTDB'
          CREATE PIPE TO my_iotdb                                 | 1:15 missing TO at 'my_iotdb'
          CREATE PIPE pa my_iotdb                                 | 1:15 missing TO at 'my_iotdb'
          CREATE PIPE 123 TO my_iotdb                             | 1:12 extraneous input '123' expecting {ID, QUOTED_ID}
          START PIPE                                              | 1:10 mismatched input '<EOF>' expecting {ID, QUOTED_ID}
          STOP                                                    | 1:4 no viable alternative at input 'STOP'
          bogus statement                                         | 1:0 mismatched input 'bogus' expecting
          """)
  void syntax(String sql, String recorded) {
    SqlException refusal = refusal(sql);
    assertThat(refusal.code()).isEqualTo(700);
    assertThat(refusal).hasMessageStartingWith(PREFIX + recorded);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          select ** from root where s1>=3                    | s1>=3 filters by value
          select ** from root where time>=1 and s1>=3        | filters by value
          select ** from root where time>=1 or time>=2       | is not one time range
          select ** from root where not time>=1              | is not one time range
          select ** from root where time!=1                  | is not one time range
          select ** from root where time>=5 and time<5       | matches no timestamp
          select ** from root where time>='yyyy'             | yyyy
          select count(s0) from root                         | count(s0) is not a path
          select now() from root                             | now() is not a path
          select a + b from root                             | a + b is not a path
          select ** as x from root                           | cannot rename
          select root.a.b from root                          | starts with root
          select * from root                                 | root.* is too short
          select ** from root order by time                  | Remove order by time
          select ** from root group by level = 1             | Remove group by level = 1
          select last ** from root                           | Remove LAST
          """)
  void inAPipe(String select, String cause) {
    SqlException refusal = refusal("CREATE PIPE pa TO my_iotdb FROM (" + select + ")");
    assertThat(refusal.code()).isEqualTo(701);
    assertThat(refusal)
        .hasMessageStartingWith("Not support for this sql in pipe. ")
        .hasMessageContaining(cause);
  }

  @Test
  void aSelectionOverItsLimits() {
    String columns = "select " + "s,".repeat(500) + "s from root.a, root.b";
    assertThat(refusal("CREATE PIPE p TO s FROM (" + columns + ")"))
        .hasMessageContaining("1002 patterns (columns times FROM paths), and the limit is 1000");
    String longPath = "select " + "s,".repeat(500) + "s from root." + "a".repeat(200);
    assertThat(refusal("CREATE PIPE p TO s FROM (" + longPath + ")"))
        .hasMessageContaining("more than 100000 characters");
  }

  @ParameterizedTest
  @CsvSource({"select now() from root.vehicle.d0", "'select s0, now() from root.vehicle.d0'"})
  void constantColumn(String sql) {
    SqlException refusal = refusal(sql);
    assertThat(refusal.code()).isEqualTo(701);
    assertThat(refusal).hasMessage("Constant operand is not allowed: " + NOW_MS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          insert into root.a(time,s) values(1,2,oops)   | 1:38 no viable alternative at input '(1,2,oops'
          insert into root.a(time,s) values(1,2),(3     | 1:41 no viable alternative at input '(3'
          insert into root.a(time,s) values(1,?)        | 1:36 token recognition error at: '?'
          insert into root.a(time,s,t) values(1,2;      | 1:39 no viable alternative at input '(1,2;'
          select s from root.a group 1                  | 1:27 mismatched input '1' expecting BY
          """)
  void anErrorInsideARowOrClauseIsNotTakenForItsMeaning(String sql, String expected) {
    assertThat(refusal(sql)).hasMessageStartingWith(PREFIX + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          CREATE USER 'hush'                                  | 1:12 mismatched input '***' expecting
          create user sue hush                                | 1:16 mismatched input '***' expecting
          create user sue identified by 'hush'                | 1:16 mismatched input '***' expecting
          ALTER USER sue 'hush'                               | 1:15 mismatched input '***' expecting SET
          ALTER USER sue SET PASSWORD = 'hush'                | 1:28 extraneous input '=' expecting
          ALTER USER sue SET PASSWORD `hush`                  | 1:28 mismatched input '***' expecting
          CREATE USER sue 'hush                               | 1:16 token recognition error at: '***'
          CREATE PIPESINK s AS IoTDB (user='u', password 'h') | 1:47 missing '=' at '***'
          """)
  void aPasswordInTheWrongPlaceIsNotRepeated(String sql, String expected) {
    assertThat(refusal(sql)).hasMessageStartingWith(PREFIX + expected);
  }

  @Test
  void aTextBesideTheTimeIsRefusedAsADate() {
    assertThat(refusal("select s from root.a where time > '2013-13-40'"))
        .hasMessageStartingWith("Input time format 2013-13-40 error. Input like yyyy-MM-dd");
  }

  @Test
  void linesAreCounted() {
    SqlException refusal = refusal("select s1\n  from root.d\n  only time > 1");
    assertThat(refusal).hasMessage(PREFIX + "3:2 mismatched input 'only' expecting {<EOF>, ';'}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          selct s from root.a                  | 1:0 mismatched input 'selct' expecting SELECT
          select s form root.a                 | 1:9 mismatched input 'form' expecting FROM
          select s from root.a wher time > 1   | 1:21 mismatched input 'wher' expecting WHERE
          select `𝒳` from root.a gruop by (1d) | 1:23 mismatched input 'gruop' expecting GROUP
          show database                        | 1:5 no viable alternative at input 'show database' expecting DATABASES
          list users                           | 1:5 no viable alternative at input 'list users' expecting USER
          insert into root.a(time,s) vales(1,2)| 1:27 mismatched input 'vales' expecting VALUES
          """)
  void ofAMistypedKeywordOnlyThatOneIsNamed(String sql, String expected) {
    assertThat(refusal(sql)).hasMessage(PREFIX + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          stop everything    | 1:5 no viable alternative at input 'stop everything' expecting {PIPE, PIPESERVER, SENDER, TASK, TRIGGER}
          show schema things | 1:12 no viable alternative at input 'show schema things' expecting {REGIONS, TEMPLATES}
          """)
  void whatCouldHaveStoodThereIsNamed(String sql, String expected) {
    assertThat(refusal(sql)).hasMessage(PREFIX + expected);
  }

  private static SqlException refusal(String sql) {
    return catchThrowableOfType(
        SqlException.class,
        () ->
            SqlParser.parse(
                sql, new TimeBase(ZONE, TimePrecision.MILLISECOND), Instant.ofEpochMilli(NOW_MS)));
  }
}
