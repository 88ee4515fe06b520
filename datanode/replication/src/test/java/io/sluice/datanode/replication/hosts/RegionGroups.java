package io.sluice.datanode.replication.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SharedLogPlace;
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

/** Operations on the Raft groups of a cluster of {@link HostNode}s. */
public final class RegionGroups {

  public static final Duration PATIENCE = Duration.ofMinutes(2);

  private final HostCluster cluster;

  public RegionGroups(HostCluster cluster) {
    this.cluster = cluster;
  }

  /** Places a region in a shared log. Its first use creates it. */
  public void placeInLog(UUID region, UUID log, String database) {
    cluster.places.put(region, new SharedLogPlace(log, database, false));
  }

  /** Creates a region with its own log on these running nodes. */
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
  public HostNode leader(UUID region) {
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

  private static HostNode awaitNode(Callable<Optional<HostNode>> lookup) {
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .until(lookup, Optional::isPresent)
        .orElseThrow();
  }

  /** Returns the current leader. If two nodes claim to lead, it is the one with the higher term. */
  public Optional<HostNode> leaderNow(UUID region) {
    return cluster.runningNodes().stream()
        .filter(node -> node.host.find(region).filter(LocalRegion::leads).isPresent())
        .max(Comparator.comparingLong(node -> term(node.host, region)));
  }

  private Optional<HostNode> logLeaderNow(UUID log) {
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
              Optional<HostNode> leader = leaderNow(region);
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
