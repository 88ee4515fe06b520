package io.sluice.datanode.rights;

import static io.sluice.common.rights.Privilege.EXTEND_TEMPLATE;
import static io.sluice.common.rights.Privilege.MANAGE_DATABASE;
import static io.sluice.common.rights.Privilege.READ_DATA;
import static io.sluice.common.rights.Privilege.READ_SCHEMA;
import static io.sluice.common.rights.Privilege.SYSTEM;
import static io.sluice.common.rights.Privilege.WRITE_DATA;
import static io.sluice.common.rights.Privilege.WRITE_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.PathGrant;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The privileges of IoTDB 1.3 and later, and the statements that grant them. */
class ModernPrivilegesTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  @BeforeEach
  void write() throws Exception {
    as("root", "INSERT INTO root.a.d(time, s, t) VALUES (1, 1, 2)");
    as("root", "INSERT INTO root.b.d(time, s, t) VALUES (1, 1, 2)");
  }

  private StatementResult as(String user, String sql) throws StatusException {
    return executor.execute(sql, new StatementContext(user, ZoneOffset.UTC));
  }

  private String rows(String sql) throws Exception {
    return PrintedTable.of((StatementResult.Rows) as("ann", sql)).replaceAll("\\| +", "|");
  }

  private void lacks(String sql, String privilege) {
    assertThatThrownBy(() -> as("ann", sql))
        .isInstanceOfSatisfying(StatusException.class, e -> assertThat(e.code()).isEqualTo(803))
        .hasMessageContaining("please add privilege " + privilege);
  }

  @Test
  void pointsAndSchemaAreReadWithSeparatePrivileges() throws Exception {
    cluster.grant("ann", "root.a.**", READ_DATA);
    cluster.grant("ann", "root.b.**", READ_SCHEMA);
    assertThat(rows("SELECT ** FROM root")).contains("root.a.d.s").doesNotContain("root.b");
    assertThat(rows("SHOW TIMESERIES")).contains("root.b.d.s").doesNotContain("root.a");
    assertThat(rows("SHOW DATABASES")).contains("root.b").doesNotContain("root.a");
    lacks("SELECT s FROM root.b.d", "READ_DATA on root.b.d.s");
  }

  @Test
  void aTimeConditionListsOnlySeriesWhosePointsMayBeRead() throws Exception {
    cluster.grant("ann", "root.**", READ_SCHEMA);
    assertThat(rows("SHOW DEVICES WHERE time > 0")).doesNotContain("root.");
    cluster.grant("ann", "root.a.**", READ_DATA);
    assertThat(rows("SHOW DEVICES WHERE time > 0")).contains("root.a.d").doesNotContain("root.b");
  }

  @Test
  void aWriteCreatesNothingWithoutThePrivilegeForIt() throws Exception {
    cluster.grant("ann", "root.**", WRITE_DATA);
    as("ann", "INSERT INTO root.a.d(time, s) VALUES (2, 1)");
    as("ann", "SELECT s INTO root.a.d(t) FROM root.b.d");
    as("ann", "DELETE FROM root.a.d.s");
    lacks("INSERT INTO root.a.d(time, s, u) VALUES (2, 1, 1)", "WRITE_SCHEMA on root.a.d.u");
    lacks("SELECT s INTO root.a.e(::) FROM root.b.d", "WRITE_SCHEMA on root.a.e.*");
    lacks("DROP TIMESERIES root.a.d.s", "WRITE_SCHEMA on root.a.d.s");

    cluster.grant("ann", "root.**", WRITE_SCHEMA);
    as("ann", "INSERT INTO root.a.d(time, s, u) VALUES (2, 1, 1)");
    lacks("INSERT INTO root.c.d(time, s) VALUES (2, 1)", "MANAGE_DATABASE");
    lacks("CREATE TIMESERIES root.c.d.s INT32", "MANAGE_DATABASE");
    assertThat(cluster.databases).doesNotContainKey("root.c");

    cluster.grant("ann", "root.**", MANAGE_DATABASE);
    as("ann", "INSERT INTO root.c.d(time, s) VALUES (2, 1)");
  }

  @Test
  void writeSchemaChangesSeriesButNotPoints() throws Exception {
    cluster.grant("ann", "root.a.**", WRITE_SCHEMA);
    as("ann", "CREATE TIMESERIES root.a.d.u INT32");
    as("ann", "ALTER TIMESERIES root.a.d.u ADD TAGS k=v");
    as("ann", "DROP TIMESERIES root.a.d.u");
    as("ann", "SET TTL TO root.a 5ms");
    lacks("SET TTL TO root.b 5ms", "WRITE_SCHEMA on root.b.**");
    lacks("INSERT INTO root.a.d(time, s) VALUES (2, 1)", "WRITE_DATA");
    lacks("DELETE FROM root.a.d.s", "WRITE_DATA");
  }

  @Test
  void systemGivesNoAccessToPoints() throws Exception {
    cluster.grant("ann", "root.**", SYSTEM);
    as("ann", "FLUSH");
    lacks("SELECT s FROM root.a.d", "READ_DATA");
    lacks("CREATE PIPE p TO s", "USE_PIPE, and READ_DATA on root.**");
    lacks("LOAD '/a.tsfile'", "WRITE_DATA");
    lacks("LOAD CONFIGURATION", "MAINTAIN");
    lacks("CREATE USER bob 'x'", "MANAGE_USER");
  }

  @Test
  void templatesFollowThePrivilegesOfTheirPaths() throws Exception {
    as("root", "CREATE DEVICE TEMPLATE mine (s DOUBLE)");
    as("root", "CREATE DEVICE TEMPLATE other (s DOUBLE)");
    as("root", "SET DEVICE TEMPLATE mine TO root.a.t");
    as("root", "SET DEVICE TEMPLATE mine TO root.b.t");
    as("root", "SET DEVICE TEMPLATE other TO root.b.u");
    as("root", "INSERT INTO root.b.t(time, s) VALUES (1, 1)");
    cluster.grant("ann", "root.a.**", WRITE_DATA);
    lacks("INSERT INTO root.a.t(time, s) VALUES (1, 1)", "WRITE_SCHEMA on root.a.t.*");

    cluster.grant("ann", "root.a.**", WRITE_SCHEMA);
    as("ann", "CREATE TIMESERIES USING DEVICE TEMPLATE ON root.a.t");
    assertThat(rows("SHOW DEVICE TEMPLATES")).isEqualTo("|TemplateName|\n|mine|\n");
    assertThat(rows("SHOW NODES IN DEVICE TEMPLATE other")).doesNotContain("DOUBLE");
    assertThat(rows("SHOW PATHS SET DEVICE TEMPLATE mine")).isEqualTo("|Paths|\n|root.a.t|\n");
    assertThat(rows("SHOW PATHS USING DEVICE TEMPLATE mine")).isEqualTo("|Paths|\n|root.a.t|\n");
    lacks("DEACTIVATE DEVICE TEMPLATE FROM root.b.t", "WRITE_SCHEMA on root.b.t.*");
    lacks("INSERT INTO root.a.t(time, more) VALUES (1, 1)", "EXTEND_TEMPLATE");

    cluster.grant("ann", "root.**", EXTEND_TEMPLATE);
    as("ann", "INSERT INTO root.a.t(time, more) VALUES (1, 1)");
  }

  @Test
  void aGrantOptionCoversOnlyItsPrivilegeAndPattern() throws Exception {
    cluster.grant("ann", "root.a.**", WRITE_DATA);
    cluster
        .users
        .get(0)
        .addToGrants(new PathGrant("root.a.**", Set.of("READ_DATA WITH GRANT OPTION")));
    as("ann", "GRANT READ_DATA ON root.a.d.* TO ROLE r WITH GRANT OPTION");
    lacks("GRANT READ_DATA ON root.** TO ROLE r", "SECURITY, or READ_DATA on root.**");
    lacks("GRANT READ ON root.a.** TO ROLE r", "SECURITY, or READ_SCHEMA");
    lacks("REVOKE WRITE_DATA ON root.a.** FROM ROLE r", "SECURITY, or WRITE_DATA");
    assertThat(cluster.configNode.changes)
        .containsExactly("grant [READ_DATA] on [root.a.d.*] role r");
    assertThat(rows("LIST PRIVILEGES OF USER ann"))
        .isEqualTo(
            "|role|privilege|\n||root.a.** : WRITE_DATA|\n||root.a.** : READ_DATA WITH GRANT OPTION|\n");
  }

  @Test
  void aRevokeWarnsOfAGrantThatStillAllowsTheAccess() throws Exception {
    cluster.grant("ann", "root.**", Privilege.READ_TIMESERIES);
    assertThat(
            ((StatementResult.Done) as("root", "REVOKE READ_DATA ON root.a.** FROM USER ann"))
                .note())
        .startsWith("ann still has [READ_TIMESERIES] on root.**");
    assertThat(
            ((StatementResult.Done) as("root", "REVOKE WRITE ON root.a.** FROM USER ann")).note())
        .isEmpty();
  }

  @Test
  void invalidGrantsDoNotReachTheConfigNode() {
    assertThatThrownBy(() -> as("root", "GRANT READ, system ON root.a.** TO USER ann"))
        .hasMessage("[SYSTEM] can only be set on path: root.**");
    assertThatThrownBy(() -> as("root", "GRANT FLY ON root.** TO USER ann"))
        .hasMessageStartingWith("No such privilege FLY");
    cluster.features = new ClusterFeatures(2, List.of());
    assertThatThrownBy(() -> as("root", "GRANT READ ON root.** TO USER ann"))
        .hasMessageContaining("level 3 is required");
    assertThat(cluster.configNode.changes).isEmpty();
  }
}
