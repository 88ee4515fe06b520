package io.sluice.datanode.rights;

import static io.sluice.common.rights.Privilege.CREATE_DATABASE;
import static io.sluice.common.rights.Privilege.DELETE_DATABASE;
import static io.sluice.common.rights.Privilege.DELETE_TIMESERIES;
import static io.sluice.common.rights.Privilege.INSERT_TIMESERIES;
import static io.sluice.common.rights.Privilege.LIST_USER;
import static io.sluice.common.rights.Privilege.READ_TIMESERIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.PathGrant;
import io.sluice.common.rpc.RoleInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.AuditLog;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users see and do who may not do everything. */
class UserRightsTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  @BeforeEach
  void write() throws Exception {
    for (String database : List.of("root.a", "root.b")) {
      as("root", "CREATE DATABASE " + database);
      as("root", "INSERT INTO " + database + ".d(time, s, t) VALUES (1, 1, 2)");
    }
  }

  private StatementResult as(String user, String sql) throws StatusException {
    return executor.execute(sql, new StatementContext(user, ZoneOffset.UTC));
  }

  private String ann(String sql) throws Exception {
    return PrintedTable.of((StatementResult.Rows) as("ann", sql)).replace(" ", "");
  }

  private String refusal(String sql) {
    StatusException refusal = catchThrowableOfType(StatusException.class, () -> as("ann", sql));
    assertThat(refusal).as(sql).isNotNull();
    return refusal.code() + ": " + refusal.getMessage();
  }

  @Test
  void anExportDoesNotRevealGapSeriesThatItsUserMayNotRead() throws Exception {
    as("root", "INSERT INTO root.a(time, @online) VALUES (1, true)");
    cluster.grant("ann", "root.a.d.**", READ_TIMESERIES);
    var context =
        new StatementContext(
            Account.named("ann"),
            ZoneOffset.UTC,
            zone -> {},
            failure -> {},
            new AuditLog("ann", "this node"),
            /* passwordSent= */ true,
            /* exports= */ true);
    String sql = "SELECT s FROM root.a.d";

    assertThat(catchThrowableOfType(StatusException.class, () -> executor.execute(sql, context)))
        .hasMessageContaining("--no-gaps");

    cluster.grant("ann", "root.a.**", READ_TIMESERIES);
    assertThat(PrintedTable.of((StatementResult.Rows) executor.execute(sql, context)))
        .contains("root.a.@online");
  }

  @Test
  void aQueryAnswersWhatMayBeRead() throws Exception {
    cluster.grant("ann", "root.a.**", READ_TIMESERIES);
    cluster.grant("ann", "root.b.d.t", READ_TIMESERIES);
    assertThat(ann("SELECT ** FROM root"))
        .startsWith("|Time|root.a.d.s|root.a.d.t|root.b.d.t|\n|1970");
    assertThat(ann("SELECT count(*) FROM root.*.*"))
        .isEqualTo("|count(root.a.d.s)|count(root.a.d.t)|count(root.b.d.t)|\n|1|1|1|\n");
    assertThat(ann("SELECT LAST * FROM root.b.d"))
        .contains("root.b.d.t")
        .doesNotContain("root.b.d.s");
    assertThat(refusal("SELECT s FROM root.b.d"))
        .isEqualTo(
            "803: No permissions for this operation, please add privilege READ_TIMESERIES on"
                + " root.b.d.s");
    assertThat(refusal("SELECT t FROM root.b.d WHERE s > 0")).startsWith("803");
  }

  @Test
  void theSchemaIsShownAsFarAsItMayBeRead() throws Exception {
    as("root", "CREATE DATABASE root.c");
    cluster.grant("ann", "root.a.d.s", READ_TIMESERIES);
    assertThat(ann("SHOW DATABASES")).contains("root.a").doesNotContain("root.b", "root.c");
    assertThat(ann("COUNT DATABASES")).isEqualTo("|count|\n|1|\n");
    assertThat(ann("SHOW ALL TTL")).isEqualTo("|Database|TTL|\n|root.a|null|\n");
    assertThat(ann("COUNT TIMESERIES")).isEqualTo("|count(timeseries)|\n|1|\n");
    assertThat(ann("SHOW DEVICES"))
        .isEqualTo("|Device|IsAligned|Template|TTL(ms)|\n|root.a.d|false|null|INF|\n");
    assertThat(ann("SHOW CHILD PATHS root"))
        .isEqualTo("|ChildPaths|NodeTypes|\n|root.a|DATABASE|\n");
    assertThat(ann("COUNT NODES root.** LEVEL=1")).isEqualTo("|count(nodes)|\n|1|\n");
    assertThat(refusal("SHOW TIMESERIES root.b.**")).startsWith("803");
    assertThat(refusal("SHOW REGIONS")).startsWith("803");
  }

  @Test
  void whatIsWrittenOrDeletedMustBeAllowedAsAWhole() throws Exception {
    cluster.grant("ann", "root.a.**", INSERT_TIMESERIES, DELETE_TIMESERIES);
    as("ann", "INSERT INTO root.a.d(time, s, u) VALUES (2, 1, 1)");
    as("ann", "DELETE FROM root.a.d.s WHERE time = 2");
    int entries = cluster.entries(LogEntry.class).size();
    assertThat(refusal("INSERT INTO root.b.d(time, s) VALUES (2, 1)"))
        .endsWith("please add privilege INSERT_TIMESERIES on root.b.d.s");
    assertThat(refusal("DELETE FROM root.**")).endsWith("DELETE_TIMESERIES on root.**");
    assertThat(refusal("DELETE TIMESERIES root.a.**, root.b.d.s")).startsWith("803");
    assertThat(refusal("SELECT ** FROM root")).startsWith("803");
    assertThat(cluster.entries(LogEntry.class)).hasSize(entries);
  }

  @Test
  void databasesComeAndGoWithoutBeingRead() throws Exception {
    cluster.grant("ann", "root.*", CREATE_DATABASE, DELETE_DATABASE);
    as("ann", "CREATE DATABASE root.x WITH TTL=5ms");
    as("ann", "DROP DATABASE root.x, root.b");
    assertThat(cluster.databases.keySet()).containsExactly("root.a");
    assertThat(refusal("CREATE DATABASE root.x.y")).startsWith("803");
  }

  /** Who may give aliases would else read, and delete, what is not to be. */
  @Test
  void anAliasIsNoWayAroundAPath() throws Exception {
    as("root", "CREATE TIMESERIES root.b.e.s(open) INT32");
    String query = "SELECT open FROM root.b.e";
    assertThat(PrintedTable.of((StatementResult.Rows) as("root", query))).contains("root.b.e.open");
    cluster.grant("ann", "root.b.e.open", READ_TIMESERIES, DELETE_TIMESERIES);
    cluster.grant("ann", "root.a.d.s", DELETE_TIMESERIES);
    assertThat(ann(query)).doesNotContain("open");
    assertThat(ann("COUNT TIMESERIES root.b.e.open")).isEqualTo("|count(timeseries)|\n|0|\n");
    assertThat(refusal("DELETE TIMESERIES root.a.d.s, root.b.e.open")).startsWith("803");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO root.b.e(time, open) VALUES (1, 1)",
        "SELECT s INTO root.b.e(open) FROM root.a.d",
        "SELECT s INTO root.b.${2}(open) FROM root.a.d",
        "DELETE FROM root.b.e.open",
        "DELETE FROM root.b.*.open",
        "DELETE TIMESERIES root.**.open",
        "ALTER TIMESERIES root.b.e.open ADD TAGS k=v"
      })
  void aChangeThroughAnAliasNeedsThePrivilegeForItsSeries(String sql) throws Exception {
    as("root", "CREATE TIMESERIES root.b.e.s(open) DOUBLE");
    as("root", "CREATE TIMESERIES root.b.d.open DOUBLE");
    Privilege[] changing = {INSERT_TIMESERIES, DELETE_TIMESERIES, Privilege.ALTER_TIMESERIES};
    cluster.grant("ann", "root.**.open", changing);
    cluster.grant("ann", "root.a.**", READ_TIMESERIES);
    int entries = cluster.entries(LogEntry.class).size();

    assertThat(refusal(sql))
        .startsWith("803")
        .endsWith("on the series that has the alias root.b.e.open");
    assertThat(cluster.entries(LogEntry.class)).hasSize(entries);

    as("ann", "INSERT INTO root.b.d(time, open) VALUES (1, 1)");
    as("ann", "INSERT INTO root.c.d(time, open) VALUES (1, 1)");
    cluster.grant("ann", "root.b.e.s", changing);
    if (as("ann", sql) instanceof StatementResult.Rows rows) {
      assertThat(PrintedTable.of(rows)).contains("root.b.");
    }
    assertThat(
            cluster.databases.get("root.b").stream()
                .flatMap(region -> region.restrictions.stream()))
        .as("the leader is told which series an alias may stand for")
        .anyMatch(granted -> granted.contains(PathPattern.parse("root.b.e.s")));
  }

  @Test
  void aUserHasItsRolesPrivilegesToo() throws Exception {
    cluster.grant("ann", "root.a.**", READ_TIMESERIES);
    assertThat(refusal("INSERT INTO root.a.d(time, s) VALUES (2, 1)")).startsWith("803");
    cluster.roles.add(
        new RoleInfo(
            "writer",
            List.of(
                new PathGrant("root.a.**", Set.of("INSERT_TIMESERIES", "OF_A_NEWER_RELEASE")))));
    cluster.users.get(0).setRoles(Set.of("writer"));
    as("ann", "INSERT INTO root.a.d(time, s) VALUES (2, 1)");
    assertThat(ann("SELECT s FROM root.a.d")).contains("1970-01-01T00:00:00.002Z");
  }

  @Test
  void whoseUserIsOlderThanPrivilegesGoesOn() throws Exception {
    ByteBuffer none = ByteBuffer.allocate(0);
    cluster.users.add(new UserInfo("ann", none, 1, none, none));
    as("ann", "INSERT INTO root.new.d(time, s) VALUES (2, 1)");
    assertThat(ann("SELECT ** FROM root")).contains("root.new.d.s", "root.b.d.t");
    assertThat(refusal("CREATE USER bob 'x'")).startsWith("803");
  }

  @Test
  void aBatchLeavesOutWhatIsNotAllowed() {
    cluster.grant("ann", "root.a.**", INSERT_TIMESERIES);
    List<WriteOutcome> outcomes =
        executor.executeBatch(
            List.of(
                "INSERT INTO root.a.d(time, s) VALUES (5, 1)",
                "INSERT INTO root.b.d(time, s) VALUES (5, 1)",
                "CREATE TIMESERIES root.a.d.x INT32",
                "INSERT INTO root.a.d(time, s) VALUES (6, 1)"),
            new StatementContext("ann", ZoneOffset.UTC));
    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(200, 803, 803, 200);
  }

  @Test
  void rolesAndPrivilegesAreChangedAtTheConfigNode() throws Exception {
    for (String sql :
        List.of(
            "CREATE ROLE r",
            "GRANT ROLE r PRIVILEGES read_timeseries, SET_STORAGE_GROUP ON root.a.**, root.b",
            "GRANT USER ann PRIVILEGES ALL, LIST_USER",
            "REVOKE USER ann PRIVILEGES CREATE_USER ON root.**",
            "GRANT r TO ann",
            "REVOKE r FROM ann",
            "DROP ROLE r")) {
      as("root", sql);
    }
    assertThat(cluster.configNode.changes)
        .containsExactly(
            "create role r",
            "grant [CREATE_DATABASE, READ_TIMESERIES] on [root.a.**, root.b] role r",
            "grant [] on [root.**] user ann",
            "revoke [CREATE_USER] on [root.**] user ann",
            "grant role r to ann",
            "revoke role r from ann",
            "drop role r");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GRANT USER bob PRIVILEGES READ_TIMESERIES, CREATE_USER ON root.a"
            + "| 701: CREATE_USER is a global privilege. Omit the ON clause or use ON root.**.",
        "REVOKE USER bob PRIVILEGES ALL ON root.a, root.**"
            + "| 701: ALL is a global privilege. Omit the ON clause or use ON root.**.",
        "LIST PRIVILEGES USER bob | 804: User bob does not exist",
        "LIST ROLE OF USER bob | 804: User bob does not exist",
        "LIST USER OF ROLE bob | 808: Role bob does not exist",
        "LIST PRIVILEGES ROLE bob | 808: Role bob does not exist"
      })
  void wishesThatMakeNoSense(String sql, String answer) {
    StatusException refusal = catchThrowableOfType(StatusException.class, () -> as("root", sql));
    assertThat(refusal.code() + ": " + refusal.getMessage()).isEqualTo(answer);
    assertThat(cluster.configNode.changes).isEmpty();
  }

  @Test
  void ofAnUnknownPrivilegeAllThereAreAreNamed() {
    assertThatThrownBy(() -> as("root", "GRANT USER bob PRIVILEGES READ ON root.a"))
        .hasMessageStartingWith("No such privilege READ; there are [")
        .hasMessageContaining("READ_TIMESERIES");
  }

  @Test
  void whoMayDoWhatIsListed() throws Exception {
    cluster.grant("ann", "root.ln.**", DELETE_TIMESERIES, READ_TIMESERIES);
    cluster.grant("ann", "root.**", LIST_USER);
    cluster.roles.add(
        new RoleInfo("r", List.of(new PathGrant("root.ln.a.**", Set.of("CREATE_TIMESERIES")))));
    cluster.users.get(0).setRoles(Set.of("r"));
    String list = "LIST PRIVILEGES USER ann";
    assertThat(ann(list))
        .isEqualTo(
            "|role|privilege|\n"
                + "||root.**:LIST_USER|\n"
                + "||root.ln.**:READ_TIMESERIESDELETE_TIMESERIES|\n"
                + "|r|root.ln.a.**:CREATE_TIMESERIES|\n");
    assertThat(ann(list + " ON root.ln.b, root.ln.c.**"))
        .contains("root.**", "root.ln.**")
        .doesNotContain("root.ln.a");
    assertThat(ann("LIST USER OF ROLE r")).isEqualTo("|user|\n|ann|\n");
    assertThat(ann("LIST PRIVILEGES USER root")).contains("CREATE_USER", "MAINTAIN");
    assertThat(refusal("LIST ROLE")).endsWith("please add privilege LIST_ROLE");
    assertThat(PrintedTable.of((StatementResult.Rows) as("root", "LIST ROLE OF USER ann")))
        .isEqualTo("|role|\n|   r|\n");
    assertThat(PrintedTable.of((StatementResult.Rows) as("root", "LIST PRIVILEGES ROLE r")))
        .contains("root.ln.a.** : CREATE_TIMESERIES");
    assertThat(PrintedTable.of((StatementResult.Rows) as("root", "LIST ROLE"))).contains("r");
  }
}
