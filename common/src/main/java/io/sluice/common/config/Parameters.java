package io.sluice.common.config;

import static io.sluice.common.config.Parameter.ConfFile.COMMON;
import static io.sluice.common.config.Parameter.ConfFile.CONFIGNODE;
import static io.sluice.common.config.Parameter.ConfFile.DATANODE;
import static io.sluice.common.config.Parameter.Reload.AT_LOAD_CONFIGURATION;
import static io.sluice.common.config.Parameter.Reload.AT_RESTART;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** All configuration parameters. A test checks the files in {@code conf/} against this list. */
public final class Parameters {
  /** A value of {@link #DN_SYNC_BACKLOG_POLICY}. */
  public static final String DROP_OLDEST = "drop_oldest";

  private static final List<Parameter<?>> LISTED = new ArrayList<>();
  private static final String ADDRESS = "an address of this machine, or 0.0.0.0 for all of them";

  // ------------------------------------------------------------------ iotdb-common.properties

  public static final Parameter<String> CLUSTER_NAME =
      listed(
          "cluster_name",
          COMMON,
          Parameter.requiredText("any name"),
          "defaultCluster",
          AT_RESTART,
          "The name of the cluster. A node joins only a cluster that has the same" + " name.");

  /** The value of {@link #DATA_REPLICATION_FACTOR} for {@code auto}. */
  public static final int AUTOMATIC_FACTOR = 0;

  public static final Parameter<Integer> DATA_REPLICATION_FACTOR =
      listed(
          "data_replication_factor",
          COMMON,
          Parameter.parsed(
              "auto, 1, 2, 3",
              text ->
                  text.equalsIgnoreCase("auto")
                      ? AUTOMATIC_FACTOR
                      : Parameter.integer(1, 3).parse(text)),
          "auto",
          AT_LOAD_CONFIGURATION,
          "The number of replicas of each region, for databases that are created"
              + " without DATA_REPLICATION_FACTOR. auto means 3 if the cluster has at least three"
              + " DataNodes, and otherwise 1. With 3, a region stays available while"
              + " one DataNode is down. With 2, it needs both DataNodes.");
  public static final Parameter<Boolean> BALANCER_ENABLED =
      listed(
          "balancer_enabled",
          COMMON,
          Parameter.flag(),
          "true",
          AT_LOAD_CONFIGURATION,
          "Whether data and leaders are moved automatically, so that all DataNodes and all their disks are used evenly. A move that has begun is completed.");

  public static final Parameter<Long> MIGRATION_BYTES_PER_SECOND =
      listed(
          "region_migration_speed_limit_bytes_per_second",
          COMMON,
          Parameter.longInteger(0, 1L << 40),
          "50331648",
          AT_LOAD_CONFIGURATION,
          "The maximum rate at which a DataNode copies the TsFiles of replicas from other nodes and between its disks, in bytes per second. 0 means no limit.");

  public static final Parameter<Integer> SERIES_SLOT_NUM =
      listed(
          "series_slot_num",
          COMMON,
          Parameter.integer(1, 1_000_000),
          "10000",
          AT_RESTART,
          "The number of hash slots that assign devices to regions. It cannot be"
              + " changed after the first start of the cluster.");
  public static final Parameter<String> TIMESTAMP_PRECISION =
      listed(
          "timestamp_precision",
          COMMON,
          Parameter.oneOf("ms", "us", "ns"),
          "ms",
          AT_RESTART,
          "The unit of timestamps. It cannot be changed after the first start of the cluster, and all nodes must have the same value.");

  /** The parameters whose value the cluster records at its first start. */
  public static final Set<Parameter<?>> FIXED = Set.of(SERIES_SLOT_NUM, TIMESTAMP_PRECISION);

  public static final Parameter<Integer> HEARTBEAT_INTERVAL_MS =
      listed(
          "heartbeat_interval_in_ms",
          COMMON,
          Parameter.integer(50, 60_000),
          "1000",
          AT_RESTART,
          "The interval between heartbeats from the leading ConfigNode to each node,"
              + " in milliseconds.");
  public static final Parameter<Integer> UNKNOWN_AFTER_MS =
      listed(
          "unknown_node_threshold_in_ms",
          COMMON,
          Parameter.integer(200, 3_600_000),
          "20000",
          AT_RESTART,
          "A node that has not answered a heartbeat for this many milliseconds gets"
              + " the status Unknown.");
  public static final Parameter<Integer> SYNC_RETRIES_MAX =
      listed(
          "max_number_of_sync_file_retry",
          COMMON,
          Parameter.integer(0, Integer.MAX_VALUE),
          "5",
          AT_LOAD_CONFIGURATION,
          "At an edge, the number of consecutive failures after which a pipe shows"
              + " ERROR instead of WARN. The pipe continues to retry.");
  public static final Parameter<String> IP_WHITE_LIST =
      listed(
          "ip_white_list",
          COMMON,
          Parameter.text("IPv4 or IPv6 segments, separated by commas"),
          "127.0.0.1/32",
          AT_LOAD_CONFIGURATION,
          "At the cloud, the networks from which edges may connect, such as"
              + " 192.168.0.0/16. If the list is empty, only enrolled edges are accepted. It does not"
              + " apply to SQL clients. While it has the value of the shipped file, a cloud with an"
              + " authority for edges also requires a user from every sender.");
  public static final Parameter<String> PROXY_PROTOCOL_ADDRESSES =
      listed(
          "proxy_protocol_addresses",
          COMMON,
          Parameter.text("IPv4 or IPv6 segments, separated by commas"),
          "",
          AT_LOAD_CONFIGURATION,
          "The load balancers that may name the real peer of a connection with the PROXY"
              + " protocol, on the client, HTTP and MQTT ports. A client that connects from a"
              + " listed address can claim any other address.");
  public static final Parameter<Boolean> SYNC_REQUIRE_CREDENTIALS =
      listed(
          "sync_require_credentials",
          COMMON,
          Parameter.flag(),
          "false",
          AT_LOAD_CONFIGURATION,
          "At the cloud, whether edges must authenticate with a user and password,"
              + " in addition to matching ip_white_list. A change also applies to connected"
              + " edges.");
  public static final Parameter<Boolean> SYNC_CLOSED =
      listed(
          "sync_closed",
          COMMON,
          Parameter.flag(),
          "false",
          AT_LOAD_CONFIGURATION,
          "At the cloud, whether all senders and joins must wait. restore --closed sets it as SET CONFIGURATION does, which overrides this file.");
  public static final Parameter<String> SYNC_CONFIRMED_COPY =
      listed(
          "sync_confirmed_copy",
          COMMON,
          Parameter.text("the name of a copy, or any"),
          "",
          AT_LOAD_CONFIGURATION,
          "At an edge that waits as a copy, its name from the problem UNCONFIRMED_COPY. This confirms that it replaces the original. With any, the edge never waits.");
  public static final Parameter<Boolean> NEW_USERS_HAVE_ALL_PRIVILEGES =
      listed(
          "new_users_have_all_privileges",
          COMMON,
          Parameter.flag(),
          "false",
          AT_LOAD_CONFIGURATION,
          "If true, a new user has all privileges except those for managing users and"
              + " roles. If false, a new user has no privileges until they are granted.");

  public static final Parameter<String> METRICS_TOKEN_FILE =
      listed(
          "metrics_token_file",
          COMMON,
          Parameter.text("a file"),
          "",
          AT_RESTART,
          "A file with the bearer token that other hosts must send over TLS to read /metrics."
              + " If empty, only this machine can read the metrics.");
  public static final Parameter<Long> MEMTABLE_BYTES =
      listed(
          "memtable_size_threshold",
          COMMON,
          Parameter.longInteger(1 << 20, 1L << 40),
          "67108864",
          AT_RESTART,
          "A region writes its rows from memory to a TsFile when they occupy this many"
              + " bytes.");
  public static final Parameter<Long> MEMTABLE_AGE_MS =
      listed(
          "memtable_age_threshold_in_ms",
          COMMON,
          Parameter.longInteger(1_000, Long.MAX_VALUE),
          "3600000",
          AT_RESTART,
          "A region writes its rows from memory to a TsFile after this many milliseconds."
              + " Regions that are due together take turns.");
  public static final Parameter<Boolean> PIPE_STREAMING =
      listed(
          "pipe_streaming_enabled",
          COMMON,
          Parameter.flag(),
          "true",
          AT_RESTART,
          "Whether a pipe that has caught up sends rows from memory. If false, this"
              + " DataNode sends only files.");
  public static final Parameter<Integer> PIPE_SEAL_DELAY_MS =
      listed(
          "pipe_seal_delay_in_ms",
          COMMON,
          Parameter.integer(10, 60_000),
          "500",
          AT_RESTART,
          "When a running pipe cannot stream, new rows are written to a TsFile and sent"
              + " after this many milliseconds. A longer delay increases the lag and"
              + " reduces the traffic.");
  public static final Parameter<Double> DISK_FREE_MIN =
      listed(
          "disk_space_warning_threshold",
          COMMON,
          Parameter.fraction(0, 1),
          "0.05",
          AT_RESTART,
          "A DataNode becomes ReadOnly when the free fraction of its disk falls below"
              + " this value.");
  public static final Parameter<Long> SENDER_PAUSE_MS_MAX =
      listed(
          "sender_pause_max_in_ms",
          COMMON,
          Parameter.longInteger(1_000, 1L << 40),
          "120000",
          AT_LOAD_CONFIGURATION,
          "SHOW PROBLEMS lists a device that has delivered no readings, or an edge whose backlog has not shrunk, for this long. A device that delivers less often gets at least three times its usual pause.");
  public static final Parameter<Long> BACKUP_AGE_MS_MAX =
      listed(
          "backup_age_max_in_ms",
          COMMON,
          Parameter.longInteger(0, 1L << 40),
          "172800000",
          AT_LOAD_CONFIGURATION,
          "SHOW PROBLEMS lists a DataNode whose last backup is older than this. A node without any backup is listed only if its cluster has an authority for edges. The check does not apply if backup_target is set, and 0 turns it off.");
  public static final Parameter<Boolean> TIMES_CHECKED =
      listed(
          "timestamp_precision_check_enabled",
          COMMON,
          Parameter.flag(),
          "true",
          AT_LOAD_CONFIGURATION,
          "Whether to reject timestamps after the year 2286, which are probably"
              + " in a finer unit than timestamp_precision.");
  public static final Parameter<Integer> CONTINUOUS_QUERY_EVERY_MS_MIN =
      listed(
          "continuous_query_min_every_interval_in_ms",
          COMMON,
          Parameter.integer(1, Integer.MAX_VALUE),
          "1000",
          AT_RESTART,
          "The shortest interval that a continuous query may have, in milliseconds.");
  public static final Parameter<String> WILDCARD_COLUMN_ORDER =
      listed(
          "wildcard_column_order",
          COMMON,
          Parameter.oneOf("iotdb", "name"),
          "iotdb",
          AT_RESTART,
          "Order of the columns that a wildcard selects. iotdb: as in IoTDB and Sluice 0.2.0. name: by device, then by measurement, as in Sluice 0.1.0. Use the same value on all DataNodes.");

  // ------------------------------------------------------------------ iotdb-confignode.properties

  public static final Parameter<String> CN_INTERNAL_ADDRESS =
      listed(
          "cn_internal_address",
          CONFIGNODE,
          Parameter.requiredText(ADDRESS),
          "127.0.0.1",
          AT_RESTART,
          "The address on which this ConfigNode listens and at which the other nodes"
              + " reach it.");
  public static final Parameter<Integer> CN_INTERNAL_PORT =
      listed(
          "cn_internal_port",
          CONFIGNODE,
          port(),
          "10710",
          AT_RESTART,
          "The port for requests from other nodes.");
  public static final Parameter<Integer> CN_CONSENSUS_PORT =
      listed(
          "cn_consensus_port",
          CONFIGNODE,
          port(),
          "10720",
          AT_RESTART,
          "The port for Raft traffic between ConfigNodes.");
  public static final Parameter<List<HostPort>> CN_TARGETS =
      listed(
          "cn_target_config_node_list",
          CONFIGNODE,
          Parameter.endpoints(),
          "127.0.0.1:10710",
          AT_RESTART,
          "The cn_internal_address and cn_internal_port of a ConfigNode to join. The"
              + " first ConfigNode of a cluster names itself.");
  public static final Parameter<String> CN_SYSTEM_DIR =
      listed(
          "cn_system_dir",
          CONFIGNODE,
          Parameter.requiredText("a directory"),
          "data/confignode/system",
          AT_RESTART,
          "The directory for the identity of this node and for all metadata of the" + " cluster.");
  public static final Parameter<Integer> CN_METRICS_PORT =
      listed(
          "cn_metric_prometheus_reporter_port",
          CONFIGNODE,
          Parameter.integer(0, 65_535),
          "9091",
          AT_RESTART,
          "The port of the Prometheus endpoint /metrics. 0 disables it.");

  // ------------------------------------------------------------------ iotdb-datanode.properties

  public static final Parameter<String> DN_RPC_ADDRESS =
      listed(
          "dn_rpc_address",
          DATANODE,
          Parameter.requiredText(ADDRESS),
          "127.0.0.1",
          AT_RESTART,
          "The address on which this DataNode listens for clients and edges.");
  public static final Parameter<Integer> DN_RPC_PORT =
      listed(
          "dn_rpc_port", DATANODE, port(), "6667", AT_RESTART, "The port for clients and edges.");
  public static final Parameter<String> DN_ADVERTISED_RPC_ADDRESS =
      listed(
          "dn_advertised_rpc_address",
          DATANODE,
          Parameter.text("a host name or an IP address"),
          "",
          AT_RESTART,
          "The address that this DataNode announces to clients and edges, if it is behind NAT or a proxy."
              + " Empty means dn_rpc_address. With 0.0.0.0, they keep the address that they were given.");
  public static final Parameter<Integer> DN_ADVERTISED_RPC_PORT =
      listed(
          "dn_advertised_rpc_port",
          DATANODE,
          Parameter.integer(0, 65_535),
          "0",
          AT_RESTART,
          "The port that this DataNode announces to clients and edges. 0 means dn_rpc_port.");
  public static final Parameter<String> DN_INTERNAL_ADDRESS =
      listed(
          "dn_internal_address",
          DATANODE,
          Parameter.requiredText(ADDRESS),
          "127.0.0.1",
          AT_RESTART,
          "The address on which this DataNode listens for other nodes and at which"
              + " they reach it.");
  public static final Parameter<Integer> DN_INTERNAL_PORT =
      listed(
          "dn_internal_port",
          DATANODE,
          port(),
          "10730",
          AT_RESTART,
          "The port for requests from other nodes.");
  public static final Parameter<Integer> DN_CONSENSUS_PORT =
      listed(
          "dn_data_region_consensus_port",
          DATANODE,
          port(),
          "10760",
          AT_RESTART,
          "The port for Raft traffic between DataNodes.");
  public static final Parameter<List<HostPort>> DN_TARGETS =
      listed(
          "dn_target_config_node_list",
          DATANODE,
          Parameter.endpoints(),
          "127.0.0.1:10710",
          AT_RESTART,
          "The ConfigNodes of the cluster to join. One that is reachable is enough.");
  public static final Parameter<String> DN_SYSTEM_DIR =
      listed(
          "dn_system_dir",
          DATANODE,
          Parameter.requiredText("a directory"),
          "data/datanode/system",
          AT_RESTART,
          "The directory for the identity of this node.");
  public static final Parameter<String> DN_DATA_DIR =
      listed(
          "dn_data_dirs",
          DATANODE,
          Parameter.requiredText("directories, separated by commas"),
          "data/datanode/data",
          AT_RESTART,
          "The directories for the Raft logs (the write-ahead logs), manifests and TsFiles of the regions, one for each disk.");
  public static final Parameter<String> DN_SYNC_DIR =
      listed(
          "dn_sync_dir",
          DATANODE,
          Parameter.requiredText("a directory"),
          "data/datanode/sync",
          AT_RESTART,
          "The directory for this node's copy of the pipe table and for files in"
              + " transfer. Files are copied instead of linked if it is on another file system than their region.");
  public static final Parameter<String> DN_FUNCTION_DIR =
      listed(
          "udf_lib_dir",
          DATANODE,
          Parameter.requiredText("a directory"),
          "ext/udf",
          AT_RESTART,
          "The directory for the jars of user-defined functions. Their code runs"
              + " inside the DataNode without a sandbox, so only administrators should have"
              + " write access.");
  public static final Parameter<String> DN_PROVISIONING_SCRIPT =
      listed(
          "dn_provisioning_script",
          DATANODE,
          Parameter.text("a file of SQL statements"),
          "",
          AT_RESTART,
          "A script that the node runs once, as root, before it first accepts clients. The"
              + " script can refer to environment variables. See docs/fleet/enrolment.md.");
  public static final Parameter<Integer> DN_CLIENTS_MAX =
      listed(
          "dn_rpc_max_concurrent_client_num",
          DATANODE,
          Parameter.integer(1, 65_535),
          "65535",
          AT_RESTART,
          "The maximum number of client sessions. Further logins are rejected."
              + " Connections also never use more than half of the process's limit of open"
              + " files (ulimit -Hn).");
  public static final Parameter<Integer> DN_SENDERS_MAX =
      listed(
          "dn_sync_max_concurrent_sender_num",
          DATANODE,
          Parameter.integer(1, 65_535),
          "10000",
          AT_RESTART,
          "At the cloud, the maximum number of connections from edges. Further"
              + " edges are rejected and retry later.");
  public static final Parameter<Integer> DN_FRAME_BYTES_MAX =
      listed(
          "dn_thrift_max_frame_size",
          DATANODE,
          Parameter.integer(1 << 20, 512 << 20),
          "67108864",
          AT_RESTART,
          "The maximum size of a client request, in bytes.");
  public static final Parameter<Long> DN_STAGING_BYTES_MAX =
      listed(
          "dn_sync_staging_bytes_max",
          DATANODE,
          Parameter.longInteger(1 << 20, Long.MAX_VALUE),
          "10737418240",
          AT_RESTART,
          "At the cloud, the maximum total size of files in transfer, in bytes. At"
              + " the limit, edges wait.");
  public static final Parameter<Long> DN_SYNC_BACKLOG_BYTES_MAX =
      listed(
          "sync_backlog_bytes_max",
          DATANODE,
          Parameter.longInteger(0, Long.MAX_VALUE),
          "0",
          AT_LOAD_CONFIGURATION,
          "At an edge, the maximum size of the files on this DataNode that a pipe has"
              + " not sent, in bytes. 0 means that only the disk limits it. At the limit,"
              + " sync_backlog_policy applies.");
  public static final Parameter<String> DN_SYNC_BACKLOG_POLICY =
      listed(
          "sync_backlog_policy",
          DATANODE,
          Parameter.oneOf("refuse_writes", DROP_OLDEST),
          "refuse_writes",
          AT_LOAD_CONFIGURATION,
          "What an edge does when the backlog is at its limit. refuse_writes rejects"
              + " writes with status 600 until the pipe has made progress. drop_oldest"
              + " deletes the oldest files, even if they have not been sent; SHOW PIPE p"
              + " QUARANTINE lists what was lost.");
  public static final Parameter<Long> DN_SCRUB_INTERVAL_MS =
      listed(
          "dn_scrub_interval_in_ms",
          DATANODE,
          Parameter.longInteger(0, Long.MAX_VALUE),
          "604800000",
          AT_LOAD_CONFIGURATION,
          "The checksum of every TsFile is verified once in this many milliseconds."
              + " With 0, only the SCRUB statement verifies files.");
  public static final Parameter<Long> DN_SCRUB_BYTES_PER_SECOND =
      listed(
          "dn_scrub_bytes_per_second",
          DATANODE,
          Parameter.longInteger(-1, 1L << 40),
          "-1",
          AT_LOAD_CONFIGURATION,
          "The maximum read rate of this periodic verification, in bytes per second. 0"
              + " means no limit. -1 chooses the rate that verifies all files in half of the"
              + " interval, and at least 8 MiB per second.");
  public static final Parameter<Long> DN_CHUNK_CACHE_BYTES =
      listed(
          "dn_chunk_cache_bytes",
          DATANODE,
          Parameter.longInteger(0, 1L << 40),
          "67108864",
          AT_RESTART,
          "The size of the cache for recently read chunks of TsFiles, in bytes.");
  public static final Parameter<Long> DN_WRITE_BYTES_MAX =
      listed(
          "dn_write_memory_bytes_max",
          DATANODE,
          Parameter.longInteger(0, 1L << 40),
          "0",
          AT_RESTART,
          "The memory for rows that are not yet in a TsFile, for all regions together,"
              + " in bytes. At the limit, writes are delayed and then rejected with status"
              + " 606. 0 means half of the heap, which is also the maximum.");
  public static final Parameter<Long> DN_UNSEALED_LOG_BYTES_MAX =
      listed(
          "dn_unsealed_log_bytes_max",
          DATANODE,
          Parameter.longInteger(0, 1L << 40),
          "0",
          AT_RESTART,
          "The growth of all Raft logs together, in bytes, after which regions write their rows"
              + " to TsFiles. Each log gets at least 64 MiB. A higher value gives many regions larger"
              + " files, but the start after a crash takes longer. 0 means the memory for rows, but"
              + " at most 2% of the disk.");
  public static final Parameter<Long> DN_SCHEMA_BYTES_MAX =
      listed(
          "dn_schema_memory_bytes_max",
          DATANODE,
          Parameter.longInteger(0, 1L << 40),
          "0",
          AT_LOAD_CONFIGURATION,
          "Heap for the names, tags and deletions of series, in bytes. At this limit, new series are"
              + " rejected (502) and existing ones remain writable. 0: a third of the heap.");
  public static final Parameter<Long> DN_QUERY_BYTES_MAX =
      listed(
          "dn_query_memory_bytes_max",
          DATANODE,
          Parameter.longInteger(0, 1L << 40),
          "0",
          AT_RESTART,
          "The memory for all queries together, in bytes. Queries wait until memory is"
              + " free, and a query that needs more than this fails with status 301. 0 means"
              + " a third of the heap.");
  public static final Parameter<Long> DN_CLOCK_STEADY_MS =
      listed(
          "dn_clock_steady_time_in_ms",
          DATANODE,
          Parameter.longInteger(0, Long.MAX_VALUE),
          "3600000",
          AT_RESTART,
          "Expired files are deleted only after the system clock has run without a"
              + " jump for this many milliseconds since the node started. Choose more than"
              + " the time that it takes to correct a wrong clock. With 0, the node follows every jump at once.");
  public static final Parameter<Integer> DN_METRICS_PORT =
      listed(
          "dn_metric_prometheus_reporter_port",
          DATANODE,
          Parameter.integer(0, 65_535),
          "9092",
          AT_RESTART,
          "The port of the Prometheus endpoint /metrics. 0 disables it.");

  /** All of them, in the order of the files. Immutable. */
  public static final List<Parameter<?>> ALL =
      Stream.of(
              LISTED,
              BackupParameters.ALL,
              InferenceParameters.ALL,
              ClientTlsParameters.ALL,
              NodeTlsParameters.ALL,
              RestParameters.ALL,
              MqttParameters.ALL)
          .flatMap(List::stream)
          .toList();

  private Parameters() {}

  private static Parameter.ValueType<Integer> port() {
    return Parameter.integer(1, 65_535);
  }

  private static <T> Parameter<T> listed(
      String key,
      Parameter.ConfFile file,
      Parameter.ValueType<T> type,
      String defaultText,
      Parameter.Reload reload,
      String meaning) {
    var parameter = new Parameter<>(key, file, type, defaultText, reload, meaning);
    LISTED.add(parameter);
    return parameter;
  }
}
