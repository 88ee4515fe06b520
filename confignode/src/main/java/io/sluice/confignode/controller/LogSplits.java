package io.sluice.confignode.controller;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.LogSplitReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.SplitSteps;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Executes the splits that are recorded. Thread-safe. */
record LogSplits(LeaderContext context, WallClock clock) {
  /** Does not wait for DataNodes. */
  void tick() {
    for (LogSplit split : context.image().balance().splits().values()) {
      context.tasks().start(task(split), () -> step(context.image(), split.newLog()));
    }
  }

  static String task(LogSplit split) {
    return "The split into log " + split.newLog();
  }

  private Outcome step(ClusterImage now, UUID newLog)
      throws StatusException, NotLeadingException, InterruptedException {
    LogSplit split = now.balance().splitInto(newLog).orElse(null);
    if (split == null) {
      return Outcome.DONE;
    }
    Region log = now.databases().regions().get(split.logId());
    LogSplitReq request = request(now, log, split);
    SplitSteps.Outcome outcome =
        request.getRegions().isEmpty()
            ? SplitSteps.withoutRegions(split)
            : SplitSteps.attempt(
                log, split, context.health().replicas(log), clock.nowMs(), new Calls(now, request));
    if (outcome.command().isEmpty()) {
      return Outcome.waiting(outcome.reason());
    }
    context.decide(outcome.command().get());
    return Outcome.ADVANCED;
  }

  private static LogSplitReq request(ClusterImage now, Region log, LogSplit split) {
    Map<String, String> regions = new TreeMap<>();
    SplitSteps.continuing(now.databases(), split)
        .forEach(region -> regions.put(region.uuid().toString(), region.database()));
    return new LogSplitReq(
        log.uuid().toString(), split.newLog().toString(), regions, ImageConverter.peers(now, log));
  }

  private final class Calls implements SplitSteps.Calls {
    private final ClusterImage now;
    private final LogSplitReq request;

    Calls(ClusterImage now, LogSplitReq request) {
      this.now = now;
      this.request = request;
    }

    @Override
    public Optional<String> begin(int leader) {
      return call(leader, client -> client.beginLogSplit(request));
    }

    @Override
    public Optional<String> create(int node) {
      return call(node, client -> client.createSplitLog(request));
    }

    @Override
    public Optional<String> release(int leader) {
      return request.getRegions().keySet().stream()
          .flatMap(
              region -> call(leader, client -> client.endRegion(region, request.getLog())).stream())
          .findFirst();
    }

    private Optional<String> call(
        int nodeId, InternalClients.Call<DataNodeService.Client, Status> call) {
      DataNodeMember node = now.nodes().dataNodes().get(nodeId);
      return CallFailure.textOf(node, () -> context.calls().operate(node, call));
    }
  }
}
