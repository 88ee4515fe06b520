package io.sluice.common.feature;

/** Behavior that would stop an older node, or that an older node would silently ignore. */
public enum Feature {
  SHARED_LOGS(2, "shared Raft logs"),
  PRIVILEGES(2, "roles and privileges"),
  TEMPLATES(2, "schema templates"),
  USER_FUNCTIONS(2, "user-defined functions"),
  CONTINUOUS_QUERIES(2, "continuous queries"),
  TLS_SINKS(2, "pipe sinks with TLS"),
  SENDER_CERTIFICATES(2, "pipe senders with client certificates"),
  SERIES_PROPERTIES(2, "aliases, tags, attributes and LOSS settings of time series"),
  LARGE_ENTRIES(2, "writes that exceed one log entry (very large rows, tablets or series lists)"),
  WRITE_DEDUPLICATION(2, "deduplication of retried writes"),
  DROP_OLDEST(2, "sync_backlog_policy=drop_oldest"),
  GAPLESS_EPOCHS(3, "epochs that begin directly after the previous entry of a region"),
  RESTRICTED_ENTRIES(3, "the check of aliases at the leader of a region"),
  REPLICATED_BASELINES(3, "pipe baselines in the log of a region"),
  IOTDB_RECEIVERS(3, "pipes to IoTDB"),
  SENDER_TABLE(3, "SHOW SENDERS and DROP SENDER"),
  HEARTBEAT_INTERVALS(3, "the sink attribute heartbeat_interval_seconds"),
  SET_CONFIGURATION(3, "SET CONFIGURATION and SHOW CONFIGURATION"),
  RECEIPTS(3, "pipes from the classic sync tool of IoTDB"),
  FETCH(3, "FETCH PIPE"),
  SPACE_QUOTAS(3, "space quotas"),
  ATTACHED_FILES(3, "files that LOAD attaches to a region"),
  SINK_MOVES(3, "changes of a pipe sink's host or port"),
  STREAMED_ROWS(3, "streamed rows and the sink attribute linger_ms"),
  REPLICATED_PROPERTIES(3, "tags, attributes and aliases in pipes"),
  SOURCE_HISTORIES(3, "the users and the former senders of pipe sources"),
  MODERN_PRIVILEGES(3, "GRANT ... ON ... TO and REVOKE ... ON ... FROM"),
  TTL_RULES(3, "a TTL on a device or a path pattern"),
  PIPE_SCOPES(3, "pipes with a selection, a prefix or SyncProperties"),
  DURABLE_FILE_ORDERS(4, "merges and removals that every replica executes"),
  REMOVAL_OF_DELETED_POINTS(4, "the removal of deleted points from files that are not merged"),
  REVOCATIONS(4, "REVOKE SENDER"),
  DELIVERED_DROPS(4, "the repetition of database drops for a restored receiver"),
  SENDER_PROCESSES(4, "the detection of two running copies of a sender"),
  JOINS(4, "the authority and join tokens"),
  TYPE_CHANGES(4, "ALTER TIMESERIES ... SET DATA TYPE"),
  RECEIVER_EDITS(4, "the protection of a receiver's edits from resends"),
  LINK_POLICIES(4, "the sink attributes for a byte budget, a rate schedule and a proxy"),
  DEFERRED_BACKLOGS(4, "the sink attributes backlog_order and priority"),
  CONTINUOUS_PROGRESS(4, "continuous queries that follow the changes of their rows"),
  BALANCING(4, "the balancer and changes of the replication factor"),
  SENDER_MANAGEMENT(4, "the management of senders from their receiver"),
  DELIVERY_RECORDS(5, "the records by which a receiver recognizes repeated points"),
  DIVISIBLE_BACKLOGS(5, "history in slices, and priorities for an existing backlog"),
  DELETION_EFFECTS(5, "the record of what a deletion has removed"),
  COMPRESSED_BATCHES(5, "compressed batches of log entries"),
  PRIORITY_LINGER(5, "the sink attribute priority_linger_ms"),
  CHECKED_JOINS(5, "stored settings in a join, and the return of a forgotten edge"),
  MANAGED_KINDS(5, "MQTT rules, TTLs, continuous queries and inspections for senders"),
  PROBLEMS(5, "SHOW PROBLEMS, webhooks and silences"),
  SCHEDULED_BACKUPS(5, "scheduled backups"),
  RESULT_STATES(5, "RECOMPUTE CONTINUOUS QUERY"),
  REMOVAL_RECORDS(6, "the record of freed and lost points, and REPAIR REGIONS"),
  FREE_DELIVERED(6, "the sink attribute free_delivered"),
  STEP_STATISTICS(6, "statistics of booleans, integrals and counters"),
  RANGED_COMPARISONS(6, "a time range in VERIFY SENDERS and REPAIR SENDERS"),
  COMPACT_FILES(6, "compact data files"),
  HELD_VALUES(6, "HOLD, and the windows and functions that came with it"),
  SAVED_VIEWS(6, "saved views"),
  WATCHED_DEVICES(6, "watched devices, working hours and the history of problems"),
  WAITING_SERIES(6, "series that wait for room at the receiver"),
  SETTING_VERSIONS(6, "versions of the settings of senders"),
  QUORUM_BACKUPS(6, "backups while a node is down"),
  BACKUP_COSTS(6, "the cost of backups"),
  RESTORED_SERIES(6, "RESTORE"),
  UNCONFIRMED_SLICES(6, "deferrals that keep the unconfirmed slices of an earlier backlog"),
  REMOTE_OPERATIONS(
      6, "starting, releasing and recomputing at senders, their sampling and their usage"),
  DISCARDED_POINTS(7, "RETRY PIPE ... QUARANTINE FORCE, and the quarantine of a deleted database"),
  TTL_SOURCES(7, "the record of the path that set a database's TTL"),
  CLAIMS_AT_LEADERS(7, "the detection of colliding points that arrive at different DataNodes"),
  SETTLED_ROWS(7, "the record of the rows that a sender may repeat"),
  SOURCE_HORIZONS(7, "the record of how far senders are complete"),
  SELECTED_GAPS(7, "pipes that send the gaps of their series, and the state at their start time"),
  QUOTED_NAMES(7, "wildcards that match names in backquotes"),
  SAMPLING(7, "the sampling of series"),
  SUMS_WITHOUT_NAN(7, "statistics that skip NaN"),
  COUNTER_RUNS(7, "statistics of counters that recognize dips and false readings"),
  QUERY_DIALECT(7, "continuous queries without HOLD or RAW, or with the syntax of 0.7.0,"),
  LIMITED_SILENCES(7, "a silence of only the present problems"),
  CLUSTER_SECRET(7, "the cluster secret"),
  UNLISTED_ADDRESSES(7, "the refusal of senders without a user at a cloud with an authority");

  private final int level;
  private final String description;

  Feature(int level, String description) {
    this.level = level;
    this.description = description;
  }

  /** Returns the lowest feature level at which the feature may be used. */
  public int level() {
    return level;
  }

  /** Returns the name of the feature in error messages. */
  public String description() {
    return description;
  }
}
