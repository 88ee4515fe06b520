package io.sluice.datanode.internal.client;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.TaskResultResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.internal.message.TaskMessages;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.task.TaskInfo;
import io.sluice.datanode.task.TaskResult;
import io.sluice.datanode.task.TaskTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.thrift.TException;
import org.apache.tsfile.read.common.block.TsBlock;

/** The background tasks of all DataNodes; each task is asked about where it runs. Thread-safe. */
public final class ClusterTasks implements TaskTable {
  private final int selfId;
  private final CatalogCache catalog;
  private final RegionRoutes routes;
  private final TaskTable here;
  private final OtherDataNodes others;

  public ClusterTasks(int selfId, CatalogCache catalog, RegionRoutes routes, TaskTable here) {
    this.selfId = selfId;
    this.catalog = catalog;
    this.routes = routes;
    this.here = here;
    this.others = new OtherDataNodes(selfId, catalog, routes);
  }

  /** Those of DataNodes that do not answer are left out. */
  @Override
  public List<TaskInfo> list() {
    List<TaskInfo> all = new ArrayList<>(here.list());
    all.addAll(
        others.ask("SHOW TASKS", client -> client.backgroundTasks(), TaskMessages::fromWire));
    all.sort(Comparator.comparingLong(TaskInfo::startedAtMs).thenComparingInt(TaskInfo::id));
    return all;
  }

  @Override
  public TaskResult result(int id) throws StatusException {
    if (BackgroundTasks.node(id) == selfId) {
      return here.result(id);
    }
    List<TsBlock> blocks = new ArrayList<>();
    while (true) {
      int next = blocks.size();
      TaskResultResp answer = ask(id, client -> client.taskResult(id, next));
      RemoteFailure.check(answer.getStatus());
      if (!answer.isSetBlock()) {
        return new TaskResult(TaskMessages.columns(answer), blocks);
      }
      blocks.add(TaskMessages.block(answer));
    }
  }

  @Override
  public void stop(int id) throws StatusException {
    if (BackgroundTasks.node(id) == selfId) {
      here.stop(id);
    } else {
      RemoteFailure.check(ask(id, client -> client.stopTask(id)));
    }
  }

  private <T> T ask(int id, InternalClients.Call<DataNodeService.Client, T> call)
      throws StatusException {
    DataNodeLocation node =
        catalog
            .index()
            .dataNode(BackgroundTasks.node(id))
            .orElseThrow(
                () ->
                    new StatusException(
                        StatusCode.ILLEGAL_PARAMETER, "Task " + id + " does not exist"));
    try {
      return routes.clients().callIdempotent(node.getInternal(), call);
    } catch (TException e) {
      throw RemoteFailure.unreachable(node, e);
    }
  }
}
