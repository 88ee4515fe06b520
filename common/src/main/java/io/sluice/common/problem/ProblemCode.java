package io.sluice.common.problem;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of problems. The names are sent, stored and shown, so they must not change. */
public enum ProblemCode {
  SILENT(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.NONE,
      0,
      "Check the power and the network link of the edge. If it is gone permanently, run DROP SENDER."),
  REFUSED(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Check the password, the certificate and the privileges with which the pipe connects, or correct what the text names. The pipe retries automatically."),
  PEER_REFUSED(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      30,
      "Find the peer in SHOW SENDERS. Switch it off or admit it. If it is a clone, run sluice new-identity on it."),
  UNCONFIRMED_COPY(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Confirm the copy with one of the statements in the text, or run sluice new-identity on it. It keeps its readings meanwhile."),
  PIPE_STOPPED(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.NONE,
      20,
      "Run START PIPE at the sender, or START SENDERS name at the cloud if the edge allows start_pipe. If the pipe was dropped, create it again, or run DROP SENDER at the receiver."),
  DATA_STOPPED(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Run SHOW SENDER DEVICES, and check the sensors, their collector and the selection of the pipe. If the site rests on purpose, run CREATE WORKING HOURS."),
  DEVICE_STOPPED(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Check the devices, their clocks and their connection to the edge. SHOW SENDER DEVICES lists them all. If they rest on purpose, run CREATE WORKING HOURS. If they are gone, run RETIRE DEVICE with their paths."),
  SERIES_STOPPED(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Check the sensors, and whether the device has changed its messages. SHOW SENDER DEVICES lists all series. If they are gone, run RETIRE DEVICE with their paths."),
  DATABASE_STOPPED(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      45,
      "Check the sensors and the collector of the database. If it is no longer in use, run RETIRE DEVICE with its path."),
  WATCH_LIMIT(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      60,
      "Narrow the selection of the pipe, or run RETIRE DEVICE for devices that are gone. All points are still stored and sent."),
  BACKLOG(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.PLAIN,
      10,
      "Check the network link and the rate limit of the sink, or narrow the selection."),
  CHANGE_FAILED(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      30,
      "Correct and repeat the statement, or return to a version of SHOW SENDER VERSIONS with ALTER SENDERS ... REVERT TO VERSION. To only withdraw it, use ALTER SENDERS ... RESET or STOP SENDER REQUEST."),
  SETTINGS_MISSING(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      30,
      "Take the value from SHOW SENDER VERSIONS, and set it for the name of the edge with ALTER SENDERS. If the edge does not need it, set the value that it is to have, which can be empty."),
  WEBHOOK_FAILING(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      60,
      "Check the receiving service, and run VERIFY WEBHOOK. Messages are retried automatically."),
  UNREACHABLE(
      Origin.PIPE,
      Severity.WARNING,
      InCause.LABELLED,
      60,
      "Check the network link and the address of the sink. The pipe keeps its backlog and retries automatically."),
  TRANSFER(
      Origin.PIPE,
      Severity.WARNING,
      InCause.LABELLED,
      60,
      "Check the disks, quotas and regions of the receiver. The pipe retries automatically."),
  DATABASE(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Use a pipe with another prefix. Or export the conflicting database at the receiver and delete it, which deletes its points."),
  CONFLICT(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Run SHOW PIPE ... QUARANTINE at the sender, widen the series or remove the alias at the receiver, and run RETRY PIPE ... QUARANTINE. From the cloud, use INSPECT SENDERS name QUARANTINE and RETRY SENDERS name QUARANTINE. If the type cannot be widened, export the series at the receiver and delete it there. To give up quarantined points, delete them at the sender and run RETRY PIPE ... QUARANTINE FORCE, which discards the deleted points of all quarantined series."),
  SERIES_WAITING(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.PLAIN,
      10,
      "If the series are unwanted, correct their source and narrow the selection with ALTER SENDERS or ALTER PIPE. Otherwise raise the limit with SET SPACE QUOTA at the receiver, or delete series there, or give it a larger heap. The pipe then sends them automatically."),
  SOURCE(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.LABELLED,
      30,
      "Run SCRUB REGIONS at the sender, and check its disk."),
  PRIORITY(
      Origin.PIPE,
      Severity.WARNING,
      InCause.PLAIN,
      60,
      "Correct the priority with ALTER SENDERS or ALTER PIPESINK."),
  SELECTION(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.LABELLED,
      60,
      "Correct the paths with ALTER SENDERS or ALTER PIPE, unless the series have yet to be written."),
  SHARED(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Give each sender a pipe with its own prefix."),
  DIVERGED(
      Origin.PIPE,
      Severity.WARNING,
      InCause.LABELLED,
      10,
      "Run VERIFY PIPE, and then REPAIR PIPE at the end that has the values to keep."),
  LOG_REWOUND(
      Origin.PIPE,
      Severity.WARNING,
      InCause.PLAIN,
      10,
      "If the sender was restored from a backup, FETCH PIPE returns the points that it has lost."),
  PROPERTIES(
      Origin.PIPE,
      Severity.WARNING,
      InCause.LABELLED,
      60,
      "Correct what the text names. Points are not affected."),
  ORDER_IGNORED(
      Origin.PIPE,
      Severity.WARNING,
      InCause.PLAIN,
      10,
      "Remove backlog_order and priority from the sink."),
  PROPERTIES_IGNORED(
      Origin.PIPE, Severity.WARNING, InCause.PLAIN, 10, "Use a pipe without SyncProperties."),
  BUDGET_LOW(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      10,
      "Raise byte_budget, narrow the selection, or raise linger_ms."),
  BUDGET_USED(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.PLAIN,
      10,
      "Raise byte_budget, or wait for the next period. The sender keeps its backlog."),
  PAUSED(
      Origin.PIPE,
      Severity.CRITICAL,
      InCause.PLAIN,
      30,
      "Give rate_schedule a time for sending, or check the ConfigNodes of the sender if the text names them."),
  SCHEDULED_PAUSE(Origin.PIPE, Severity.NONE, InCause.PLAIN, 0, ""),
  READ_ONLY(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Free disk space, shorten a TTL, or let the pipes catch up. Writes are then accepted automatically. If the node has a pipe, the text says why it does not free its old points."),
  DISK_FAILED(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Mount or replace the disk, or remove it from dn_data_dirs. Then restart the node."),
  DISK_LOW(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      10,
      "Free or add disk space, or set a shorter TTL. If the node has a pipe, the text says why it does not free its old points."),
  WRITES_REJECTED(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Correct the client. The file node.log of that node names the series and the cause. For an edge, run INSPECT SENDERS name NODE_LOG."),
  RESTARTING(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Check the power supply and the memory of the machine, and read its node.log. For an edge, run INSPECT SENDERS name NODE_LOG."),
  DATA_LOST(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.NONE,
      0,
      "SHOW PIPE ... QUARANTINE at the sender lists the times, and REPAIR REGIONS those of corrupt files. Fetch what the other end still stores, and RESTORE the rest from a backup. If space was short, add disk space or bandwidth, or change sync_backlog_policy."),
  TTL_REVERTED(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.NONE,
      0,
      "Check SHOW ALL TTL, and repeat the later SET TTL or UNSET TTL. To accept the TTL of a path and delete its expired points, set it to INF, and change it back a minute later."),
  CORRUPT_FILE(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.NONE,
      30,
      "Run SCRUB REGIONS to list the files. Repair them from a sender or a backup. REPAIR REGIONS says what would be lost otherwise."),
  UNKNOWN_REGIONS(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      60,
      "Restore the ConfigNodes from a newer backup, or load the files of these regions. The file node.log lists them."),
  SCHEMA_MEMORY(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      10,
      "Delete series that are not needed, or give the node a larger heap."),
  UPGRADE_REFUSED(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      300,
      "Correct what the text names. The machine repeats the upgrade daily, or at once with sudo sluice activate."),
  CLOCK(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.LABELLED,
      10,
      "Synchronize the clock, for example with NTP. If all edges are affected, check the clock of the receiver."),
  TIMESTAMPS(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      10,
      "Check the clock, the time zone and the timestamp unit of the device. The file node.log of that node names it. For an edge, run INSPECT SENDERS name NODE_LOG."),
  RENEWAL(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      30,
      "Correct what the text names, or run sluice join again, before the certificate expires."),
  CERTIFICATE(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      30,
      "Renew the certificate, and run LOAD CONFIGURATION."),
  BACKUP_OVERDUE(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      10,
      "Run SHOW BACKUP. Without a backup_target, run sluice backup. If the node needs no backups, set backup_age_max_in_ms to 0."),
  BACKUP_FAILED(
      Origin.OBSERVER,
      Severity.CRITICAL,
      InCause.NONE,
      20,
      "Correct what the text names. The cluster tries again automatically, and SHOW BACKUP shows the result."),
  BACKUP_DAMAGED(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      0,
      "Repair corrupt files. For lost objects, check the disk or the lifecycle rules of backup_target, and run sluice check-backup."),
  BACKUP_IN_HOME(
      Origin.OBSERVER,
      Severity.WARNING,
      InCause.NONE,
      0,
      "Set backup_target to s3://BUCKET/PREFIX or to a directory on another machine, and run sluice backup --init."),
  NOT_BACKED_UP(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      0,
      "Run SHOW BACKUP at the cloud, and correct its backups. Free space at the edge, or raise its space quota."),
  CLOSED(
      Origin.CLUSTER,
      Severity.CRITICAL,
      InCause.NONE,
      0,
      "Repeat the revocations that the restore has lost, and run SET CONFIGURATION 'sync_closed'='false'."),
  MQTT_BROKER(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.LABELLED,
      20,
      "Check the broker and the mqtt_broker parameters. The node reconnects automatically."),
  MQTT_RULES(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      10,
      "Correct the rules file, and run LOAD CONFIGURATION."),
  MQTT_WEAR(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      60,
      "Change the publisher as the text describes."),
  COLLECTOR_DOWN(
      Origin.NODE,
      Severity.CRITICAL,
      InCause.LABELLED,
      20,
      "Correct the cause that SHOW COLLECTORS gives at the edge. The collector retries automatically."),
  COLLECTOR_GAP(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      0,
      "Run SHOW COLLECTORS at the edge, or INSPECT SENDERS name COLLECTORS. If gaps recur, raise sampling or opcua_sampling, or let the server grant longer queues."),
  COLLECTOR_LAG(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      120,
      "For old source timestamps, follow the text. Otherwise select fewer variables, or raise sampling or opcua_sampling."),
  COLLECTOR_VARIABLES(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      20,
      "Run SHOW COLLECTORS at the edge, or INSPECT SENDERS name COLLECTORS. Correct or exclude the variables that it names."),
  COLLECTOR_CLOCK(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      20,
      "Synchronize the clocks of the OPC UA server and the edge, or follow the text."),
  COLLECTOR_FILE(
      Origin.NODE,
      Severity.WARNING,
      InCause.LABELLED,
      10,
      "Correct opcua.conf, and run LOAD CONFIGURATION."),
  NO_CONFIG_NODE(
      Origin.NODE, Severity.CRITICAL, InCause.NONE, 10, "Start a majority of the ConfigNodes."),
  REPLICA_DOWN(
      Origin.NODE,
      Severity.WARNING,
      InCause.NONE,
      60,
      "Run SHOW REGIONS, and check the disk of the node."),
  NODE_DOWN(
      Origin.CLUSTER,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Start the node, or remove it from the cluster."),
  REGION_UNAVAILABLE(
      Origin.CLUSTER,
      Severity.CRITICAL,
      InCause.NONE,
      20,
      "Run SHOW REGIONS, and start the DataNodes that are down."),
  MOVE_STUCK(
      Origin.CLUSTER,
      Severity.WARNING,
      InCause.NONE,
      0,
      "Run SHOW BALANCER. Remove the obstacle, or run CANCEL ALL MIGRATIONS."),
  CONTINUOUS_QUERY(
      Origin.CLUSTER,
      Severity.WARNING,
      InCause.LABELLED,
      30,
      "Read LastError in SHOW CONTINUOUS QUERIES, and correct the query or the privileges of its user. For a query from the cloud, run INSPECT SENDERS name CONTINUOUS_QUERIES."),
  SUMMARY_SKIPPED(
      Origin.CLUSTER,
      Severity.CRITICAL,
      InCause.NONE,
      10,
      "Make the TTL longer than the window, or compute long windows from shorter ones. Skipped in SHOW CONTINUOUS QUERIES has the details. For a query from the cloud, run INSPECT SENDERS name CONTINUOUS_QUERIES."),
  SUMMARY_EMPTY(
      Origin.CLUSTER,
      Severity.WARNING,
      InCause.NONE,
      120,
      "Correct the paths of the query, which at an edge have no prefix, or drop it."),
  DEFAULT_PASSWORD(
      Origin.CLUSTER, Severity.WARNING, InCause.NONE, 60, "Run ALTER USER root SET PASSWORD."),
  OPEN_PORTS(
      Origin.CLUSTER,
      Severity.WARNING,
      InCause.NONE,
      60,
      "Follow the text. To replace a node before the cluster has its secret, start the new one with SLUICE_CLUSTER_SECRET=pending."),
  OTHER(
      Origin.NODE,
      Severity.WARNING,
      InCause.PLAIN,
      60,
      "Follow the text. It comes from another version of Sluice.");

  /** Who can tell whether a problem stands. */
  public enum Origin {
    /** The leading ConfigNode, even if the subject is silent. */
    OBSERVER,
    /** A running pipe. */
    PIPE,
    /** A DataNode, about itself. */
    NODE,
    /** Any node of a cluster, about all of it. */
    CLUSTER
  }

  /** In ascending order. */
  public enum Severity {
    /** The operator has asked for this condition, so it is not listed. */
    NONE,
    WARNING,
    /** Points are lost, wrong or not delivered. */
    CRITICAL
  }

  /** How the Cause columns show a finding. */
  enum InCause {
    NONE,
    PLAIN,
    LABELLED
  }

  private final Origin origin;
  private final Severity severity;
  private final InCause inCause;
  private final int holdSeconds;
  private final String remedy;

  ProblemCode(Origin origin, Severity severity, InCause inCause, int holdSeconds, String remedy) {
    this.origin = origin;
    this.severity = severity;
    this.inCause = inCause;
    this.holdSeconds = holdSeconds;
    this.remedy = remedy;
  }

  /** Returns the code with this name, if this version knows it. */
  public static Optional<ProblemCode> named(String name) {
    return Stream.of(values()).filter(code -> code.name().equals(name)).findFirst();
  }

  public Origin origin() {
    return origin;
  }

  public Severity severity() {
    return severity;
  }

  InCause inCause() {
    return inCause;
  }

  /** Returns how long a problem must last before it is worth a notification. */
  public long holdMs() {
    return holdSeconds * 1_000L;
  }

  public String remedy() {
    return remedy;
  }

  /**
   * Returns whether a mobile link causes this routinely, so that only its effect on the backlog
   * counts.
   */
  public boolean isRoutine() {
    return this == UNREACHABLE || this == TRANSFER || this == BACKLOG;
  }

  /** Returns whether a subject can have several of these problems, each with its own text. */
  public boolean hasParts() {
    return this == WRITES_REJECTED;
  }

  /**
   * Returns the problems of the same subject that can cause this one, or that include it. No
   * warning hides the outage of a device.
   */
  public Set<ProblemCode> causes() {
    return switch (this) {
      case DATA_STOPPED -> outages();
      case DATABASE_STOPPED -> with(outages(), DATA_STOPPED, DEVICE_STOPPED);
      case DEVICE_STOPPED -> with(failedWrites(), DATA_STOPPED);
      case SERIES_STOPPED -> EnumSet.of(WRITES_REJECTED, COLLECTOR_VARIABLES);
      case COLLECTOR_GAP -> EnumSet.of(RESTARTING);
      case BACKLOG -> EnumSet.of(SOURCE);
      case SOURCE -> EnumSet.of(CORRUPT_FILE);
      case WRITES_REJECTED, CONTINUOUS_QUERY, MQTT_BROKER, COLLECTOR_DOWN ->
          EnumSet.of(READ_ONLY, REGION_UNAVAILABLE);
      case REPLICA_DOWN -> EnumSet.of(DISK_FAILED);
      case DISK_LOW -> EnumSet.of(READ_ONLY);
      case BUDGET_LOW -> EnumSet.of(BUDGET_USED);
      case PEER_REFUSED, RENEWAL -> EnumSet.of(REFUSED);
      case BACKUP_OVERDUE -> EnumSet.of(CLOCK, BACKUP_FAILED);
      case CERTIFICATE, TIMESTAMPS -> EnumSet.of(CLOCK);
      default -> Set.of();
    };
  }

  private static Set<ProblemCode> failedWrites() {
    return EnumSet.of(
        READ_ONLY,
        WRITES_REJECTED,
        MQTT_BROKER,
        COLLECTOR_DOWN,
        NO_CONFIG_NODE,
        REGION_UNAVAILABLE);
  }

  private static Set<ProblemCode> outages() {
    return with(
        failedWrites(),
        SILENT,
        REFUSED,
        PIPE_STOPPED,
        UNCONFIRMED_COPY,
        CONFLICT,
        SERIES_WAITING,
        SOURCE,
        SELECTION,
        BUDGET_USED,
        PAUSED,
        SUMMARY_SKIPPED);
  }

  private static Set<ProblemCode> with(Set<ProblemCode> codes, ProblemCode... more) {
    Collections.addAll(codes, more);
    return codes;
  }
}
