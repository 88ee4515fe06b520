package io.sluice.datanode.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.region.ApplyResult;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which writes add a measurement to a template that two databases share. */
class TemplateExtensionsTest {
  private static final String NEW_MEASUREMENT = "INSERT INTO root.a.d(time, x) VALUES (2, 1)";

  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  @BeforeEach
  void shareTemplate() throws StatusException {
    execute("root", "CREATE SCHEMA TEMPLATE t (s DOUBLE)");
    for (String database : List.of("root.a", "root.b")) {
      execute("root", "CREATE DATABASE " + database);
      execute("root", "SET SCHEMA TEMPLATE t TO " + database);
      execute("root", "INSERT INTO " + database + ".d(time, s) VALUES (1, 1)");
    }
    cluster.grant("ann", "root.a.**", Privilege.INSERT_TIMESERIES, Privilege.READ_TIMESERIES);
  }

  /** Returns the printed rows of the statement, or an empty text if it has none. */
  private String execute(String user, String sql) throws StatusException {
    return executor.execute(sql, new StatementContext(user, ZoneOffset.UTC))
            instanceof StatementResult.Rows rows
        ? PrintedTable.of(rows)
        : "";
  }

  private void assertUnchanged() throws StatusException {
    assertThat(execute("root", "SHOW NODES IN SCHEMA TEMPLATE t").lines()).hasSize(2);
    assertThat(execute("root", "SHOW TIMESERIES root.**")).doesNotContain(".x");
  }

  @ParameterizedTest
  @ValueSource(strings = {NEW_MEASUREMENT, "SELECT s INTO root.a.d(x) FROM root.a.d"})
  void aUserOfOneDatabaseCannotExtendIt(String sql) throws StatusException {
    assertThatThrownBy(() -> execute("ann", sql)).hasMessageContaining("UPDATE_TEMPLATE");
    assertUnchanged();
  }

  @Test
  void aBatchIsCheckedTooAndItsOtherDevicesAreWritten() throws StatusException {
    List<WriteOutcome> outcomes =
        executor.executeBatch(
            List.of(NEW_MEASUREMENT, "INSERT INTO root.a.e(time, s) VALUES (2, 1)"),
            new StatementContext("ann", ZoneOffset.UTC));
    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(803, 200);
    assertUnchanged();
  }

  @ParameterizedTest
  @CsvSource({"root.**, UPDATE_TEMPLATE", "root.b.**, INSERT_TIMESERIES"})
  void aFurtherPrivilegeAllowsIt(String path, Privilege privilege) throws StatusException {
    cluster.grant("ann", path, privilege);
    execute("ann", NEW_MEASUREMENT);
    assertThat(execute("root", "SHOW TIMESERIES root.**")).contains("root.a.d.x", "root.b.d.x");
  }

  @Test
  void aRowWithARejectedTimestampDoesNotExtendIt() throws StatusException {
    assertThatThrownBy(
            () -> execute("root", "INSERT INTO root.a.d(time, x) VALUES (1700000000000000000, 1)"))
        .hasMessageContaining("too large for milliseconds");
    assertUnchanged();
  }

  @Test
  void aWriteToAReadOnlyRegionDoesNotExtendIt() throws StatusException {
    for (FakeRegionAccess region : cluster.databases.get("root.a")) {
      region.beforeEach =
          () -> region.answerNext(new ApplyResult.Unavailable(StatusCode.READ_ONLY, "disk full"));
    }
    assertThatThrownBy(() -> execute("root", NEW_MEASUREMENT)).hasMessage("disk full");
    assertUnchanged();
  }
}
