package io.sluice.sim.sync;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.sim.SimWorld;
import io.sluice.sim.disk.SimFile;
import io.sluice.sim.sync.Point.Place;
import io.sluice.sim.sync.ReceivingRegion.Scheme;
import io.sluice.sim.sync.TargetAccess.Proposal;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.ApplyResult.Unavailable;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The receiving cluster: two DataNodes, and one database with three regions on either of them. */
final class SimCloud {
  static final int TARGETS = 3;
  private static final int NODES = 2;

  final SimWorld<SyncFault> world;
  final SyncTruth truth;

  /** The cluster's id; another one after the cluster was recreated. */
  UUID id;

  final List<ReceivingNode> nodes = new ArrayList<>();
  private final Scheme scheme;
  private final List<ReceivingRegion> regions = new ArrayList<>();

  /** Until when each region has no leader. */
  private final Map<UUID, Long> awayUntilMs = new HashMap<>();

  /** Staged files of all replicas; a replica that lacks one fetches it from another. */
  private final Map<String, SimFile> staged = new HashMap<>();

  private List<ReceivingRegion> copies;
  private long proposals;

  /**
   * Whether some regions were restored and others not, so that they disagree on what has arrived.
   */
  boolean partlyRestored;

  /** Whether the handshake of a dropped pipe has replaced the record of deliveries. */
  boolean lateHandshake;

  /** Values of a former session that arrived after a gap had taken them for unsent. */
  final Set<Long> late = new HashSet<>();

  SimCloud(SimWorld<SyncFault> world, SyncTruth truth, Scheme scheme) {
    this.world = world;
    this.truth = truth;
    this.scheme = scheme;
    this.id = newId();
    dropTargets();
    for (int i = 0; i < NODES; i++) {
      nodes.add(new ReceivingNode(this, i));
    }
  }

  private UUID newId() {
    return new UUID(world.random.nextLong(), world.random.nextLong());
  }

  /** Drops the database and creates it again, with new regions. */
  void dropTargets() {
    regions.clear();
    for (int i = 0; i < TARGETS; i++) {
      regions.add(new ReceivingRegion(newId(), scheme));
    }
    copies = null;
  }

  /** Replaces the cluster by a new one at the same addresses, with empty folders. */
  void beginAnew() {
    id = newId();
    dropTargets();
    nodes.forEach(ReceivingNode::crash);
  }

  /** Creates some series with conflicting types, as clients of the receiver. */
  void makeContrary() {
    for (int series = 0; series < Point.SERIES; series++) {
      if (world.random.nextInt(3) == 0) {
        regions.get(series % TARGETS).makeContrary(series);
      }
    }
  }

  void repair(int series) {
    if (regions.get(series % TARGETS).repair(series)) {
      world.count(SyncFault.SERIES_REPAIRED);
    }
  }

  ReceivingNode node(HostPort address) {
    return nodes.stream().filter(one -> one.address.equals(address)).findFirst().orElseThrow();
  }

  List<UUID> targets() {
    return regions.stream().map(region -> region.id).toList();
  }

  UUID targetOf(int series) {
    return regions.get(series % TARGETS).id;
  }

  // ---------------------------------------------------------------- leaders

  void changeLeader() {
    world.count(SyncFault.RECEIVER_LEADER_CHANGE);
    UUID region = regions.get(world.random.nextInt(TARGETS)).id;
    awayUntilMs.put(region, world.nowMs() + world.between(50, 5_000));
  }

  /** Returns the region as its leader has it. */
  ReceivingRegion reach(UUID region) throws StatusException {
    if (away(region)) {
      world.count(SyncFault.TARGET_AWAY);
      throw new StatusException(StatusCode.PIPE_ERROR, "no leader");
    }
    return regions.stream()
        .filter(one -> one.id.equals(region))
        .findFirst()
        .orElseThrow(() -> new StatusException(StatusCode.PIPE_ERROR, "no such region"));
  }

  private boolean away(UUID region) {
    return !world.calm && world.nowMs() < awayUntilMs.getOrDefault(region, 0L);
  }

  void stage(UUID region, String name, SimFile file) throws StatusException {
    reach(region);
    staged.put(region + name, file);
  }

  Proposal propose(UUID region, LogEntry entry) {
    return new Proposal(this, region, entry, ++proposals, truth.age());
  }

  ApplyResult apply(Proposal proposal) {
    ReceivingRegion region;
    try {
      region = reach(proposal.region());
    } catch (StatusException e) {
      return new Unavailable(e.code(), e.getMessage());
    }
    if (proposal.number() < region.newestApplied) {
      world.count(SyncFault.PROPOSALS_REORDERED);
    }
    region.newestApplied = Math.max(region.newestApplied, proposal.number());
    var before = region.image().checkpoints();
    SimFile file =
        (proposal.entry() instanceof LogEntry.Received received
                    ? received.entry()
                    : proposal.entry())
                instanceof LogEntry.LoadFile load
            ? staged.get(region.id + load.stagedName())
            : null;
    Set<Long> known = Set.copyOf(region.corrected);
    ApplyResult result = region.apply(proposal.entry(), file);
    if (proposal.entry() instanceof LogEntry.Received received
        && received.entry() instanceof LogEntry.LoadPoints load
        && truth.deferredSince(load.set())) {
      region.corrected.stream().filter(value -> !known.contains(value)).forEach(late::add);
    }
    world.trace(() -> "apply " + proposal.number() + " " + proposal.entry() + ": " + result);
    if (proposal.entry() instanceof LogEntry.WriteCheckpoint write
        && result instanceof ApplyResult.Applied) {
      AppliedPosition applied = region.record(write.checkpoint().source());
      lateHandshake |=
          applied != null
              && applied.isDropped()
              && write.checkpoint().pipeNumber() <= applied.pipeNumber();
      truth.checkpoint(region, before.get(write.checkpoint().source()), proposal.age());
    } else {
      if (result instanceof ApplyResult.Applied && proposal.age() < truth.age()) {
        truth.stepsBack();
      }
      truth.applied(region);
    }
    return result;
  }

  // ---------------------------------------------------------------- copies

  /** Copies all regions. */
  void backUp() {
    copies = regions.stream().map(ReceivingRegion::copy).toList();
  }

  /** Stops all machines, restores some regions from the copy, and starts the machines again. */
  boolean restore() {
    if (copies == null) {
      return false;
    }
    for (int i = 0; i < TARGETS; i++) {
      if (world.random.nextBoolean()) {
        regions.set(i, copies.get(i).copy());
      } else {
        partlyRestored = true;
      }
    }
    nodes.forEach(ReceivingNode::crash);
    return true;
  }

  // ---------------------------------------------------------------- for the truth

  Map<Place, Long> visible() {
    Map<Place, Long> all = new TreeMap<>();
    regions.forEach(region -> all.putAll(region.visible()));
    return all;
  }

  List<ReceivingRegion> regions() {
    return regions;
  }

  /** Overwrites or deletes a point, as a client of the receiver. */
  void edit() {
    var place = new Place(world.random.nextInt(Point.SERIES), world.random.nextInt(Point.TIMES));
    if (regions.get(place.series() % TARGETS).edit(place, world.random.nextBoolean())) {
      world.count(SyncFault.POINT_EDITED);
      world.trace(() -> "EDITED " + place);
    }
  }

  /** Whether a client's edit of the place still stands. */
  boolean edited(Place place) {
    return regions.get(place.series() % TARGETS).isEdited(place);
  }
}
