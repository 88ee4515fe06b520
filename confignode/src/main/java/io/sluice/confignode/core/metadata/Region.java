package io.sluice.confignode.core.metadata;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * One region as the cluster knows it. It is recorded before it is made and until it is gone: {@code
 * unconfirmed} names the DataNodes that have yet to say that they made it (phase LIVE or
 * PENDING_DROP) or removed it (phase DRAINING).
 *
 * @param uuid of its Raft group, never used twice
 * @param database empty for a shared log, which regions of many databases are in
 * @param replicas DataNode ids; the first is the preferred leader
 * @param log region id of the shared log that its entries go through, whose replicas it has always;
 *     {@link #OWN_LOG} when it is a Raft group itself
 */
public record Region(
    int id,
    UUID uuid,
    String database,
    List<Integer> replicas,
    long createdAtMs,
    Phase phase,
    SortedSet<Integer> unconfirmed,
    int log) {
  /** Of {@link #log}: it is a Raft group with a log of its own. */
  public static final int OWN_LOG = -1;

  /** Codes are stored: never change one. */
  public enum Phase {
    LIVE(1),
    /** Its database is dropped: no longer in the catalog, still to be removed from its nodes. */
    DRAINING(2),
    /** Its database is dropped, and pipes have still to ship it: see {@link PendingDrop}. */
    PENDING_DROP(3);

    private final int code;

    Phase(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }
  }

  public Region {
    replicas = List.copyOf(replicas);
    unconfirmed = Collections.unmodifiableSortedSet(new TreeSet<>(unconfirmed));
  }

  /** One with a log of its own. */
  public Region(
      int id,
      UUID uuid,
      String database,
      List<Integer> replicas,
      long createdAtMs,
      Phase phase,
      SortedSet<Integer> unconfirmed) {
    this(id, uuid, database, replicas, createdAtMs, phase, unconfirmed, OWN_LOG);
  }

  /** Whether it is no region of a database, but a log that regions of databases are in. */
  public boolean sharedLog() {
    return database.isEmpty();
  }

  /** Whether it is a region of a database that exists. */
  public boolean live() {
    return phase == Phase.LIVE && !sharedLog();
  }

  /** Region id of the Raft group that its entries go through: its own, or a shared log's. */
  public int logId() {
    return log == OWN_LOG ? id : log;
  }

  public Region confirmedBy(int dataNode) {
    SortedSet<Integer> rest = new TreeSet<>(unconfirmed);
    rest.remove(dataNode);
    return new Region(id, uuid, database, replicas, createdAtMs, phase, rest, log);
  }

  /** Its database is dropped, and pipes have still to ship it. */
  public Region pendingDrop() {
    return new Region(
        id, uuid, database, replicas, createdAtMs, Phase.PENDING_DROP, unconfirmed, log);
  }

  /**
   * Its database is dropped, and nobody has to ship it.
   *
   * @param newcomer that may have made an empty replica; {@link RegionChange#NOBODY} for none
   */
  public Region drain(int newcomer) {
    SortedSet<Integer> holders = new TreeSet<>(replicas);
    if (newcomer != RegionChange.NOBODY) {
      holders.add(newcomer);
    }
    return new Region(id, uuid, database, replicas, createdAtMs, Phase.DRAINING, holders, log);
  }

  /** {@code newcomer} may have an empty replica of it, or one that others are still to remove. */
  Region alsoOn(int newcomer) {
    SortedSet<Integer> holders = new TreeSet<>(unconfirmed);
    holders.add(newcomer);
    return new Region(id, uuid, database, replicas, createdAtMs, phase, holders, log);
  }

  public Region withReplicas(List<Integer> changed) {
    SortedSet<Integer> unmade = new TreeSet<>(unconfirmed);
    unmade.retainAll(changed);
    return new Region(id, uuid, database, changed, createdAtMs, phase, unmade, log);
  }

  public Region inLog(int sharedLog) {
    return new Region(id, uuid, database, replicas, createdAtMs, phase, unconfirmed, sharedLog);
  }

  /** Whether devices of {@code other} may be devices of this one's database. */
  public boolean overlaps(String other) {
    return other.equals(database)
        || other.startsWith(database + ".")
        || database.startsWith(other + ".");
  }

  /** Whether more than half of the replicas are on {@code nodes}. */
  public boolean majority(Collection<Integer> nodes) {
    return 2 * replicas.stream().filter(nodes::contains).count() > replicas.size();
  }
}
