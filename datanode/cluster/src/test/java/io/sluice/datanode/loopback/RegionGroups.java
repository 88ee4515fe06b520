package io.sluice.datanode.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.replica.LocalRegion;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Operations on the Raft groups of a cluster of {@link RegionNode}s. */
public final class RegionGroups {
  public static final String DATABASE = "root.v";
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  private final InProcessCluster<RegionNode> cluster;

  public RegionGroups(InProcessCluster<RegionNode> cluster) {
    this.cluster = cluster;
  }

  /** Creates a database with one region that has replicas on these nodes. */
  public UUID createRegion(List<RegionNode> replicas) throws Exception {
    RegionInfo region =
        new RegionInfo(
            1,
            UUID.randomUUID().toString(),
            DATABASE,
            replicas.stream().map(n -> n.id).toList(),
            0);
    CreateRegionReq request =
        new CreateRegionReq(region, replicas.stream().map(RegionNode::location).toList());
    for (RegionNode node : replicas) {
      require(node.service.createRegion(request));
    }
    return add(region);
  }

  private UUID add(RegionInfo region) throws StatusException {
    cluster.configNode.change(
        catalog -> {
          catalog.getRegions().add(region);
          catalog.getDatabases().add(new DatabaseInfo(region.getDatabase(), 1, 3, List.of(1), 0));
        });
    cluster.refresh();
    return UUID.fromString(region.getUuid());
  }

  /** Creates a database with one region in a new, empty shared log. */
  public UUID createSharedRegion(String database, List<RegionNode> replicas) throws Exception {
    UUID log = UUID.randomUUID();
    List<RegionMember> members = replicas.stream().map(RegionNode::member).toList();
    for (RegionNode node : replicas) {
      node.host.createShared(log, members);
    }
    RegionInfo region =
        new RegionInfo(
            2,
            UUID.randomUUID().toString(),
            database,
            replicas.stream().map(n -> n.id).toList(),
            0);
    return add(region.setLog(log.toString()));
  }

  /** Changes the nodes of the region's replicas in the catalog. */
  public void place(UUID region, List<RegionNode> replicas) throws StatusException {
    cluster.configNode.change(
        catalog ->
            catalog.getRegions().stream()
                .filter(info -> info.getUuid().equals(region.toString()))
                .forEach(info -> info.setReplicas(replicas.stream().map(n -> n.id).toList())));
    cluster.refresh();
  }

  public static void require(Status status) {
    if (status.getCode() != 200) {
      throw new IllegalStateException(status.toString());
    }
  }

  /** Enters a region of a shared log into the catalog. Its first use creates it. */
  public void placeInLog(UUID region, UUID log, String database) throws StatusException {
    List<Integer> replicas = cluster.nodes.stream().map(node -> node.id).toList();
    cluster.configNode.change(
        catalog ->
            catalog.addToRegions(
                new RegionInfo(
                        catalog.getRegionsSize() + 1, region.toString(), database, replicas, 0)
                    .setLog(log.toString())));
    cluster.refresh();
  }

  /** Creates a region with its own log on these running nodes, without a catalog entry. */
  public void create(UUID region, int... nodes) throws StatusException {
    for (int node : nodes) {
      cluster.node(node).host.create(region, "root.x", members(nodes));
    }
  }

  public List<RegionMember> members(int... nodes) {
    return IntStream.of(nodes).mapToObj(node -> cluster.node(node).member()).toList();
  }

  /** Returns a node's replica of a region. Waits while its log is being opened again. */
  public LocalRegion replica(int node, UUID region) {
    return Awaitility.await()
        .atMost(PATIENCE)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .until(() -> cluster.node(node).host.find(region), Optional::isPresent)
        .orElseThrow();
  }

  /** Waits for a leader and returns its replica. */
  public LocalRegion leading(UUID region) {
    return replica(awaitLeader(region), region);
  }

  /**
   * Runs an operation at the leader until it is applied. Like a client, it retries after a change
   * of the leader, so the operation may take effect twice.
   */
  public void apply(UUID region, Function<LocalRegion, CompletableFuture<ApplyResult>> what)
      throws Exception {
    ApplyResult result;
    long startNs = System.nanoTime();
    do {
      result = what.apply(leading(region)).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } while (result instanceof ApplyResult.Unavailable
        && System.nanoTime() - startNs < PATIENCE.toNanos());
    assertThat(result).isInstanceOf(ApplyResult.Applied.class);
  }

  /** Makes {@code heir} the leader of a region. */
  public void handOver(UUID region, int heir) {
    handOver(region, heir, this::awaitLeader);
  }

  /** Makes {@code heir} the leader of a log, which may be shared. */
  public void handOverLog(UUID log, int heir) {
    handOver(log, heir, this::awaitLogLeader);
  }

  private void handOver(UUID id, int heir, ToIntFunction<UUID> awaitLeader) {
    Awaitility.await()
        .atMost(PATIENCE)
        .ignoreException(StatusException.class)
        .until(
            () -> {
              int leader = awaitLeader.applyAsInt(id);
              if (leader != heir) {
                cluster.node(leader).host.transferLeader(id, heir);
              }
              return awaitLeader.applyAsInt(id) == heir;
            });
  }

  /** Waits for a leader, since on a busy machine there may be an election at any time. */
  public RegionNode leader(UUID region) {
    return awaitNode(() -> leaderNow(region));
  }

  /** Waits for the leader of a region and returns its id. */
  public int awaitLeader(UUID region) {
    return leader(region).id;
  }

  /** Waits for the leader of a log, which may be shared, and returns its id. */
  public int awaitLogLeader(UUID log) {
    return awaitNode(() -> logLeaderNow(log)).id;
  }

  private static RegionNode awaitNode(Callable<Optional<RegionNode>> lookup) {
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .until(lookup, Optional::isPresent)
        .orElseThrow();
  }

  /** Returns the current leader. If two nodes claim to lead, it is the one with the higher term. */
  public Optional<RegionNode> leaderNow(UUID region) {
    return cluster.runningNodes().stream()
        .filter(node -> node.host.find(region).filter(LocalRegion::leads).isPresent())
        .max(Comparator.comparingLong(node -> term(node.host, region)));
  }

  private Optional<RegionNode> logLeaderNow(UUID log) {
    return cluster.runningNodes().stream()
        .filter(node -> leadTerm(node.host, log) >= 0)
        .max(Comparator.comparingLong(node -> leadTerm(node.host, log)));
  }

  private static long leadTerm(RegionHost host, UUID log) {
    return host.logs().stream()
        .filter(state -> state.region().equals(log) && state.leads())
        .mapToLong(ReplicaState::term)
        .findFirst()
        .orElse(-1);
  }

  private static long term(RegionHost host, UUID region) {
    return host.find(region).map(replica -> replica.state().term()).orElse(-1L);
  }

  /** Waits until every running node has applied what the leader has. */
  public void awaitEqual(UUID region) {
    Awaitility.await()
        .atMost(PATIENCE)
        .until(
            () -> {
              Optional<RegionNode> leader = leaderNow(region);
              if (leader.isEmpty()) {
                return false;
              }
              long index = replica(leader.get().id, region).state().appliedIndex();
              return cluster.runningIds().stream()
                  .map(node -> replica(node, region).state())
                  .allMatch(state -> state.appliedIndex() >= index);
            });
  }
}
