package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Functions of the values of single rows, and what they may be given. */
class RowFunctionsTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  /** The values, with bars between those of a row. */
  private String ask(String columns) throws StatusException {
    return PrintedTable.of(
            (StatementResult.Rows) cluster.execute("select " + columns + " from root.p.a"))
        .replace(" ", "")
        .lines()
        .skip(1)
        .map(line -> line.replaceAll("^\\|[^|]+\\||\\|$", ""))
        .reduce((all, one) -> all + " " + one)
        .orElse("");
  }

  private void refused(String columns, String text) {
    assertThatThrownBy(() -> cluster.execute("select " + columns + " from root.p.a"))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }

  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.a.x DOUBLE");
    cluster.execute("create timeseries root.p.a.t TEXT");
    cluster.execute("insert into root.p.a(time,n,x,t) values(1,1,1.5,'one'),(2,2,null,'two')");
    cluster.execute("insert into root.p.a(time,n,x,t) values(3,null,3.5,'three'),(6,6,6.5,'six')");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "sqrt(n * n), abs(-n), round(x / 3, 1) > 1.0|1|0.5 2.0|2|null null|null|1.2 6.0|6|2.2",
        "upper(t), length(t), substring(t from 2 for 2), substr(t, 'end'='1') >"
            + " ONE|3|ne|o TWO|3|wo|t"
            + " THREE|5|hr|t SIX|3|ix|s",
        "substring(t, 3), replace(t, 'o', '0') as a, concat(t, 'target1'='!') as b >"
            + " e|0ne|one! o|tw0|two! ree|three|three! x|six|six!",
        "string_contains(t, 's'='o'), startswith(t, 'target'='t'), locate(t, 'target'='e') >"
            + " true|false|2 true|true|-1 false|true|3 false|false|-1",
        "string_matches(t, 'regex'='t.*') as m, strcmp(t, t) as c >"
            + " false|0 true|0 true|0 false|0",
        "cast(n as TEXT), cast(x as INT32), cast(n as BOOLEAN) > 1|2|true 2|null|true null|4|null"
            + " 6|7|true",
        "diff(n), diff(x, 'ignoreNull'='false'), n > null|null|1 1.0|null|2 null|null|null"
            + " 4.0|3.0|6",
        "difference(n), time_difference(n), derivative(n) > 1|1|1.0 4|4|1.0",
        "on_off(n, 'threshold'='2'), in_range(n, 'lower'='1', 'upper'='2') > false|true true|true"
            + " true|false",
      })
  void functionsOfRows(String columns, String values) throws Exception {
    assertThat(ask(columns)).isEqualTo(values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "concat(t, u) > oneb twob three six null",
        "concat(t, u, 'target1'='!') > oneb! twob! three! six! null",
        "concat(t, 'k', 'target1'='!') > onek! twok! threek! sixk! k!",
        "concat('k', t), strcmp(t, 'six'), strcmp('two', t) >"
            + " kone|-4|5 ktwo|1|0 kthree|1|15 ksix|0|1 k|null|null",
      })
  void missingTextsAndConstants(String columns, String values) throws Exception {
    cluster.execute("create timeseries root.p.a.u TEXT");
    cluster.execute("insert into root.p.a(time,u) values(1,'b'),(2,'b')");
    cluster.execute("insert into root.p.a(time,n) values(7,7)");
    assertThat(ask(columns + ", n is null or time > 0"))
        .isEqualTo(values.replaceAll("(?= |$)", "|true"));
  }

  @ParameterizedTest
  @CsvSource({
    "'sin(n, 3)', 'takes 1 argument, not 2'",
    "'sum(n, 3)', 'takes 1 argument, not 2'",
    "'upper(t, ''a'')', 'takes 1 argument, not 2'",
    "'round(n, 1, 2)', 'takes 1 argument, not 2'",
    "'concat(t, 1)', 'takes TEXT, not INT64'",
    "'top_k(n, 1, ''k''=''2'')', 'takes 1 argument, not 2'",
  })
  void noArgumentIsPassedOver(String columns, String text) {
    refused(columns, text);
  }

  @Test
  void whatHasNoPlaceInATypeEndsTheQuery() throws Exception {
    StatementResult.Rows rows =
        (StatementResult.Rows) cluster.execute("select cast(t as INT64) from root.p.a");
    assertThatThrownBy(() -> PrintedTable.of(rows)).hasMessage("one is not a valid INT64");
    cluster.execute("insert into root.p.a(time,t) values(9,'4e999')");
    StatementResult.Rows tooLarge =
        (StatementResult.Rows)
            cluster.execute("select cast(t as DOUBLE) from root.p.a where time = 9");
    assertThatThrownBy(() -> PrintedTable.of(tooLarge)).hasMessage("4e999 is not a valid DOUBLE");
    refused("sin(t)", "function [SIN] only supports numeric data types");
    refused("cast(t as NOTHING)", "knows no type NOTHING");
  }
}
