package io.sluice.sim.replica;

/** What can happen to the replicas in a history. */
enum ReplicaFault {
  KILL,
  POWER_CUT,
  CLEAN_RESTART,
  /** A kill or a power cut between two file operations. */
  CRASH_AT_FILE_OPERATION,
  ALL_POWER_CUT,
  ISOLATION,
  ONE_WAY_CUT,
  /** Nobody can connect to a node, while its own connections work. */
  FIREWALL,
  CONFIG_NODE_CUT,
  OUTDATED_AT_DELETION,
  SLOW_COPIES,
  FULL_DISK,
  IO_ERRORS,
  NO_ROOM_TO_MERGE,
  FULL_CONFIG_NODE,
  LOST_DISK,
  SECOND_LOST_DISK,
  OLD_DISK_RETURNS,
  REJECTED_ENTRY,
  SLOW_TASK,
  LEADER_TRANSFER,
  MIGRATION,
  CLOUD_OUTAGE,
  UNSENT_FILES_DROPPED,
  DATABASE_DELETED,
  FUTURE_POINT,
  IMAGE_COPIED,
  FILES_MERGED,
  POINTS_EXPIRED
}
