package io.sluice.confignode.controller;

import io.sluice.common.config.HostPort;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.feature.Feature;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeSecret;
import io.sluice.common.net.NodeTls;
import io.sluice.common.net.SecretOffers;
import io.sluice.common.net.SecretStage;
import io.sluice.common.rpc.SecretAnswer;
import io.sluice.common.rpc.SecretService;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.thrift.TException;

/**
 * Gives an upgraded cluster its secret, by taking all nodes through the {@link SecretStage}s. Lives
 * for one term of the leading ConfigNode, and stores nothing.
 *
 * <p>All leaders distribute the same secret. A node never replaces an offer, and each leader begins
 * with the ConfigNode that has the lowest ID and continues with the secret that this one holds.
 */
final class SecretRollout implements AutoCloseable {
  static final String TASK = "The distribution of the cluster secret";

  private final Supplier<ClusterImage> image;
  private final NodeSecret own;
  private final InternalClients<SecretService.Client> clients;

  /** What each node has confirmed in this term, since it last registered. */
  private final Map<Integer, SecretStage> stages = new ConcurrentHashMap<>();

  /** Null before the first step. */
  private ClusterSecret secret;

  SecretRollout(Supplier<ClusterImage> image, NodeTls tls, int timeoutMs) {
    this.image = image;
    this.own = tls.secret();
    this.clients = new InternalClients<>(SecretOffers.clients(), tls, timeoutMs, timeoutMs);
  }

  /** Returns whether the cluster is fully upgraded, and a node may not require the secret yet. */
  boolean isDue() {
    return own.isUsed()
        && image.get().featureLevel() >= Feature.CLUSTER_SECRET.level()
        && lowestStage(members()) != SecretStage.REQUIRED;
  }

  /** Asks a node again, because it may have been restored from an earlier state. */
  void registered(int node) {
    stages.remove(node);
  }

  /** Advances the nodes by one stage. Blocks. Only one step may run at a time. */
  Reconciler.Outcome step() {
    Map<Integer, HostPort> members = members();
    SecretStage next = lowestStage(members).next();
    SecretStage target = own.stage().hasReached(next) ? own.stage() : next;
    if (secret == null) {
      secret = own.value().orElseGet(ClusterSecret::random);
    }
    Optional<String> obstacle = Optional.empty();
    boolean first = true;
    for (Map.Entry<Integer, HostPort> member : members.entrySet()) {
      if (!stageOf(member.getKey()).hasReached(target)) {
        Optional<String> failure = offer(member.getKey(), member.getValue(), target, first);
        obstacle = obstacle.or(() -> failure);
      }
      if (obstacle.isPresent() && target == SecretStage.OFFERED) {
        break;
      }
      first = false;
    }
    if (obstacle.isPresent()) {
      // A node that is down in a finished cluster is not a concern of this task.
      return own.stage() == SecretStage.REQUIRED
          ? Reconciler.Outcome.DONE
          : Reconciler.Outcome.waiting(obstacle.get());
    }
    // Raft needs the time until the next tick to replace its plain connections.
    boolean pause = target == SecretStage.SHARED && members.size() > 2;
    return pause || target == SecretStage.REQUIRED
        ? Reconciler.Outcome.DONE
        : Reconciler.Outcome.ADVANCED;
  }

  /** Returns why the node has not advanced, if it has not. */
  private Optional<String> offer(int node, HostPort address, SecretStage stage, boolean first) {
    String reason;
    try {
      SecretAnswer answer =
          clients.callIdempotent(
              ImageConverter.endpoint(address),
              client -> client.offer(secret.text(), stage.name()));
      if (first && answer.isSetEarlierOffer()) {
        secret = new ClusterSecret(answer.getEarlierOffer());
        return offer(node, address, stage, false);
      }
      if (answer.getStatus().getCode() == StatusCode.SUCCESS) {
        stages.put(node, SecretStage.valueOf(answer.getStage()));
        return Optional.empty();
      }
      reason = answer.getStatus().getMessage();
    } catch (TException e) {
      reason = "it does not answer. Start it, or remove it.";
    }
    return Optional.of(
        "node %d at %s has not accepted it, because %s".formatted(node, address, reason));
  }

  /** Returns the ConfigNodes by ascending ID, and then the DataNodes. */
  private Map<Integer, HostPort> members() {
    NodesImage nodes = image.get().nodes();
    Map<Integer, HostPort> members = new LinkedHashMap<>();
    new TreeMap<>(nodes.configNodes()).forEach((id, node) -> members.put(id, node.internal()));
    nodes.dataNodes().forEach((id, node) -> members.put(id, node.internal()));
    return members;
  }

  private SecretStage lowestStage(Map<Integer, HostPort> members) {
    return members.keySet().stream()
        .map(this::stageOf)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private SecretStage stageOf(int node) {
    return stages.getOrDefault(node, SecretStage.NONE);
  }

  @Override
  public void close() {
    clients.close();
  }
}
