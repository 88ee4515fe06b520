package io.sluice.sync.receiver.port;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The receiving cluster, as a session sees it. Calls may block. Thread-safe. */
public interface TargetCluster {
  /** Compared with the sender's: a cluster does not send to itself. */
  UUID clusterId();

  /** Returns the unit of this cluster's timestamps. */
  default TimePrecision precision() {
    return TimePrecision.MILLISECOND;
  }

  /**
   * Returns this cluster for a sender with coarser timestamps. All timestamps that it takes and
   * returns are the sender's. Only a cluster that is finer than milliseconds is asked.
   */
  default TargetCluster converting(Supplier<TimeScale> scale) {
    throw new UnsupportedOperationException("this cluster stores milliseconds");
  }

  /** Client addresses of the DataNodes, for senders that lose this one. */
  List<HostPort> clientAddresses();

  /**
   * The database that takes the rows of a sender's database {@code name}: an equal or ancestor one,
   * else one created with this name.
   */
  String ensureDatabase(String name) throws TargetUnavailableException, DatabaseImpossibleException;

  /** The same without creating one. */
  Optional<String> existingDatabase(String name) throws TargetUnavailableException;

  /** The database's regions by ascending region id; the first is the home of its checkpoints. */
  List<TargetRegion> targets(String database) throws TargetUnavailableException;

  /**
   * What this cluster holds, to be compared with a sender: without files that are corrupt and whose
   * rows that sender brought.
   *
   * @param sender its cluster
   */
  TargetDigests digests(UUID sender);

  /** Returns the stored series and points, for senders that fetch their history. */
  TargetHistory history();

  /** Returns where the points go that senders bring for FETCH SENDERS. */
  TargetUploads uploads();

  /** Returns whether all nodes can store streamed rows. Does not block. */
  default boolean acceptsRows() {
    return false;
  }

  /** Returns whether all nodes can read a checkpoint with coverages. Does not block. */
  default boolean storesCoverages() {
    return true;
  }

  /** Returns whether all nodes can use compact TsFiles. Does not block. */
  default boolean acceptsCompactFiles() {
    return true;
  }

  /** Returns how far the scheduled backups have come. Does not block. */
  default BackupRounds backups() {
    return BackupRounds.NONE;
  }

  /**
   * Returns a number that changes with the TTLs below a path, and is 0 without any. Does not block.
   */
  default long retentionTag(String path) {
    return 0;
  }

  /** Returns whether a backup may have begun that {@link #backups} lacks. Does not block. */
  default boolean mayHaveMissedBackup() {
    return false;
  }

  /**
   * Stores in every region of a database how far one of a sender's databases is complete. The
   * default suits a cluster that answers no queries.
   */
  default void storeHorizon(String database, UUID sender, Completeness report)
      throws TargetUnavailableException {}

  /** Where the tags, attributes and aliases of a source go. */
  TargetProperties properties(Source source, String database);

  /** Returns the room for new series in a database. Only a cluster that limits them is asked. */
  default TargetRoom room(String database) throws TargetUnavailableException {
    throw new TargetUnavailableException("this cluster does not limit series");
  }

  /** What of it is corrupt and can be restored from senders. */
  CorruptFiles corrupt();
}
