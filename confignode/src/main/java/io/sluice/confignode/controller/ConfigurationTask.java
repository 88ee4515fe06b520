package io.sluice.confignode.controller;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.VariablesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.statement.NodeFailure;
import io.sluice.confignode.raft.MetadataGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * LOAD CONFIGURATION, SET CONFIGURATION and what SHOW VARIABLES asks of every node that is not
 * Unknown, ConfigNodes included: in parallel, each call bounded by its time-out. Thread-safe.
 */
public final class ConfigurationTask implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationTask.class);

  private final MetadataGroup group;
  private final int selfId;
  private final NodeHealth health;
  private final DataNodeCalls dataNodes;
  private final InternalClients<ConfigNodeService.Client> configNodes;
  private final Executor executor;

  ConfigurationTask(
      MetadataGroup group,
      int selfId,
      NodeHealth health,
      DataNodeCalls dataNodes,
      NodeTls tls,
      int callTimeoutMs,
      Executor executor) {
    this.group = group;
    this.selfId = selfId;
    this.health = health;
    this.dataNodes = dataNodes;
    this.configNodes =
        new InternalClients<>(
            new ConfigNodeService.Client.Factory(), tls, callTimeoutMs, callTimeoutMs);
    this.executor = executor;
  }

  private interface Ask<T> {
    T run() throws TException;
  }

  private interface Setter {
    Status run(SetConfigurationReq request) throws TException;
  }

  /** One node to ask, and as what it stands in messages. */
  private record Node(
      String kind,
      int id,
      HostPort internal,
      boolean up,
      Ask<Status> load,
      Setter set,
      Ask<VariablesResp> running) {
    String text(String cause) {
      return NodeFailure.text(kind, id, internal, cause);
    }

    /** Adds this node to each line; null stands for no lines. */
    List<String> texts(List<String> lines) {
      return lines == null ? List.of() : lines.stream().map(this::text).toList();
    }

    String shortName() {
      return kind + " " + id;
    }
  }

  /** How one node took it. */
  private record Loaded(Optional<String> failure, List<String> takeRestart, List<String> ignored) {
    static Loaded not(String failure) {
      return new Loaded(Optional.of(failure), List.of(), List.of());
    }
  }

  /**
   * Returns once every node has taken over its files.
   *
   * @return a success with what takes a restart and what was ignored, one line each with its node
   * @throws StatusException naming each node that did not, and why; the others have
   */
  public Status load() throws StatusException {
    List<CompletableFuture<Loaded>> asked = new ArrayList<>();
    for (Node node : nodes()) {
      asked.add(CompletableFuture.supplyAsync(() -> loaded(node, node.load()), executor));
    }
    List<Loaded> answers = asked.stream().map(CompletableFuture::join).toList();
    List<String> failures = answers.stream().flatMap(one -> one.failure().stream()).toList();
    if (!failures.isEmpty()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Fail to load configuration because " + String.join(", ", failures) + ".");
    }
    return new Status(StatusCode.SUCCESS, "")
        .setTakeRestart(answers.stream().flatMap(one -> one.takeRestart().stream()).toList())
        .setIgnoredSettings(answers.stream().flatMap(one -> one.ignored().stream()).toList());
  }

  private static Loaded loaded(Node node, Ask<Status> call) {
    try {
      Status answer = call.run();
      if (answer.getCode() != StatusCode.SUCCESS) {
        return Loaded.not(node.text(answer.getMessage()));
      }
      return new Loaded(
          Optional.empty(),
          node.texts(answer.getTakeRestart()),
          node.texts(answer.getIgnoredSettings()));
    } catch (TException e) {
      return Loaded.not(node.text(CallFailure.cause(e)));
    }
  }

  /**
   * Executes SET CONFIGURATION. No node is changed unless every addressed node accepts the values.
   *
   * @throws StatusException naming each node that failed, and why
   */
  public Status set(SetConfigurationReq request) throws StatusException {
    List<Node> nodes = request.isSetNode() ? List.of(node(request.getNode())) : allNodes();
    List<String> failures = failures(nodes, request.deepCopy().setCheckOnly(true));
    if (!failures.isEmpty()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The configuration was not changed: " + String.join(", ", failures) + ".");
    }
    failures = failures(nodes, request);
    if (!failures.isEmpty()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The configuration was changed except on these nodes: %s. Run the statement again."
              .formatted(String.join(", ", failures)));
    }
    return new Status(StatusCode.SUCCESS, "");
  }

  private List<String> failures(List<Node> nodes, SetConfigurationReq request) {
    List<CompletableFuture<Optional<String>>> asked = new ArrayList<>();
    for (Node node : nodes) {
      asked.add(CompletableFuture.supplyAsync(() -> failure(node, request), executor));
    }
    return asked.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList();
  }

  private static Optional<String> failure(Node node, SetConfigurationReq request) {
    return node.up()
        ? loaded(node, () -> node.set().run(request)).failure()
        : Optional.of(node.text("the status is Unknown (use ON to change the other nodes)"));
  }

  /** Returns the parameters that one node runs with, by key. */
  public Map<String, String> runningOn(int id) throws StatusException {
    Node node = node(id);
    return settings(node)
        .values()
        .orElseThrow(
            () ->
                new StatusException(
                    StatusCode.EXECUTE_ERROR,
                    node.shortName() + " does not answer. SHOW CLUSTER shows its status."));
  }

  private Node node(int id) throws StatusException {
    return allNodes().stream()
        .filter(node -> node.id() == id)
        .findFirst()
        .orElseThrow(
            () ->
                new StatusException(
                    StatusCode.ILLEGAL_PARAMETER,
                    "There is no node " + id + ". SHOW CLUSTER lists the nodes."));
  }

  /** Rows of SHOW VARIABLES: parameters that are the cluster's, and where nodes differ. */
  public Map<String, String> running() {
    List<CompletableFuture<RunningSettings.OfNode>> asked = new ArrayList<>();
    for (Node node : nodes()) {
      asked.add(CompletableFuture.supplyAsync(() -> settings(node), executor));
    }
    return RunningSettings.rows(
        asked.stream().map(CompletableFuture::join).collect(Collectors.toList()));
  }

  private static RunningSettings.OfNode settings(Node node) {
    try {
      VariablesResp answer = node.running().run();
      if (answer.getStatus().getCode() == StatusCode.SUCCESS) {
        return new RunningSettings.OfNode(node.shortName(), Optional.of(answer.getVariables()));
      }
    } catch (TException e) {
      LOG.warn("{} does not say what it runs with: {}", node.shortName(), CallFailure.cause(e));
    }
    return new RunningSettings.OfNode(node.shortName(), Optional.empty());
  }

  private List<Node> nodes() {
    return allNodes().stream().filter(Node::up).toList();
  }

  private List<Node> allNodes() {
    ClusterImage image = group.image();
    List<Node> nodes = new ArrayList<>();
    Map<Integer, Long> silenceMs = silenceMs();
    for (ConfigNodeMember member : image.nodes().configNodes().values()) {
      boolean heard =
          member.id() == selfId
              || health.recent(silenceMs.getOrDefault(member.id(), Long.MAX_VALUE));
      Endpoint at = new Endpoint(member.internal().host(), member.internal().port());
      nodes.add(
          new Node(
              "ConfigNode",
              member.id(),
              member.internal(),
              heard,
              () -> configNodes.callFresh(at, client -> client.loadOwnConfiguration()),
              request -> configNodes.callFresh(at, client -> client.setOwnConfiguration(request)),
              () -> configNodes.callFresh(at, client -> client.runningSettings())));
    }
    Collection<Integer> up = health.up(image.nodes().dataNodes().keySet());
    for (int id : new TreeSet<>(image.nodes().dataNodes().keySet())) {
      DataNodeMember member = image.nodes().dataNodes().get(id);
      nodes.add(
          new Node(
              "DataNode",
              id,
              member.internal(),
              up.contains(id),
              () -> dataNodes.operate(member, DataNodeService.Client::loadConfiguration),
              request -> dataNodes.operate(member, client -> client.setConfiguration(request)),
              () -> dataNodes.operate(member, DataNodeService.Client::runningSettings)));
    }
    return nodes;
  }

  private Map<Integer, Long> silenceMs() {
    try {
      return group.members().followerSilenceMs();
    } catch (IOException e) {
      LOG.warn("the other ConfigNodes are left out", e);
      return Map.of();
    }
  }

  @Override
  public void close() {
    configNodes.close();
  }
}
