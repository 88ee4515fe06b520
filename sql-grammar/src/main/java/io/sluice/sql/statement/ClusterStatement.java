package io.sluice.sql.statement;

import java.time.ZoneId;
import java.util.List;

/** Statements about the session, the nodes and the cluster. */
public sealed interface ClusterStatement extends Statement {
  /**
   * FLUSH [database, ...] [ON LOCAL | ON CLUSTER].
   *
   * @param databases empty for all
   * @param local only this DataNode
   */
  record Flush(List<List<String>> databases, boolean local) implements ClusterStatement {}

  /** LOAD CONFIGURATION [ON LOCAL | ON CLUSTER]; without either, the whole cluster. */
  record LoadConfiguration(boolean local) implements ClusterStatement {}

  /** CLEAR CACHE [ON LOCAL | ON CLUSTER]. */
  record ClearCache() implements ClusterStatement {}

  /** SET TIME_ZONE=zone, for this session. */
  record SetTimeZone(ZoneId zone) implements ClusterStatement {}

  record ShowVersion() implements ClusterStatement {}

  record ShowUsage() implements ClusterStatement {}

  /** SHOW COLLECTORS. */
  record ShowCollectors() implements ClusterStatement {}

  record ShowCluster(boolean details) implements ClusterStatement {}

  record ShowClusterId() implements ClusterStatement {}

  record ShowDataNodes() implements ClusterStatement {}

  record ShowConfigNodes() implements ClusterStatement {}

  /** EXTEND REGION region, ... TO node: one more replica. */
  record ExtendRegions(List<Integer> regions, int to) implements ClusterStatement {}

  /** REMOVE REGION region, ... FROM node: one replica less. */
  record RemoveRegions(List<Integer> regions, int from) implements ClusterStatement {}

  /** MIGRATE REGION region, ... FROM node TO node. */
  record MigrateRegions(List<Integer> regions, int from, int to) implements ClusterStatement {}

  record CancelMigrations() implements ClusterStatement {}

  /** UNPIN REGION region, ...; an empty list for UNPIN REGIONS. */
  record UnpinRegions(List<Integer> regions) implements ClusterStatement {}

  record ShowBalancer() implements ClusterStatement {}

  record ShowBackup() implements ClusterStatement {}

  record StartBackup() implements ClusterStatement {}

  /** REMOVE DATANODE node, ... */
  record RemoveDataNodes(List<Integer> nodes) implements ClusterStatement {}

  record RemoveConfigNode(int node) implements ClusterStatement {}

  record ShowVariables() implements ClusterStatement {}

  record ShowFunctions() implements ClusterStatement {}

  /**
   * CREATE FUNCTION name AS class [USING URI uri].
   *
   * @param withUri whether it says where the class is
   */
  record CreateFunction(String name, String className, boolean withUri)
      implements ClusterStatement {}

  record DropFunction(String name) implements ClusterStatement {}

  /** DROP TRIGGER name, which is always refused. */
  record DropTrigger(String name) implements ClusterStatement {}

  record ShowTriggers() implements ClusterStatement {}

  /** The kinds of objects that can be added to an IoTDB cluster, and not to this one. */
  enum Extension {
    PIPEPLUGINS,
    TOPICS,
    SUBSCRIPTIONS,
    AINODES,
    MODELS,
    VIEW
  }

  /** SHOW PIPEPLUGINS, SHOW TOPICS and so on. */
  record ShowExtensions(Extension kind) implements ClusterStatement {}

  /** SHOW AVAILABLE URLS: where clients may connect. */
  record ShowAvailableUrls() implements ClusterStatement {}

  /** Which regions a statement is about. */
  enum RegionKind {
    ALL,
    DATA,
    SCHEMA
  }

  /**
   * SHOW [DATA | SCHEMA] REGIONS [OF [DATABASE] database, ...] [ON NODEID node, ...]; an empty list
   * stands for all.
   */
  record ShowRegions(RegionKind kind, List<List<String>> databases, List<Integer> nodes, Slice rows)
      implements ClusterStatement {}
}
