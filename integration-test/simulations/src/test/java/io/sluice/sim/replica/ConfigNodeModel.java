package io.sluice.sim.replica;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.DeletionFence;
import io.sluice.confignode.core.region.RegionSteps;
import io.sluice.confignode.core.region.RegionSteps.Action;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.sim.SimWorld;
import io.sluice.sim.raft.SimRaftServer;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.SharedLogPlace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ConfigNode. It exchanges heartbeats with the DataNodes and makes the calls that the
 * production {@link RegionSteps} and {@link DeletionFence} decide on, one at a time.
 */
final class ConfigNodeModel {
  static final int ID = 0;

  private static final long UNKNOWN_AFTER_MS = 3_000;
  private static final long LEAD_PAUSE_MS = 10_000;

  final MetadataLog metadata;
  final SplitModel splits;

  /** Learns of a region that has just left the catalog. */
  Consumer<RegionModel> onDeletion = region -> {};

  /** Learns of a leader that is about to change the members. */
  Consumer<SimNode> onChangeOfMembers = leader -> {};

  private final ReplicaCluster cluster;
  private final SimWorld<ReplicaFault> world;
  private final NodesImage addresses;
  private final List<Integer> replicas = new ArrayList<>();
  private final SortedSet<Integer> unconfirmed = new TreeSet<>();

  /** Nodes that must remove their replica. */
  private final SortedSet<Integer> stale = new TreeSet<>();

  /** Deleted regions that may still have files. */
  private final SortedSet<UUID> draining = new TreeSet<>();

  private final SortedMap<UUID, SharedLogPlace> catalog = new TreeMap<>();
  private final SortedMap<Integer, Heartbeat> heartbeats = new TreeMap<>();
  private final Queue<Runnable> statements = new ArrayDeque<>();
  private RegionChange change;
  private long leadMovedAtMs;
  private boolean calling;

  private record Heartbeat(long atMs, Map<UUID, ReplicaSeen> replicas) {}

  interface Call {
    void on(RegionHost host) throws StatusException;
  }

  ConfigNodeModel(ReplicaCluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world;
    this.metadata = new MetadataLog(cluster);
    this.splits = new SplitModel(cluster, this);
    PersistentMap<Integer, DataNodeMember> members = PersistentMap.empty();
    for (SimNode node : cluster.nodes) {
      HostPort address = new HostPort("node-" + node.id, 1);
      members = members.with(node.id, new DataNodeMember(node.id, address, address, address));
    }
    this.addresses =
        new NodesImage(PersistentMap.empty(), members, new TreeSet<>(), new TreeSet<>(), 0);
    IntStream.rangeClosed(1, cluster.scenario.replicas()).forEach(replicas::add);
    unconfirmed.addAll(replicas);
    addRegion();
    cluster.every(500, this::exchangeHeartbeats);
    cluster.every(150, this::act);
  }

  Map<UUID, SharedLogPlace> catalog() {
    return new TreeMap<>(catalog);
  }

  List<Integer> replicas() {
    return List.copyOf(replicas);
  }

  /** Returns whether a node has confirmed that it has a replica. */
  boolean expects(int node) {
    return replicas.contains(node) && !unconfirmed.contains(node);
  }

  boolean isCalling() {
    return calling;
  }

  /** Returns whether the recorded replicas are the members, and nothing is left to do. */
  boolean isAtRest() {
    return change == null
        && splits.isAtRest()
        && unconfirmed.isEmpty()
        && cluster.truth.members().equals(Set.copyOf(replicas));
  }

  boolean hasCleanedUp() {
    return stale.isEmpty() && draining.isEmpty() && statements.isEmpty();
  }

  private Optional<SimNode> reach(int node) {
    return Optional.of(cluster.node(node)).filter(one -> one.runs() && cluster.connected(ID, node));
  }

  private void exchangeHeartbeats() {
    for (SimNode node : cluster.nodes) {
      if (reach(node.id).isPresent()) {
        Map<UUID, ReplicaSeen> seen = new HashMap<>();
        logs()
            .forEach(
                log ->
                    node.replica(log.uuid()).ifPresent(replica -> seen.put(log.uuid(), replica)));
        heartbeats.put(node.id, new Heartbeat(world.nowMs(), seen));
      }
    }
    heartbeats.values().removeIf(last -> world.nowMs() - last.atMs() > UNKNOWN_AFTER_MS);
    deliverCatalog();
  }

  private DeletionFence deliverCatalog() {
    DeletionFence outcome = new DeletionFence(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    for (SimNode node : cluster.nodes) {
      if (!cluster.connected(ID, node.id)) {
        outcome.unanswered().add(node.id);
      } else if (node.runs() && node.cannotFetchCatalog) {
        outcome.failed().add(node.id);
      } else if (node.runs()) {
        node.catalog = catalog();
        outcome.delivered().add(node.id);
      }
    }
    return outcome;
  }

  private List<ReplicaSeen> seen() {
    return seen(log());
  }

  List<ReplicaSeen> seen(Region log) {
    return heartbeats.values().stream()
        .flatMap(last -> Stream.ofNullable(last.replicas().get(log.uuid())))
        .filter(
            one ->
                log.replicas().contains(one.dataNode())
                    || (change != null && change.to() == one.dataNode()))
        .toList();
  }

  /** Returns the first log, which alone can move, and those that splits have created. */
  List<Region> logs() {
    return Stream.concat(Stream.of(log()), splits.logs.values().stream()).toList();
  }

  Region logOf(UUID region) {
    return Optional.ofNullable(splits.places.get(region))
        .map(splits.logs::get)
        .orElseGet(this::log);
  }

  /** Publishes the new log of a region. */
  void place(RegionModel region, UUID log) {
    catalog.computeIfPresent(
        region.id, (id, old) -> new SharedLogPlace(log, region.database, false));
  }

  private Region log() {
    return new Region(
        1, cluster.log, "", replicas, 0, Region.Phase.LIVE, unconfirmed, Region.OWN_LOG);
  }

  boolean call(int node, Call call) {
    Optional<SimNode> callee = reach(node);
    boolean[] succeeded = {false};
    callee.ifPresent(
        one ->
            one.process.runtime.withoutRestarts(
                () -> {
                  try {
                    call.on(one.host);
                    succeeded[0] = true;
                  } catch (StatusException e) {
                    one.trace("refuses the ConfigNode: " + e.getMessage());
                  }
                }));
    return succeeded[0];
  }

  // ---------------------------------------------------------------- replicas

  private void act() {
    if (!cluster.mayBlock()) {
      return;
    }
    calling = true;
    List<Integer> founders = replicas();
    unconfirmed.removeIf(
        node -> call(node, host -> create(host, cluster.log, founders)) && metadata.commit());
    stale.removeIf(node -> call(node, host -> host.delete(cluster.log)) && metadata.commit());
    draining.removeIf(this::end);
    if (change == null) {
      keepAtRest(log());
    } else {
      advance();
    }
    splits.act();
    Optional.ofNullable(statements.poll()).ifPresent(Runnable::run);
    calling = false;
  }

  void create(RegionHost host, UUID log, Collection<Integer> members) throws StatusException {
    if (cluster.scenario.sharedLog()) {
      host.createShared(log, addressesOf(members));
    } else {
      host.create(cluster.log, database(), addressesOf(members));
    }
  }

  private String database() {
    return cluster.scenario.sharedLog() ? "" : catalog.get(cluster.log).database();
  }

  static List<RegionMember> addressesOf(Collection<Integer> nodes) {
    return nodes.stream().map(SimRaftServer::member).toList();
  }

  void keepAtRest(Region log) {
    Action action = RegionSteps.atRest(addresses, log, seen(log), heartbeats.keySet());
    if (action instanceof Action.TransferLeader) {
      if (world.nowMs() < leadMovedAtMs + LEAD_PAUSE_MS) {
        return;
      }
      leadMovedAtMs = world.nowMs();
    }
    execute(log.uuid(), action);
  }

  private void advance() {
    Action action = RegionSteps.next(log(), change, seen(), unknown());
    if (!execute(cluster.log, action)
        || action instanceof Action.First
        || action instanceof Action.TransferLeader
        || !metadata.commit()) {
      return;
    }
    switch (change.step()) {
      case CREATING -> change = at(RegionChange.Step.ADDING);
      case ADDING -> {
        replicas.add(change.to());
        change = at(RegionChange.Step.REMOVING);
      }
      case REMOVING -> {
        replicas.remove(Integer.valueOf(change.from()));
        stale.add(change.from());
        change = null;
      }
    }
  }

  private Set<Integer> unknown() {
    return replicas.stream()
        .filter(node -> !heartbeats.containsKey(node))
        .collect(Collectors.toSet());
  }

  private RegionChange at(RegionChange.Step step) {
    return new RegionChange(1, change.kind(), change.from(), change.to(), step, 0);
  }

  private boolean execute(UUID log, Action action) {
    if (action instanceof Action.Rest || action instanceof Action.Wait) {
      return false;
    }
    world.trace(() -> "the ConfigNode executes " + action);
    if (action instanceof Action.First first) {
      return execute(log, first.what());
    } else if (action instanceof Action.Create create) {
      return call(create.node(), host -> host.join(log, database()));
    } else if (action instanceof Action.Replace replace) {
      return call(replace.node(), host -> create(host, log, replace.members()));
    } else if (action instanceof Action.ChangeMembers wanted) {
      onChangeOfMembers.accept(cluster.node(wanted.leader()));
      AtomicBoolean running = new AtomicBoolean(true);
      // As after a timeout, the call is repeated while it is still running.
      world.after(
          world.between(1, 200),
          () -> {
            if (running.get() && cluster.mayBlock()) {
              changeMembers(log, wanted);
            }
          });
      boolean changed = changeMembers(log, wanted);
      running.set(false);
      return changed;
    }
    Action.TransferLeader transfer = (Action.TransferLeader) action;
    return call(transfer.leader(), host -> host.transferLeader(log, transfer.to()));
  }

  private boolean changeMembers(UUID log, Action.ChangeMembers wanted) {
    boolean changed =
        call(wanted.leader(), host -> host.changeMembers(log, addressesOf(wanted.members())));
    if (changed && log.equals(cluster.log)) {
      cluster.truth.checkMembersCommitted(wanted.members());
    }
    return changed;
  }

  // ---------------------------------------------------------------- statements

  /** Queues a statement, which may block. */
  void run(Runnable statement) {
    statements.add(statement);
  }

  void transferLeader(int to) {
    ReplicaSeen.leader(seen())
        .ifPresent(
            leader -> execute(cluster.log, new Action.TransferLeader(leader.dataNode(), to)));
  }

  void migrate(int from) {
    Optional<Integer> to =
        cluster.nodes.stream()
            .map(node -> node.id)
            .filter(node -> !replicas.contains(node) && !stale.contains(node))
            .findFirst();
    if (isAtRest() && replicas.contains(from) && to.isPresent() && metadata.commit()) {
      world.count(ReplicaFault.MIGRATION);
      change =
          new RegionChange(
              1, RegionChange.Kind.MIGRATE, from, to.get(), RegionChange.Step.CREATING, 0);
    }
  }

  void createDatabase() {
    if (metadata.commit()) {
      addRegion();
    }
  }

  private void addRegion() {
    RegionModel region = cluster.truth.addRegion();
    catalog.put(region.id, new SharedLogPlace(cluster.log, region.database, false));
  }

  void deleteDatabase(RegionModel region) {
    List<Region> regions = List.of(logOf(region.id));
    if (!catalog.containsKey(region.id)
        || !deliverCatalog().blockingNodes(regions, this::seen).isEmpty()
        || !metadata.commit()) {
      return;
    }
    world.trace(() -> "the ConfigNode deletes " + region.database);
    catalog.remove(region.id);
    onDeletion.accept(region);
    DeletionFence fence = deliverCatalog();
    if (fence.possibleWriters(regions, log -> end(region.id)).isEmpty()) {
      world.count(ReplicaFault.DATABASE_DELETED);
      region.deleted = true;
    }
    world.after(world.between(0, 3_000), () -> run(() -> draining.add(region.id)));
  }

  private boolean end(UUID region) {
    Region log = logOf(region);
    return ReplicaSeen.leader(seen(log))
        .filter(
            leader ->
                !splits.isSplitting(region)
                    && call(leader.dataNode(), host -> host.end(region, log.uuid())))
        .isPresent();
  }
}
