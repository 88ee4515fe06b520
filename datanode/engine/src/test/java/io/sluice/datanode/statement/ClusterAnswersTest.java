package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.internal.client.ScrubbedCluster;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.result.StatementResult;
import io.sluice.storage.region.scrub.ScrubReport;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Nodes, regions, settings, users and tasks: columns, texts and codes. */
class ClusterAnswersTest extends ExecutedStatements {
  @Test
  void nodesAreListed() throws Exception {
    assertThat(ask("SHOW CLUSTER"))
        .isEqualTo(
            """
            |NodeID|  NodeType| Status|InternalAddress|InternalPort|
            |     0|ConfigNode|Running|      127.0.0.1|       10710|
            |     1|  DataNode|Running|      127.0.0.1|       10730|
            |     2|  DataNode|Unknown|      127.0.0.1|       10732|
            """);
    assertThat(ask("SHOW CLUSTER DETAILS"))
        .isEqualTo(
            """
            |NodeID|  NodeType| Status|InternalAddress|InternalPort|ConfigConsensusPort|RpcAddress|RpcPort|MppPort|SchemaConsensusPort|DataConsensusPort|
            |     0|ConfigNode|Running|      127.0.0.1|       10710|              10720|          |       |       |                   |                 |
            |     1|  DataNode|Running|      127.0.0.1|       10730|                   | 127.0.0.1|   6667|       |                   |            10760|
            |     2|  DataNode|Unknown|      127.0.0.1|       10732|                   | 127.0.0.1|   6669|       |                   |            10762|
            """);
    usersExample();
    assertThat(ask("SHOW DATANODES"))
        .isEqualTo(
            """
            |NodeID| Status|RpcAddress|RpcPort|DataRegionNum|SchemaRegionNum|
            |     1|Running| 127.0.0.1|   6667|            1|              0|
            |     2|Unknown| 127.0.0.1|   6669|            1|              0|
            """);
    assertThat(ask("SHOW CONFIGNODES"))
        .isEqualTo(
            """
            |NodeID| Status|InternalAddress|InternalPort|  Role|
            |     0|Running|      127.0.0.1|       10710|Leader|
            """);
    assertThat(ask("SHOW REGIONS"))
        .isEqualTo(
            """
            |RegionId|      Type| Status|    Database|SeriesSlotNum|TimeSlotNum|DataNodeId|RpcAddress|RpcPort|  Role|             CreateTime|Message|
            |       0|DataRegion|Running|root.vehicle|         5000|          0|         1| 127.0.0.1|   6667|Leader|2026-11-23T05:02:25.373|       |
            |       1|DataRegion|Unknown|root.vehicle|         5000|          0|         2| 127.0.0.1|   6669|Leader|2026-11-23T05:02:25.373|       |
            """);
    assertThat(ask("SHOW REGIONS OF DATABASE root.vehicle LIMIT 1 OFFSET 1"))
        .hasLineCount(2)
        .contains("|       1|DataRegion|Unknown|root.vehicle|         5000|");
    assertThat(ask("SHOW REGIONS OF DATABASE root.other")).hasLineCount(1);
    assertThat(ask("SHOW VERSION")).startsWith("|Version|BuildInfo|\n").contains("0.7.0");
  }

  @Test
  void everyFunctionThatQueriesKnowIsShown() throws Exception {
    List<String> rows = ask("SHOW FUNCTIONS").lines().map(row -> row.replace(" ", "")).toList();
    assertThat(rows)
        .startsWith("|FunctionName|FunctionType|ClassName(UDF)|State|")
        .contains("|AVG|native||AVAILABLE|", "|SUBSTRING|built-inscalar||AVAILABLE|")
        .hasSize(
            1
                + AggregateFunctions.all().size()
                + ScalarFunctions.all().size()
                + DefaultFunction.values().length);
  }

  @Test
  void builtInFunctionsAndTriggersAreNeitherMadeNorDropped() {
    refused(
        "CREATE FUNCTION f AS 'org.example.F'",
        "701: Failed to reflect UDF instance: no jar in none on this DataNode contains"
            + " the class org.example.F");
    refused(
        "CREATE FUNCTION Avg AS 'org.example.F'",
        "701: Failed to register UDF Avg, because the given function name conflicts with the"
            + " built-in function name");
    refused(
        "CREATE FUNCTION top_k AS 'org.example.F'",
        "701: Failed to create UDF [top_k], the same name UDF has been created");
    refused("DROP FUNCTION sin", "701: Built-in function SIN can not be deregistered.");
    refused("DROP FUNCTION f", "701: Failed to drop UDF [F], this UDF has not been created");
    refused("DROP TRIGGER t", "701: Failed to drop trigger [t], this trigger has not been created");
  }

  @Test
  void theSessionAndTheExtensionsAreShown() throws Exception {
    assertThat(ask("SHOW CURRENT_USER")).isEqualTo("|CurrentUser|\n|       root|\n");
    assertThat(ask("SHOW CURRENT_SQL_DIALECT")).contains("CurrentSqlDialect", "TREE");
    assertThat(ask("SHOW CURRENT_DATABASE")).contains("CurrentDatabase", "null");
    assertThat(ask("SHOW PIPEPLUGINS")).contains("PluginName", "IOTDB-THRIFT-SINK");
    assertThat(ask("SHOW TOPICS")).isEqualTo("|TopicName|TopicConfigs|\n");
    run("SET SQL_DIALECT=TREE");
  }

  @Test
  void setConfigurationNamesEveryKeyThatItRefuses() {
    refused(
        "SET CONFIGURATION 'time_partition_origin'='1' 'dn_rpc_port'='1' 'sync_backlog_policy'='x'",
        "301: The configuration was not changed: dn_rpc_port cannot be changed while the node runs"
            + " (set it in iotdb-datanode.properties and restart the node); sync_backlog_policy:"
            + " 'x' is not one of refuse_writes, drop_oldest; time_partition_origin is not a"
            + " parameter of Sluice (see docs/reference/configuration.md)");
  }

  @Test
  void thereAreNoTriggers() throws Exception {
    assertThat(ask("SHOW TRIGGERS"))
        .isEqualTo("|TriggerName|Event|Type|State|PathPattern|ClassName|NodeID|\n");
    assertThat(ask("SHOW CQS"))
        .isEqualTo("|CQId|Query|State|LastError|ComputedUntil|Skipped|Excluded|Recomputing|\n");
    assertThat(execute("CLEAR CACHE")).isEqualTo(new StatementResult.Done());
  }

  @Test
  void availableUrlsAreThoseOfNodesThatStay() throws Exception {
    assertThat(ask("show available urls"))
        .isEqualTo(
            """
            |RpcAddress|RpcPort|
            | 127.0.0.1|   6667|
            | 127.0.0.1|   6669|
            """);
    cluster.configNode.leaving = 2;
    assertThat(ask("show available urls")).contains("6667").doesNotContain("6669");
  }

  @Test
  void regionsMoveAndNodesLeaveByNumber() throws Exception {
    for (String sql :
        List.of(
            "migrate region 1, 2 from 3 to 4",
            "EXTEND REGION 5 TO 6",
            "REMOVE REGION 5 FROM 6",
            "REMOVE DATANODES 7, 8",
            "REMOVE CONFIGNODE 0")) {
      assertThat(execute(sql)).as(sql).isInstanceOf(StatementResult.Done.class);
    }
    assertThat(cluster.configNode.changes)
        .containsExactly(
            "migrate 1 from 3 to 4",
            "migrate 2 from 3 to 4",
            "extend 5 to 6",
            "remove 5 from 6",
            "remove DataNode 7",
            "remove DataNode 8",
            "remove ConfigNode 0");
    assertThatThrownBy(() -> execute("REMOVE DATANODES 9, 1"))
        .hasMessage("9 does not exist; begun: [1]");
    assertThatThrownBy(() -> execute("REMOVE CONFIGNODE 9")).hasMessage("9 does not exist");
  }

  @Test
  void variablesComeInIotdbsOrder() throws Exception {
    cluster.configNode.variables.put("Zoo", "1");
    cluster.configNode.variables.put("SeriesSlotNum", "10000");
    cluster.configNode.variables.put("ClusterName", "defaultCluster");
    assertThat(ask("SHOW VARIABLES"))
        .isEqualTo(
            """
            |     Variable|         Value|
            |  ClusterName|defaultCluster|
            |SeriesSlotNum|         10000|
            |          Zoo|             1|
            """);
  }

  @Test
  void configurationIsReadAgainHereOrEverywhere() throws Exception {
    run("LOAD CONFIGURATION");
    assertThat(cluster.configNode.reloads).isEqualTo(1);
    run("LOAD CONFIGURATION ON LOCAL");
    assertThat(cluster.reloads).isEqualTo(1);
  }

  @Test
  void whatAScrubFoundIsShownByFileAndReplica() throws Exception {
    RegionInfo region = new RegionInfo(3, new UUID(1, 1).toString(), "root.a", List.of(1, 2), 0);
    ScrubReport report =
        new ScrubReport(
            new UUID(1, 1),
            4,
            4_000,
            List.of(
                new ScrubReport.Found("f1", 10, true, "had from DataNode 2"),
                new ScrubReport.Found("f2", 20, false, "nobody has it")),
            2);
    cluster.scrubbed.add(new ScrubbedCluster.Replica(region, 1, report, null));
    cluster.scrubbed.add(new ScrubbedCluster.Replica(region, 2, null, "Connection refused"));
    assertThat(ask("SCRUB REGION 3, 4"))
        .isEqualTo(
            """
            |RegionId|Database|DataNodeId|File|BytesChecked|     Result|                 Message|
            |       3|  root.a|         1|  f1|          10|   REPAIRED|     had from DataNode 2|
            |       3|  root.a|         1|  f2|          20|    DAMAGED|           nobody has it|
            |       3|  root.a|         1|null|        4000|    DAMAGED|4 files, 2 found damaged|
            |       3|  root.a|         2|null|           0|NOT CHECKED|      Connection refused|
            """);
    ask("SCRUB REGIONS ON LOCAL");
    assertThat(cluster.scrubs).containsExactly("[3, 4]", "[] here");
  }

  @Test
  void aDetachedTaskIsAnsweredAtOnceAndReadLater() throws Exception {
    assertThat(ask("scrub region 3 detached")).contains("|SCRUB REGION 3|root|");
    await().until(() -> ask("SHOW TASKS").contains("FINISHED"));
    assertThat(ask("SHOW TASKS")).contains("| 10000|").contains("all of them");
    assertThat(ask("SHOW TASK 10000")).isEqualTo(ask("SCRUB REGION 3"));
    assertThatThrownBy(() -> ask("SHOW TASK 10007")).hasMessageContaining("does not exist");
  }

  /** In rows, since clients do not show the message of a successful statement. */
  @Test
  void whatTakesARestartIsNamed() throws Exception {
    cluster.configNode.takeRestart = List.of("a is '1'", "b is '2'");
    cluster.takeRestart = List.of("c is '3'");
    assertThat(ask("LOAD CONFIGURATION"))
        .isEqualTo(
            """
            |TakesRestart|
            |    a is '1'|
            |    b is '2'|
            """);
    assertThat(ask("LOAD CONFIGURATION ON LOCAL"))
        .isEqualTo(
            """
            |TakesRestart|
            |    c is '3'|
            """);
  }

  @Test
  void ignoredKeysAreReportedInASecondColumn() throws Exception {
    cluster.configNode.takeRestart = List.of("a is '1'");
    cluster.configNode.ignoredSettings = List.of("unknown b");
    assertThat(ask("LOAD CONFIGURATION"))
        .isEqualTo(
            """
            |TakesRestart|  Warning|
            |    a is '1'|     null|
            |        null|unknown b|
            """);
  }

  @Test
  void onlyRootManagesUsers() {
    for (String sql :
        List.of("CREATE USER bob 'x'", "DROP USER bob", "ALTER USER root SET PASSWORD 'x'")) {
      assertThatThrownBy(() -> executor.execute(sql, new StatementContext("ann", zone)))
          .as(sql)
          .isInstanceOfSatisfying(StatusException.class, e -> assertThat(e.code()).isEqualTo(803));
    }
  }
}
