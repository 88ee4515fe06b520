package io.sluice.confignode.controller;

import io.sluice.common.config.HostPort;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.problem.Finding;
import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.ReplicaState;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.SchemaRoom;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the DataNodes said last. A node is Unknown when its last answer is older than the limit,
 * however its silence shows: a refused connection does not shorten it, nor does a new leader, who
 * has no answers yet. Thread-safe.
 */
public final class NodeHealth {
  /** Of silence after which a node that is not Unknown yet is given no lead. */
  private static final long FRESH_MS = 3_000;

  private final MonotonicClock clock;
  private final long unknownAfterMs;
  private final long startedAtMs;

  /** Nodes not yet heard that somebody heard not long before this began. */
  private final Set<Integer> expected = ConcurrentHashMap.newKeySet();

  private final Map<Integer, Answer> answers = new ConcurrentHashMap<>();

  /** Who led each log last, by UUID; also when its node is silent since. */
  private final Map<UUID, LedAt> ledAt = new ConcurrentHashMap<>();

  /** Since when answers of a node lack a pipe that runs. */
  private final Map<Lacking, Long> lackingSinceMs = new ConcurrentHashMap<>();

  /** By node, the name of the copy in its latest answer. It stays when the node falls silent. */
  private final Map<Integer, Optional<String>> copies = new ConcurrentHashMap<>();

  private record LedAt(int node, long atMs) {}

  private record Lacking(int node, long pipe) {}

  private record Answer(
      long atMs,
      boolean readOnly,
      boolean sharedLogs,
      int replicasMax,
      int disks,
      long schemaBytesFree,
      Map<UUID, Long> schemaBytes,
      Map<UUID, ReplicaSeen> replicas,
      Map<Long, PipeReport> pipes,
      List<Finding> findings) {}

  /**
   * @param heard nodes that were not Unknown when this ConfigNode began to lead: they count as
   *     heard then
   * @param unknownAfterMs of silence
   */
  public NodeHealth(MonotonicClock clock, Collection<Integer> heard, long unknownAfterMs) {
    this.clock = clock;
    this.unknownAfterMs = unknownAfterMs;
    this.startedAtMs = clock.nowMs();
    this.expected.addAll(heard);
  }

  public void answered(int node, HeartbeatResp answer) {
    copies.put(node, Optional.ofNullable(answer.getWaitingCopy()));
    Map<Long, PipeReport> reports = new HashMap<>();
    answer.getPipes().forEach(report -> reports.put(report.getNumber(), report));
    long nowMs = clock.nowMs();
    Map<UUID, ReplicaSeen> replicas = replicas(node, answer);
    replicas.forEach(
        (log, replica) -> {
          if (replica.leads() && replica.running()) {
            ledAt.put(log, new LedAt(node, nowMs));
          }
        });
    answers.put(
        node,
        new Answer(
            nowMs,
            answer.isReadOnly(),
            answer.isSharedLogs(),
            answer.isSetReplicasMax() ? answer.getReplicasMax() : Integer.MAX_VALUE,
            Math.max(1, answer.getDisks()),
            answer.isSetSchemaBytesFree() ? answer.getSchemaBytesFree() : Long.MAX_VALUE,
            schemaBytes(answer),
            replicas,
            reports,
            FindingConverter.fromWire(answer.getFindings())));
  }

  private static Map<UUID, Long> schemaBytes(HeartbeatResp answer) {
    Map<UUID, Long> bytes = new HashMap<>();
    if (answer.isSetReplicas()) {
      answer
          .getReplicas()
          .forEach(state -> bytes.put(UUID.fromString(state.getRegion()), state.getSchemaBytes()));
    }
    return bytes;
  }

  /** Returns the schema memory of all nodes and logs, as reported last. */
  private SchemaRoom schemaRoom() {
    Map<Integer, Long> freeBytes = new HashMap<>();
    Map<UUID, Long> logBytes = new HashMap<>();
    answers.forEach(
        (node, answer) -> {
          freeBytes.put(node, answer.schemaBytesFree());
          answer.schemaBytes().forEach((log, bytes) -> logBytes.merge(log, bytes, Math::max));
        });
    return new SchemaRoom(freeBytes, logBytes);
  }

  private static Map<UUID, ReplicaSeen> replicas(int node, HeartbeatResp answer) {
    Map<UUID, ReplicaSeen> replicas = new HashMap<>();
    if (answer.isSetReplicas()) {
      for (ReplicaState state : answer.getReplicas()) {
        SortedMap<Integer, HostPort> members = new TreeMap<>();
        state
            .getMembers()
            .forEach(peer -> members.put(peer.getNode(), ImageConverter.address(peer.getRaft())));
        replicas.put(
            UUID.fromString(state.getRegion()),
            new ReplicaSeen(
                node,
                state.isLeads(),
                state.getTerm(),
                state.isRunning(),
                members,
                state.getAppliedIndex(),
                state.getFailure(),
                state.getImpairment(),
                state.isSetFormerMembers() ? Set.copyOf(state.getFormerMembers()) : Set.of()));
      }
    }
    return replicas;
  }

  /** The node is gone, or comes back as another process: what it said is no longer so. */
  void forget(int node) {
    answers.remove(node);
    expected.remove(node);
  }

  public NodeStatus status(int node) {
    Answer last = answers.get(node);
    long atMs = last == null ? startedAtMs : last.atMs();
    boolean everHeard = last != null || expected.contains(node);
    if (!everHeard || clock.nowMs() - atMs >= unknownAfterMs) {
      return NodeStatus.UNKNOWN;
    }
    return last != null && last.readOnly() ? NodeStatus.READ_ONLY : NodeStatus.RUNNING;
  }

  /**
   * Returns the name of a copy if all of these nodes that have answered wait as copies (ADR 124).
   * One node that does not wait shows that the cluster is the original, or has been confirmed.
   */
  Optional<String> waitingCopy(Collection<Integer> nodes) {
    List<Optional<String>> heard =
        nodes.stream().map(copies::get).filter(Objects::nonNull).toList();
    return heard.contains(Optional.<String>empty())
        ? Optional.empty()
        : heard.stream().flatMap(Optional::stream).findFirst();
  }

  /** Returns whether no DataNode has answered this leader, although one may still be starting. */
  boolean awaitsFirstAnswer() {
    return copies.isEmpty() && recent(clock.nowMs() - startedAtMs);
  }

  /** Returns whether any DataNode has answered within the given time. */
  boolean anyAnsweredWithin(long ms) {
    return answers.values().stream().anyMatch(answer -> clock.nowMs() - answer.atMs() < ms);
  }

  /** Whether a node silent for so long counts as heard of. */
  public boolean recent(long silenceMs) {
    return silenceMs < unknownAfterMs;
  }

  /** Those of {@code nodes} that are not Unknown: the ones a pipe statement has to reach. */
  public TreeSet<Integer> up(Collection<Integer> nodes) {
    TreeSet<Integer> up = new TreeSet<>(nodes);
    up.removeIf(node -> status(node) == NodeStatus.UNKNOWN);
    return up;
  }

  /** Those of {@code nodes} that may be given new regions: Running, and heard in this term. */
  public List<Integer> running(Collection<Integer> nodes) {
    return nodes.stream()
        .filter(node -> answers.containsKey(node) && status(node) == NodeStatus.RUNNING)
        .toList();
  }

  /** Those of {@code nodes} that can hold regions in shared logs. */
  private Set<Integer> sharing(Collection<Integer> nodes) {
    return nodes.stream()
        .filter(node -> answers.containsKey(node) && answers.get(node).sharedLogs())
        .collect(Collectors.toSet());
  }

  /** Returns by log the nodes whose replica could not serve as the leader. */
  public Map<UUID, Set<Integer>> impaired() {
    return logsWith(replica -> !replica.canLead());
  }

  private Map<UUID, Set<Integer>> logsWith(Predicate<ReplicaSeen> condition) {
    return answers.entrySet().stream()
        .filter(node -> status(node.getKey()) != NodeStatus.UNKNOWN)
        .flatMap(node -> node.getValue().replicas().entrySet().stream())
        .filter(log -> condition.test(log.getValue()))
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey,
                Collectors.mapping(log -> log.getValue().dataNode(), Collectors.toSet())));
  }

  /** Returns what a command has to know about the DataNodes. */
  RegionCommand.Nodes known(NodesImage nodes) {
    return new RegionCommand.Nodes(
        Set.copyOf(running(nodes.stayingDataNodes())),
        up(nodes.dataNodes().keySet()),
        sharing(nodes.dataNodes().keySet()),
        schemaRoom(),
        logsWith(replica -> replica.leads() && replica.running()).keySet());
  }

  /** Returns whether a node has answered since a time. */
  boolean hasAnsweredSince(int node, long sinceMs) {
    Answer last = answers.get(node);
    return last != null && last.atMs() >= sinceMs;
  }

  /** Returns the number of data directories of these nodes together. */
  public int diskCount(Collection<Integer> nodes) {
    return nodes.stream()
        .map(answers::get)
        .mapToInt(answer -> answer == null ? 1 : answer.disks())
        .sum();
  }

  /** Most region replicas that each of {@code nodes} says it may hold. */
  public Map<Integer, Integer> replicasMax(Collection<Integer> nodes) {
    return nodes.stream()
        .filter(answers::containsKey)
        .collect(Collectors.toMap(node -> node, node -> answers.get(node).replicasMax()));
  }

  /**
   * The replicas on nodes that are not Unknown, as described last; by node.
   *
   * @param log a shared log, or a region with a log of its own: nodes describe no others
   */
  public List<ReplicaSeen> replicas(Region log) {
    List<ReplicaSeen> seen = new ArrayList<>();
    for (Map.Entry<Integer, Answer> entry : new TreeMap<>(answers).entrySet()) {
      Answer answer = entry.getValue();
      ReplicaSeen replica = answer.replicas().get(log.uuid());
      if (replica != null && status(entry.getKey()) != NodeStatus.UNKNOWN) {
        seen.add(replica);
      }
    }
    return seen;
  }

  /** Those of {@code nodes} that may be given a region's lead: Running, and heard of just now. */
  Set<Integer> fresh(Collection<Integer> nodes) {
    return running(nodes).stream()
        .filter(node -> clock.nowMs() - answers.get(node).atMs() < FRESH_MS)
        .collect(Collectors.toSet());
  }

  /**
   * Region id of each log to the node that leads it: of two that say so, the one of the higher
   * term.
   */
  public Map<Integer, Integer> leaders(Collection<Region> logs) {
    Map<Integer, Integer> leaders = new HashMap<>();
    for (Region log : logs) {
      ReplicaSeen.leader(replicas(log))
          .ifPresent(leader -> leaders.put(log.id(), leader.dataNode()));
    }
    return leaders;
  }

  /** The worst that DataNodes not Unknown said of a pipe last; empty when none reports it. */
  public Optional<PipeReport> worst(long pipeNumber) {
    return answers.entrySet().stream()
        .filter(entry -> status(entry.getKey()) != NodeStatus.UNKNOWN)
        .map(entry -> entry.getValue().pipes().get(pipeNumber))
        .filter(java.util.Objects::nonNull)
        .max(java.util.Comparator.comparingInt(report -> report.getHealth().getValue()));
  }

  /** What a DataNode has reported about itself, and about its pipes by number. */
  record Report(List<Finding> findings, Map<Long, PipeReport> pipes) {}

  /** Returns a node's latest report, unless it is Unknown or has not answered this leader. */
  Optional<Report> report(int node) {
    return Optional.ofNullable(answers.get(node))
        .filter(answer -> status(node) != NodeStatus.UNKNOWN)
        .map(answer -> new Report(answer.findings(), answer.pipes()));
  }

  /** A log's leader, and how long ago it was heard to say so. */
  record Led(int node, long agoMs) {}

  /** Empty when nobody has said that it leads the log since this ConfigNode leads. */
  Optional<Led> led(Region log) {
    return Optional.ofNullable(ledAt.get(log.uuid()))
        .map(led -> new Led(led.node(), clock.nowMs() - led.atMs()));
  }

  /** To be called now and then: notes which nodes do not report which pipes, and since when. */
  void lookAtPipes(Collection<Long> running, Set<UUID> logs) {
    ledAt.keySet().retainAll(logs);
    lackingSinceMs
        .keySet()
        .removeIf(
            lacking -> !running.contains(lacking.pipe()) || !answers.containsKey(lacking.node()));
    answers.forEach(
        (node, answer) -> {
          for (long pipe : running) {
            Lacking lacking = new Lacking(node, pipe);
            if (answer.pipes().containsKey(pipe)) {
              lackingSinceMs.remove(lacking);
            } else {
              lackingSinceMs.putIfAbsent(lacking, clock.nowMs());
            }
          }
        });
  }

  /** Whether a node's answers have left the pipe out for so long. */
  boolean lacksPipe(int node, long pipe, long forMs) {
    Long sinceMs = lackingSinceMs.get(new Lacking(node, pipe));
    return sinceMs != null && clock.nowMs() - sinceMs >= forMs;
  }

  /** Why the node does not lead the log, as a text that follows its name. */
  String stateOf(Region log, int node) {
    Answer last = answers.get(node);
    if (last == null) {
      return ", which has not answered";
    }
    long silenceMs = clock.nowMs() - last.atMs();
    if (silenceMs >= FRESH_MS) {
      return ", silent for " + silenceMs / 1_000 + " s";
    }
    ReplicaSeen replica = last.replicas().get(log.uuid());
    if (replica == null) {
      return ", which does not have it";
    }
    if (replica.failed()) {
      return ", where it has failed: " + replica.failure();
    }
    return replica.running() ? ", which is not its leader" : ", where its Raft server has ended";
  }
}
