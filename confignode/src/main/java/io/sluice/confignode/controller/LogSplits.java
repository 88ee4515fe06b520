package io.sluice.confignode.controller;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.LogSplitReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.SplitSteps;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the splits that are recorded, with one thread for each. Thread-safe. */
final class LogSplits {
  private static final Logger LOG = LoggerFactory.getLogger(LogSplits.class);

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final Decisions decisions;
  private final Executor executor;
  private final WallClock clock;
  private final Set<Integer> underWay = ConcurrentHashMap.newKeySet();
  private final Map<Integer, String> troubles = new ConcurrentHashMap<>();

  LogSplits(
      Supplier<ClusterImage> image,
      DataNodeCalls calls,
      NodeHealth health,
      Decisions decisions,
      Executor executor,
      WallClock clock) {
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.decisions = decisions;
    this.executor = executor;
    this.clock = clock;
  }

  /** Does not wait for DataNodes. */
  void tick() {
    for (int log : image.get().balance().splits().keySet()) {
      if (underWay.add(log)) {
        executor.execute(() -> run(log));
      }
    }
  }

  /** Returns why the split of a log waits. */
  Optional<String> trouble(int log) {
    return Optional.ofNullable(troubles.get(log));
  }

  private void run(int log) {
    try {
      boolean advanced = true;
      while (advanced) {
        advanced = step(image.get(), log);
      }
    } catch (NotLeadingException | StatusException e) {
      LOG.debug("The split of log {} continues later", log, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      underWay.remove(log);
    }
  }

  private boolean step(ClusterImage now, int logId)
      throws StatusException, NotLeadingException, InterruptedException {
    LogSplit split = now.balance().splits().get(logId);
    if (split == null) {
      return false;
    }
    Region log = now.databases().regions().get(logId);
    LogSplitReq request = request(now, log, split);
    SplitSteps.Outcome outcome =
        request.getRegions().isEmpty()
            ? SplitSteps.withoutRegions(split)
            : SplitSteps.attempt(
                log, split, health.replicas(log), clock.nowMs(), new Calls(now, request));
    if (outcome.command().isPresent()) {
      troubles.remove(logId);
      decisions.decide(outcome.command().get());
    } else if (!outcome.reason().equals(troubles.put(logId, outcome.reason()))) {
      LOG.warn(
          "The split of {} waits: {}", now.databases().regionsIn(List.of(logId)), outcome.reason());
    }
    return outcome.command().isPresent();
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
      return CallFailure.textOf(node, () -> calls.operate(node, call));
    }
  }
}
