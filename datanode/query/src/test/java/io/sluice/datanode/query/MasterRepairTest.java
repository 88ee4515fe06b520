package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a sensor's rows with reference data; one value is an outlier. */
class MasterRepairTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void rows() throws StatusException {
    cluster.execute(
        "insert into root.p.a(time, s, t, m, n) values (1, 10, 1, 10, 1), (2, 11, 2, 11, 2),"
            + " (3, 90, 3, 12, 3), (4, 13, 4, 13, 4), (5, 14.2, 5, 14, 5)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "s, t, m, n, 'omega'='2', 'eta'='2', 'k'='3' > 1 10;2 11;3 12;4 13;5 14",
        "s, t, m, n, 'omega'='2', 'eta'='2', 'k'='3', 'output_column'='2' > 1 1;2 2;3 3;4 4;5 5",
      })
  void aRowIsReplacedByTheNearestThatFitsToThoseBefore(String call, String expected)
      throws StatusException {
    String rows = cluster.ask("select master_repair(" + call + ") from root.p.a");
    assertThat(rows.substring(rows.indexOf(";|") + 2).replace("|;|", ";").replace("|", " ").strip())
        .isEqualTo(expected.replaceAll(" (\\d+)(;|$)", " $1.0$2"));
  }

  @Test
  void whatItCannotRepairIsRefused() {
    assertThatThrownBy(() -> cluster.ask("select master_repair(s, t, m) from root.p.a"))
        .hasMessageContaining("the same number of series with master data");
    assertThatThrownBy(
            () -> cluster.ask("select master_repair(s, m, 'output_column'='2') from root.p.a"))
        .hasMessageContaining("an output_column from 1 to 1");
  }
}
