package io.sluice.confignode.controller;

import io.sluice.common.node.CatalogLease;
import io.sluice.common.rpc.Status;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the DataNodes take over the catalog now, where a heartbeat would be too late: what a client
 * was told by one node holds at the next one that it asks.
 */
final class CatalogBroadcast {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogBroadcast.class);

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

  /**
   * Returns when each DataNode that is up has the catalog, or when the {@link CatalogLease} of
   * those that do not answer has expired.
   */
  void revokeLeases() throws InterruptedException {
    ClusterImage now = image.get();
    List<DataNodeMember> nodes = up(now);
    CountDownLatch confirmed = new CountDownLatch(nodes.size());
    for (DataNodeMember node : nodes) {
      executor.execute(
          () -> {
            if (tell(node, now)) {
              confirmed.countDown();
            }
          });
    }
    if (!confirmed.await(CatalogLease.DURATION_MS, TimeUnit.MILLISECONDS)) {
      LOG.debug("Waited for the catalog leases of {} DataNode(s) to expire", confirmed.getCount());
    }
  }

  private List<DataNodeMember> up(ClusterImage now) {
    return health.up(now.nodes().dataNodes().keySet()).stream()
        .map(id -> now.nodes().dataNodes().get(id))
        .toList();
  }

  /** Returns whether the node has the catalog. */
  private boolean tell(DataNodeMember node, ClusterImage now) {
    Optional<CallFailure> failure;
    try {
      Status answer = calls.operate(node, client -> client.takeCatalog(now.catalogVersion()));
      failure = CallFailure.of(node, answer);
    } catch (TException e) {
      failure = Optional.of(CallFailure.of(node, e));
    }
    failure.ifPresent(CatalogBroadcast::late);
    return failure.isEmpty();
  }

  private static void late(CallFailure failure) {
    LOG.warn("The catalog reaches a DataNode later: {}", failure.text());
  }
}
