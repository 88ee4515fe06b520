package io.sluice.datanode.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.storage.region.Writes;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** Tests that existing series stay writable when regions reject new ones. */
class WritesAtSeriesLimitTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  private String counts() throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute("SELECT count(*) FROM root.x.**"))
        .replace(" ", "");
  }

  private void reachLimit() {
    cluster.databases.get("root.x").forEach(region -> region.schemaFull = true);
  }

  private void assertRejected(String sql) {
    assertThatThrownBy(() -> execute(sql)).hasMessageContaining("schema memory");
  }

  @Test
  void rowsKeepTheValuesOfExistingSeries() throws StatusException {
    execute("INSERT INTO root.x.d(time, s0) VALUES (1, 1)");
    reachLimit();

    assertRejected("INSERT INTO root.x.d(time, s0, s1) VALUES (2, 2, 2), (3, 3, 3)");
    assertRejected("INSERT INTO root.x.other(time, s0) VALUES (2, 2)");

    assertThat(counts()).isEqualTo("|count(root.x.d.s0)|\n|3|\n");
  }

  @Test
  void aTabletKeepsTheColumnsOfExistingSeries() throws StatusException {
    PointWriter writer = cluster.writer();
    writer.writeTablet(Writes.tablet("root.x.d", 0, 1, 1)).orThrow();
    reachLimit();

    WriteOutcome outcome = writer.writeTablet(Writes.tablet("root.x.d", 1, 4, 3));

    assertThat(outcome.code()).isEqualTo(StatusCode.SERIES_LIMIT);
    assertThat(counts()).isEqualTo("|count(root.x.d.s0)|\n|5|\n");
  }

  @Test
  void aTemplateThatCannotGrowDoesNotBlockItsDevices() throws StatusException {
    execute("CREATE DATABASE root.x");
    execute("CREATE SCHEMA TEMPLATE t (s0 DOUBLE)");
    execute("SET SCHEMA TEMPLATE t TO root.x");
    execute("INSERT INTO root.x.d(time, s0) VALUES (1, 1)");
    reachLimit();

    assertRejected("ALTER SCHEMA TEMPLATE t ADD (s1 DOUBLE)");
    assertRejected("INSERT INTO root.x.other(time, s0) VALUES (2, 2)");
    execute("INSERT INTO root.x.d(time, s0) VALUES (2, 2)");
    assertRejected("INSERT INTO root.x.d(time, s0, s2) VALUES (3, 3, 3)");

    assertThat(counts()).isEqualTo("|count(root.x.d.s0)|\n|3|\n");
  }

  @Test
  void writeThatIsRejectedDoesNotExtendItsTemplate() throws StatusException {
    execute("CREATE DATABASE root.x");
    execute("CREATE SCHEMA TEMPLATE t (s0 DOUBLE)");
    execute("SET SCHEMA TEMPLATE t TO root.x");
    execute("INSERT INTO root.x.d(time, s0) VALUES (1, 1)");
    reachLimit();

    assertRejected("INSERT INTO root.x.d(time, s0, added) VALUES (2, 2, 2)");
    assertRejected("INSERT INTO root.x.other(time, added) VALUES (2, 2)");

    assertThat(PrintedTable.of((StatementResult.Rows) execute("SHOW NODES IN SCHEMA TEMPLATE t")))
        .contains("s0")
        .doesNotContain("added");
  }
}
