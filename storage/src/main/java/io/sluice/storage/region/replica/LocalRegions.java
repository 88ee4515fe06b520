package io.sluice.storage.region.replica;

import io.sluice.common.status.StatusException;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.NodeLoad;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The replicas on this node, as the rest of the DataNode uses them. Thread-safe. */
public interface LocalRegions {
  Optional<LocalRegion> find(UUID id);

  /**
   * The replica for writing. Creates a region in a shared log that is led here at its first use,
   * and blocks meanwhile.
   */
  Optional<LocalRegion> use(UUID id);

  /** Like {@link #use}, but also creates a region of a deleted database, to log the deletion. */
  default Optional<LocalRegion> useToDrop(UUID id) {
    return use(id);
  }

  /**
   * The replica for reading. A region that nobody has written to is not created, but appears empty.
   */
  Optional<LocalRegion> look(UUID id);

  /** Returns whether the region is led here and has never been written. */
  default boolean leadsUnwritten(UUID id) {
    return look(id).isPresent() && find(id).isEmpty();
  }

  List<LocalRegion> all();

  /** The Raft logs on this node, of single regions and shared ones. */
  List<ReplicaState> logs();

  /** The regions in a shared log. Fails unless the log and all its regions are open here. */
  PeerReplicas.Sharing sharing(UUID log) throws StatusException;

  /** Returns the estimated heap of the schemas of a log's regions. */
  long schemaBytes(UUID log);

  /** The result of {@link #unservedRegions} for a log that is not open. */
  int NO_REPLICA = Integer.MAX_VALUE;

  /**
   * Returns how many regions of a log this node could not serve as its leader: {@link #NO_REPLICA}
   * if the log is not open here or hears from no leader, or if the node is stopping; one less if it
   * takes part but could serve none.
   */
  int unservedRegions(UUID log);

  /**
   * The durable image of a region, or the first state of a shared log, for a peer to copy; empty
   * when it is not here.
   */
  Optional<DurableImage> openImage(UUID regionOrLog) throws IOException;

  /** Replicas that belong here and cannot be opened, and why. */
  Map<UUID, String> failed();

  /** Why a running replica is still catching up; empty when it is not. */
  Optional<String> catchingUp(UUID id);

  /** The number of replicas that this node has memory for, including its present ones. */
  int replicasMax();

  /**
   * Returns how much the schemas on this node may still grow; negative if they exceed the limit.
   */
  long schemaBytesFree();

  /** Checks the replicas' sealed files. */
  RegionScrub scrubs();

  /**
   * Makes the replica of a new region with a log of its own and starts it; returns the running one
   * when there is one already. With a single member it leads on return.
   */
  LocalRegion create(UUID id, String database, List<RegionMember> members) throws StatusException;

  /** Creates a log that regions are to share. */
  void createShared(UUID log, List<RegionMember> members) throws StatusException;

  /**
   * Makes an empty replica that waits until a leader takes it in, see {@link #changeMembers};
   * nothing happens when one runs already.
   *
   * @param database of the log's region; empty for a log that regions share
   */
  void join(UUID id, String database) throws StatusException;

  /**
   * At the region's leader: returns once exactly these take part, new ones having caught up. May be
   * called again; a list equal to the present one is success at once. A member with another address
   * than known moves there.
   *
   * @throws StatusException REGION_NOT_HERE when this replica does not lead
   */
  void changeMembers(UUID id, List<RegionMember> members) throws StatusException;

  /**
   * At the region's leader: returns once that member leads.
   *
   * @throws StatusException REGION_NOT_HERE when this replica does not lead
   */
  void transferLeader(UUID id, int toNode) throws StatusException;

  /**
   * Stops the replica and removes its files and log; nothing happens when there is none. A region
   * in a shared log ends on all replicas at once: at another node than the leader this waits for
   * that.
   */
  void delete(UUID id) throws StatusException;

  /** At the leader of a shared log: ends a region on all replicas, even if it has never begun. */
  void end(UUID id, UUID log) throws StatusException;

  /** Returns why the region, or the shared log that it belongs to, cannot be opened here. */
  default Optional<String> failure(UUID region) {
    return Optional.ofNullable(failed().get(region));
  }

  /** At the leader of the old log: returns once the regions have left it. May be repeated. */
  void beginSplit(LogSplitOrder split) throws StatusException;

  /**
   * Creates this node's replica of the new log from the regions that have left. May be repeated.
   */
  void createSplit(LogSplitOrder split) throws StatusException;

  NodeLoad load();

  /** Returns the number of data directories in use. */
  int diskCount();
}
