package io.sluice.datanode.rights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementNeedsTest {
  /** A statement of each kind, and what a user without privileges is told to get. */
  private static final List<String> NEEDS =
      List.of(
          "CREATE DATABASE root.a | CREATE_DATABASE on root.a",
          "ALTER DATABASE root.a WITH TTL=5ms | CREATE_DATABASE on root.a",
          "DROP DATABASE root.a, root.b.** | DELETE_DATABASE on root.a",
          "SHOW DATABASES | READ_TIMESERIES on root.**",
          "COUNT DATABASES root.a | READ_TIMESERIES on root.a",
          "SET TTL TO root.a 5ms | CREATE_DATABASE on root.a",
          "UNSET TTL TO root.a | CREATE_DATABASE on root.a",
          "SHOW ALL TTL | READ_TIMESERIES on root.**",
          "CREATE TIMESERIES root.a.d.s INT32 | CREATE_TIMESERIES on root.a.d.s",
          "ALTER TIMESERIES root.a.d.s ADD TAGS t=v | ALTER_TIMESERIES on root.a.d.s",
          "DROP TIMESERIES root.a.** | DELETE_TIMESERIES on root.a.**",
          "SHOW TIMESERIES root.a.** | READ_TIMESERIES on root.a.**",
          "COUNT TIMESERIES root.a.* | READ_TIMESERIES on root.a.*",
          "SHOW SAMPLING root.a.* | READ_TIMESERIES on root.a.*",
          "ALTER TIMESERIES root.a.** SET SAMPLING AUTO | ALTER_TIMESERIES on root.a.**",
          "COUNT NODES root.a LEVEL=1 | READ_TIMESERIES on root.a",
          "SHOW CHILD PATHS root.a | READ_TIMESERIES on root.a",
          "SHOW DEVICES root.a.d | READ_TIMESERIES on root.a.d.*",
          "COUNT DEVICES | READ_TIMESERIES on root.**.*",
          "INSERT INTO root.a.d(time, s) VALUES (1, 1) | INSERT_TIMESERIES on root.a.d.s",
          "SELECT s FROM root.a.d WHERE t > 1 | READ_TIMESERIES on root.a.d.s",
          "EXPLAIN SELECT s FROM root.a.d WHERE t > 1 | READ_TIMESERIES on root.a.d.s",
          "SELECT s INTO root.b.d(s) FROM root.a.d | READ_TIMESERIES on root.a.d.s",
          "DELETE FROM root.a.d.s | DELETE_TIMESERIES on root.a.d.s",
          "FLUSH | MAINTAIN",
          "CLEAR CACHE ON LOCAL | MAINTAIN",
          "LOAD CONFIGURATION | MAINTAIN",
          "SET CONFIGURATION 'sync_backlog_bytes_max'='1' | MAINTAIN",
          "SHOW CONFIGURATION | MAINTAIN",
          "SET SQL_DIALECT=TREE | -",
          "SHOW CURRENT_USER | -",
          "SHOW PIPEPLUGINS | -",
          "SET TIME_ZONE=UTC | -",
          "SHOW VERSION | -",
          "CREATE JOIN TOKEN | CREATE_USER",
          "CREATE AUTHORITY | CREATE_USER",
          "SHOW JOIN TOKENS | LIST_USER",
          "DROP JOIN TOKEN 'a' | CREATE_USER",
          "SHOW FUNCTIONS | -",
          "CREATE FUNCTION f AS 'org.example.F' | CREATE_FUNCTION",
          "DROP FUNCTION f | DROP_FUNCTION",
          "DROP TRIGGER t | -",
          "SHOW TRIGGERS | -",
          "CREATE CQ q RESAMPLE EVERY 1m BEGIN SELECT s INTO root.b.d(s) FROM root.a.d END"
              + " | READ_TIMESERIES on root.a.d.s",
          "DROP CQ q | DROP_CONTINUOUS_QUERY",
          "RECOMPUTE CQ q WHERE time > 0 | CREATE_CONTINUOUS_QUERY",
          "SHOW CONTINUOUS QUERIES | SHOW_CONTINUOUS_QUERIES",
          "LOAD '/a.tsfile' | INSERT_TIMESERIES",
          "SHOW AVAILABLE URLS | -",
          "SHOW CLUSTER | READ_TIMESERIES",
          "SHOW CLUSTERID | READ_TIMESERIES",
          "SHOW DATANODES | -",
          "SHOW CONFIGNODES | READ_TIMESERIES",
          "SHOW REGIONS | READ_TIMESERIES",
          "SHOW BACKUP | MAINTAIN",
          "START BACKUP | MAINTAIN",
          "SHOW BALANCER | READ_TIMESERIES",
          "SHOW VARIABLES | READ_TIMESERIES",
          "SHOW USAGE | READ_TIMESERIES",
          "SHOW COLLECTORS | SHOW_PIPES",
          "EXTEND REGION 1 TO 2 | MAINTAIN",
          "REMOVE REGION 1 FROM 2 | MAINTAIN",
          "MIGRATE REGION 1 FROM 2 TO 3 | MAINTAIN",
          "CANCEL ALL MIGRATIONS | MAINTAIN",
          "UNPIN REGIONS | MAINTAIN",
          "REMOVE DATANODE 1 | MAINTAIN",
          "REMOVE CONFIGNODE 1 | MAINTAIN",
          "SHOW QUERIES | MAINTAIN",
          "KILL QUERY 1 | MAINTAIN",
          "KILL ALL QUERIES | MAINTAIN",
          "SET SPACE QUOTA devices=1 ON root.a | MAINTAIN",
          "SHOW SPACE QUOTA | MAINTAIN",
          "VERIFY PIPE p | MAINTAIN",
          "REPAIR PIPE p | MAINTAIN",
          "FETCH PIPE p WHERE time > 0 | MAINTAIN",
          "SCRUB REGIONS | MAINTAIN",
          "REPAIR REGIONS FORCE | MAINTAIN",
          "SHOW TASKS | MAINTAIN",
          "SHOW TASK 1 | MAINTAIN",
          "STOP TASK 1 | MAINTAIN",
          "CREATE PIPESINK s AS IoTDB | CREATE_PIPE",
          "ALTER PIPESINK s (port=1) | CREATE_PIPE",
          "DROP PIPESINK s | DROP_PIPE",
          "CREATE PIPESINK IF NOT EXISTS s AS IoTDB | CREATE_PIPE",
          "DROP PIPESINK IF EXISTS s | DROP_PIPE",
          "CREATE PIPE IF NOT EXISTS p TO s | CREATE_PIPE",
          "DROP PIPE IF EXISTS p | DROP_PIPE",
          "SHOW PIPESINKS | SHOW_PIPES",
          "SHOW PIPESINKTYPE | SHOW_PIPES",
          "CREATE PIPE p TO s | CREATE_PIPE",
          "ALTER PIPE p FROM (select s from root.a.**) | CREATE_PIPE",
          "ALTER PIPE p MODIFY SINK () | CREATE_PIPE",
          "CREATE PIPE p () | CREATE_PIPE",
          "SHOW CREATE PIPE p | SHOW_PIPES",
          "START PIPE p | START_PIPE",
          "RETRY PIPE p QUARANTINE | START_PIPE",
          "RETRY PIPE p QUARANTINE FORCE | DROP_PIPE",
          "STOP PIPE p | STOP_PIPE",
          "DROP PIPE p | DROP_PIPE",
          "SHOW PIPES | SHOW_PIPES",
          "SHOW SENDERS | SHOW_PIPES",
          "DROP SENDER site17 | DROP_PIPE",
          "ALTER SENDERS 'site*' SET linger_ms=1 | CREATE_PIPE",
          "ALTER SENDERS 'site*' RESET linger_ms | CREATE_PIPE",
          "ALTER SENDERS 'site*' REVERT linger_ms TO VERSION 1 | CREATE_PIPE",
          "EXPLAIN ALTER SENDERS 'site*' REVERT TO VERSION 1 | SHOW_PIPES",
          "START SENDERS a | START_PIPE",
          "RETRY SENDERS a PIPE p QUARANTINE | START_PIPE",
          "RECOMPUTE SENDERS a CQ q WHERE time > 1 | MAINTAIN",
          "SHOW SENDER VERSIONS LIMIT 1 | SHOW_PIPES",
          "SHOW SENDER CONFIGURATION a | SHOW_PIPES",
          "VERIFY SENDERS 'site*' | MAINTAIN",
          "FETCH SENDERS a FROM (SELECT ** FROM root WHERE time = 1) | MAINTAIN",
          "STOP SENDER REQUEST 1 | MAINTAIN",
          "SHOW SENDER SETTINGS | SHOW_PIPES",
          "SHOW RECEIVED SETTINGS | SHOW_PIPES",
          "EXPLAIN ALTER SENDERS a SET linger_ms=1 | SHOW_PIPES",
          "INSPECT SENDERS a SERIES | MAINTAIN",
          "SHOW SENDER ANSWER 1 | MAINTAIN",
          "SHOW SENDER REQUESTS | SHOW_PIPES",
          "SHOW SENDER OUTAGES | SHOW_PIPES",
          "SHOW PROBLEMS | SHOW_PIPES",
          "SHOW WEBHOOKS | SHOW_PIPES",
          "SHOW SILENCES | SHOW_PIPES",
          "SHOW PROBLEM HISTORY | SHOW_PIPES",
          "SHOW SENDER DEVICES | SHOW_PIPES",
          "SHOW WORKING HOURS | SHOW_PIPES",
          "CREATE WORKING HOURS w | MAINTAIN",
          "DROP WORKING HOURS w | MAINTAIN",
          "RETIRE DEVICE root.a.b | MAINTAIN",
          "CREATE WEBHOOK w | MAINTAIN",
          "DROP WEBHOOK w | MAINTAIN",
          "VERIFY WEBHOOK w | MAINTAIN",
          "CREATE SILENCE s | MAINTAIN",
          "DROP SILENCE s | MAINTAIN",
          "REVOKE SENDER site17 | DELETE_USER",
          "SHOW PIPE p DETAILS | SHOW_PIPES",
          "SHOW PIPE p QUARANTINE | SHOW_PIPES",
          "CREATE SCHEMA TEMPLATE t(s INT32) | UPDATE_TEMPLATE",
          "ALTER SCHEMA TEMPLATE t ADD (s INT32) | UPDATE_TEMPLATE",
          "DROP SCHEMA TEMPLATE t | UPDATE_TEMPLATE",
          "SET SCHEMA TEMPLATE t TO root.a | APPLY_TEMPLATE on root.a",
          "UNSET SCHEMA TEMPLATE t FROM root.a | APPLY_TEMPLATE on root.a",
          "CREATE TIMESERIES USING SCHEMA TEMPLATE ON root.a.d | APPLY_TEMPLATE on root.a.d",
          "DEACTIVATE SCHEMA TEMPLATE t FROM root.a.* | APPLY_TEMPLATE on root.a.*",
          "SHOW SCHEMA TEMPLATES | READ_TEMPLATE",
          "SHOW NODES IN SCHEMA TEMPLATE t | READ_TEMPLATE",
          "SHOW PATHS SET SCHEMA TEMPLATE t | READ_TEMPLATE_APPLICATION",
          "SHOW PATHS USING SCHEMA TEMPLATE t | READ_TEMPLATE_APPLICATION",
          "CREATE USER bob 'x' | CREATE_USER",
          "DROP USER bob | DELETE_USER",
          "ALTER USER bob SET PASSWORD 'x' | MODIFY_PASSWORD",
          "ALTER USER ann SET PASSWORD 'x' | -",
          "LIST USER | LIST_USER",
          "CREATE ROLE r | CREATE_ROLE",
          "DROP ROLE r | DELETE_ROLE",
          "GRANT r TO ann | GRANT_USER_ROLE",
          "REVOKE r FROM ann | REVOKE_USER_ROLE",
          "GRANT USER ann PRIVILEGES ALL | GRANT_USER_PRIVILEGE",
          "GRANT ROLE r PRIVILEGES ALL | GRANT_ROLE_PRIVILEGE",
          "REVOKE USER ann PRIVILEGES ALL | REVOKE_USER_PRIVILEGE",
          "REVOKE ROLE r PRIVILEGES ALL | REVOKE_ROLE_PRIVILEGE",
          "GRANT READ_DATA ON root.a.** TO USER bob | SECURITY, or READ_DATA on root.a.** WITH GRANT OPTION",
          "REVOKE SYSTEM ON root.** FROM ROLE r | SECURITY, or SYSTEM on root.** WITH GRANT OPTION",
          "LIST ROLE | LIST_ROLE",
          "LIST USER OF ROLE r | LIST_USER",
          "LIST PRIVILEGES USER ann | LIST_USER",
          "LIST PRIVILEGES ROLE r | LIST_ROLE");

  private static final Rights ALL_PRIVILEGES =
      Rights.of(List.of(Grants.NONE.with(Grants.EVERYWHERE, Privilege.ALL)), Set.of());

  private static Need need(String sql) throws SqlException {
    return StatementNeeds.of(SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH), "ann");
  }

  private static String refusal(String sql, Rights rights) {
    StatusException refusal =
        catchThrowableOfType(
            StatusException.class,
            () -> need(sql).check(rights, new SchemaLookup(new FakeCluster())));
    if (refusal == null) {
      return "-";
    }
    assertThat(refusal.code()).isEqualTo(803);
    return refusal.getMessage().replace("No permissions for this operation, ", "");
  }

  @Test
  void whoHasNoPrivilegesIsToldWhichItTakes() {
    for (String line : NEEDS) {
      String[] parts = line.split(" \\| ");
      String wanted = parts[1].equals("-") ? "-" : "please add privilege " + parts[1];
      assertThat(refusal(parts[0], Rights.NONE)).as(line).isEqualTo(wanted);
      assertThat(refusal(parts[0], ALL_PRIVILEGES)).as(line).isEqualTo("-");
      assertThat(refusal(parts[0], Rights.OF_ROOT)).as(line).isEqualTo("-");
    }
  }

  /** The sweep fails for a privilege that allows one statement more, or one less, than IoTDB's. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ':',
      textBlock =
          """
      READ_DATA       : (EXPLAIN )?(ANALYZE )?SELECT s FROM.*
      WRITE_DATA      : (EXPLAIN )?(ANALYZE )?SELECT s FROM.*|DELETE FROM.*
      READ_SCHEMA     : (SHOW|COUNT) (DATABASES|TIMESERIES|SAMPLING|NODES|CHILD|DEVICES|ALL TTL|SCHEMA TEMPLATES|PATHS).*
      MANAGE_DATABASE : \\w+ DATABASES?\\b.*|.* TTL.*
      MANAGE_USER     : (CREATE|DROP|ALTER|LIST) USER.*|REVOKE SENDER.*|(SHOW|DROP) JOIN .*
      MANAGE_ROLE     : (CREATE|DROP|LIST) ROLE.*|(GRANT|REVOKE) r .*|LIST PRIVILEGES ROLE r
      SECURITY        : (CREATE|DROP|ALTER) (USER|ROLE).*|(GRANT|REVOKE|LIST) .*|.* (JOIN .*|AUTHORITY)
      USE_UDF         : (CREATE|DROP) FUNCTION.*
      USE_CQ          : DROP CQ q|RECOMPUTE CQ q WHERE time > 0|SHOW CONTINUOUS QUERIES
      USE_PIPE        : (DROP|SHOW|START|STOP|RETRY) (CREATE )?PIPE.*|(DROP|SHOW|START|RETRY|EXPLAIN ALTER) SENDER(?! ANSWER).*|SHOW (RECEIVED.*|COLLECTORS|PROBLEM.*|WORKING HOURS|WEBHOOKS|SILENCES)
      EXTEND_TEMPLATE : ALTER SCHEMA TEMPLATE.*
      USE_TRIGGER     : none
      """)
  void aModernPrivilegeAllowsExactlyItsStatements(Privilege privilege, String statements) {
    Rights rights =
        Rights.of(List.of(Grants.NONE.with(Grants.EVERYWHERE, Set.of(privilege))), Set.of());
    String allowed = statements + "|LIST PRIVILEGES USER ann";
    for (String line : NEEDS) {
      String sql = line.substring(0, line.indexOf(" | "));
      assertThat(refusal(sql, rights).equals("-"))
          .as(sql)
          .isEqualTo(line.endsWith("| -") || sql.matches(allowed));
    }
  }

  /** A new one that is not listed would be root's alone. */
  @Test
  void everyStatementIsAmongThem() throws SqlException {
    Set<Class<?>> shown =
        new HashSet<>(Set.of(TaskStatement.Restore.class, TaskStatement.ShowBackups.class));
    for (String line : NEEDS) {
      shown.add(SqlParser.parse(line.split(" \\| ")[0], TimeBase.UTC_MS, Instant.EPOCH).getClass());
    }
    assertThat(shown).containsAll(kinds(Statement.class));
  }

  private static Set<Class<?>> kinds(Class<?> statement) {
    Set<Class<?>> kinds = new HashSet<>();
    if (!statement.isInterface()) {
      return Set.of(statement);
    }
    for (Class<?> kind : statement.getPermittedSubclasses()) {
      kinds.addAll(kinds(kind));
    }
    return kinds;
  }

  @Test
  void onlyRootChangesWhoHasAccess() {
    for (String change : List.of("'ip_white_list'='0.0.0.0/0'", "'enable_thrift_ssl'=DEFAULT")) {
      String sql = "SET CONFIGURATION 'sync_backlog_bytes_max'='1' " + change;
      assertThat(refusal(sql, ALL_PRIVILEGES)).isEqualTo("only root may do this");
      assertThat(refusal(sql, Rights.OF_ROOT)).isEqualTo("-");
    }
  }

  /** A backup has the series of all users, also those that were deleted. */
  @Test
  void onlyRootReadsBackups() {
    for (String sql : List.of("RESTORE root.a.** FROM BACKUP 1", "SHOW BACKUPS")) {
      assertThat(refusal(sql, ALL_PRIVILEGES)).isEqualTo("only root may do this");
      assertThat(refusal(sql, Rights.OF_ROOT)).isEqualTo("-");
    }
  }

  /** A user who could would be root. */
  @Test
  void onlyRootSetsRootsPassword() {
    String sql = "ALTER USER root SET PASSWORD 'x'";
    assertThat(refusal(sql, ALL_PRIVILEGES)).isEqualTo("only root may do this");
    assertThat(refusal(sql, Rights.OF_ROOT)).isEqualTo("-");
  }

  /** The promise to users that are older than privileges. */
  @Test
  void earlierUsersMayDoAllButManageUsers() {
    Rights earlier = Rights.of(List.of(Grants.OF_EARLIER_USERS), Set.of());
    Set<Privilege> missing = EnumSet.allOf(Privilege.class);
    missing.removeAll(Grants.OF_EARLIER_USERS.on(Grants.EVERYWHERE));
    for (String line : NEEDS) {
      String[] parts = line.split(" \\| ");
      boolean managing =
          missing.stream().anyMatch(one -> one.name().equals(parts[1].split(",", 2)[0]));
      assertThat(refusal(parts[0], earlier).equals("-")).as(line).isEqualTo(!managing);
    }
    assertThat(refusal("CREATE USER bob 'x'", earlier)).contains("CREATE_USER");
  }

  private static Rights inserting(String path) {
    return Rights.of(
        List.of(
            Grants.NONE
                .with(path, Set.of(Privilege.INSERT_TIMESERIES))
                .with("root.a.**", Set.of(Privilege.READ_TIMESERIES))),
        Set.of());
  }

  @Test
  void allThatSelectIntoCouldWriteToIsAskedFor() {
    String copy = "SELECT s FROM root.a.d ";
    assertThat(refusal(copy.replace("FROM", "INTO root.b.::(::) FROM"), inserting("root.b.**")))
        .isEqualTo("-");
    assertThat(refusal(copy.replace("FROM", "INTO root.b.::(::) FROM"), inserting("root.b.d.*")))
        .isEqualTo("please add privilege INSERT_TIMESERIES on root.b.**.*");
    assertThat(refusal(copy.replace("FROM", "INTO root.b.x${2}(t) FROM"), inserting("root.b.*.t")))
        .isEqualTo("-");
    assertThat(refusal(copy.replace("FROM", "INTO root.b.x${2}(t) FROM"), inserting("root.b.x.t")))
        .contains("INSERT_TIMESERIES on root.b.*.t");
  }
}
