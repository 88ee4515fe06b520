package io.sluice.confignode.controller;

import io.sluice.common.rpc.Status;
import io.sluice.confignode.controller.CatalogDelivery.Outcome;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the DataNodes take over the catalog now, where a heartbeat would be too late: what a client
 * was told by one node holds at the next one that it asks.
 */
final class CatalogBroadcast {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogBroadcast.class);

  private static final int CONNECT_MS_MAX = 1_000;

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Executor executor;

  CatalogBroadcast(
      Supplier<ClusterImage> image, DataNodeCalls calls, NodeHealth health, Executor executor) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.executor = executor;
  }

  /**
   * Returns when each DataNode that is up has it, or has failed to answer in time: that one hears
   * of it by its next heartbeat.
   */
  void run() {
    ClusterImage now = image.get();
    CompletableFuture.allOf(
            up(now).stream()
                .map(node -> CompletableFuture.runAsync(() -> tell(node, now), executor))
                .toArray(CompletableFuture[]::new))
        .join();
  }

  /** Starts telling every DataNode, including those that are Unknown. Does not wait. */
  CatalogDelivery start() {
    ClusterImage now = image.get();
    CatalogDelivery delivery = new CatalogDelivery(now.nodes().dataNodes().keySet());
    for (DataNodeMember node : now.nodes().dataNodes().values()) {
      executor.execute(() -> delivery.record(node.id(), tell(node, now)));
    }
    return delivery;
  }

  private List<DataNodeMember> up(ClusterImage now) {
    return health.up(now.nodes().dataNodes().keySet()).stream()
        .map(id -> now.nodes().dataNodes().get(id))
        .toList();
  }

  /** Tells one DataNode, and waits for its answer. */
  Outcome tell(DataNodeMember node, ClusterImage now) {
    try {
      Status answer = calls.operate(node, client -> client.takeCatalog(now.catalogVersion()));
      Optional<CallFailure> failure = CallFailure.of(node, answer);
      failure.ifPresent(CatalogBroadcast::late);
      return failure.isEmpty() ? Outcome.DELIVERED : Outcome.FAILED;
    } catch (TException e) {
      CallFailure failure = CallFailure.of(node, e);
      late(failure);
      if (CallFailure.isRefused(e)) {
        return acceptsClients(node) ? Outcome.UNANSWERED : Outcome.REFUSED;
      }
      return e instanceof TApplicationException ? Outcome.FAILED : Outcome.UNANSWERED;
    }
  }

  /** Tells a stopped node from one whose internal port is rejected by a firewall. */
  private static boolean acceptsClients(DataNodeMember node) {
    try (Socket socket = new Socket()) {
      // The host of the client address may be a wildcard, or valid only on the node's machine.
      socket.connect(
          new InetSocketAddress(node.internal().host(), node.client().port()), CONNECT_MS_MAX);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static void late(CallFailure failure) {
    LOG.warn("The catalog reaches a DataNode later: {}", failure.text());
  }
}
