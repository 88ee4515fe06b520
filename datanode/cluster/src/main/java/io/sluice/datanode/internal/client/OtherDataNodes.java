package io.sluice.datanode.internal.client;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.routing.RegionRoutes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks all other DataNodes the same, at the same time. Thread-safe. */
final class OtherDataNodes {
  private static final Logger LOG = LoggerFactory.getLogger(OtherDataNodes.class);

  /** For one node's answer: a statement that shows something does not wait long for one. */
  private static final long ANSWER_MS_MAX = 3_000;

  private final int selfId;
  private final CatalogCache catalog;
  private final RegionRoutes routes;

  OtherDataNodes(int selfId, CatalogCache catalog, RegionRoutes routes) {
    this.selfId = selfId;
    this.catalog = catalog;
    this.routes = routes;
  }

  /** What one node answers, taken out of its response. */
  @FunctionalInterface
  interface Rows<R, T> {
    /**
     * @throws StatusException when the node says that it cannot answer
     */
    List<T> of(R response) throws StatusException;
  }

  /**
   * @param what is asked for, as the log names it
   * @return all answers; nodes that do not answer are left out and logged
   */
  <R, T> List<T> ask(
      String what, InternalClients.Call<DataNodeService.Client, R> call, Rows<R, T> rows) {
    List<CompletableFuture<List<T>>> answers = new ArrayList<>();
    for (DataNodeLocation node : catalog.catalog().getDataNodes()) {
      if (node.getId() != selfId) {
        answers.add(later(what, node, call, rows));
      }
    }
    List<T> all = new ArrayList<>();
    answers.forEach(answer -> all.addAll(answer.join()));
    return all;
  }

  private <R, T> CompletableFuture<List<T>> later(
      String what,
      DataNodeLocation node,
      InternalClients.Call<DataNodeService.Client, R> call,
      Rows<R, T> rows) {
    try {
      return CompletableFuture.supplyAsync(() -> one(what, node, call, rows), routes.executor());
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(one(what, node, call, rows));
    }
  }

  private <R, T> List<T> one(
      String what,
      DataNodeLocation node,
      InternalClients.Call<DataNodeService.Client, R> call,
      Rows<R, T> rows) {
    try {
      return rows.of(
          routes
              .clients()
              .callIdempotent(node.getInternal(), waitedMs -> waitedMs >= ANSWER_MS_MAX, call));
    } catch (StatusException e) {
      LOG.warn("{} without DataNode {}: {}", what, node.getId(), e.getMessage());
    } catch (TException e) {
      LOG.warn(
          "{} without DataNode {}: {}", what, node.getId(), RemoteFailure.unreachableText(node, e));
    }
    return List.of();
  }
}
