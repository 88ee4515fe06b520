package io.sluice.confignode;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.net.FreePorts;
import io.sluice.common.net.InternalServer;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ChangeRegionMembersReq;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.rpc.ContinuousQueryRunResp;
import io.sluice.common.rpc.CreateRegionReq;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.FeedDetailsResp;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.NodeLoadResp;
import io.sluice.common.rpc.PartRegionResp;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeOperationReq;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.VariablesResp;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * A DataNode as the ConfigNode sees it: its internal service over real Thrift, remembering what it
 * was told. Keeps its port over {@link #kill()} and {@link #comeBack()}.
 */
final class FakeDataNode implements AutoCloseable {
  private static final Status OK = new Status(200, "");

  final Set<String> regions = new ConcurrentSkipListSet<>();
  final List<String> told = java.util.Collections.synchronizedList(new ArrayList<>());
  final List<ContinuousQueryRun> runs = new CopyOnWriteArrayList<>();
  volatile Map<String, String> settings = Map.of();
  volatile List<String> takeRestart = List.of();
  volatile List<String> ignoredSettings = List.of();
  volatile int id = -1;
  volatile boolean readOnly;
  volatile Status refusal;
  volatile boolean keepsCatalog;
  volatile CountDownLatch hang;

  /** Regions are neither made nor removed before. */
  volatile CountDownLatch regionsHang;

  /** Calls that make or remove a region, under way now. */
  final AtomicInteger regionCalls = new AtomicInteger();

  final AtomicInteger heartbeats = new AtomicInteger();
  volatile List<PipeReport> reports = List.of();
  volatile List<FeedDetails> feeds = List.of();
  volatile List<String> unwrittenRegions = List.of();
  volatile List<Long> passed = List.of();
  private final Map<Long, PipeInfo> pipes = new ConcurrentHashMap<>();
  private volatile long tableVersion = -1;
  private volatile InternalServer server;
  private final int port;

  private final FakeReplicas groups;
  volatile long processId = 1;

  /** The feature level of the version that this node imitates. */
  volatile int featureLevel = FeatureLevels.OF_0_1_0;

  /** The cluster feature level that this node reports, if it imitates 0.3.0 or later. */
  volatile int clusterFeatureLevel = FeatureLevels.OF_0_1_0;

  FakeDataNode() throws IOException {
    this(new FakeReplicas());
  }

  /** {@code groups} are shared by those that hold replicas of the same regions. */
  FakeDataNode(FakeReplicas groups) throws IOException {
    this.groups = groups;
    port = FreePorts.reserve();
    server = serve(port);
  }

  static FakeDataNode atLevel(int featureLevel) throws IOException {
    FakeDataNode node = new FakeDataNode();
    node.featureLevel = featureLevel;
    return node;
  }

  private InternalServer serve(int wanted) throws IOException {
    DataNodeService.Iface service =
        (DataNodeService.Iface)
            Proxy.newProxyInstance(
                DataNodeService.Iface.class.getClassLoader(),
                new Class<?>[] {DataNodeService.Iface.class},
                (InvocationHandler)
                    (proxy, method, arguments) -> answer(method.getName(), arguments));
    InternalServer fresh =
        new InternalServer(
            "fake-datanode",
            "127.0.0.1",
            wanted,
            NodeTls.OFF,
            new DataNodeService.Processor<>(service));
    fresh.start();
    return fresh;
  }

  /** 0 for the same port as all others. */
  volatile int clientPort;

  DataNodeLocation location() {
    return new DataNodeLocation(
        id,
        new Endpoint("127.0.0.1", clientPort == 0 ? port : clientPort),
        new Endpoint("127.0.0.1", port),
        new Endpoint("127.0.0.1", port));
  }

  boolean reportsFeatureLevel() {
    return featureLevel > FeatureLevels.OF_0_2_0;
  }

  int port() {
    return port;
  }

  private Object answer(String method, Object[] arguments) throws InterruptedException {
    CountDownLatch waitFor = hang;
    if (waitFor != null) {
      waitFor.await();
    }
    if (method.equals("heartbeat")) {
      heartbeats.incrementAndGet();
      HeartbeatReq question = (HeartbeatReq) arguments[0];
      HeartbeatResp answer =
          new HeartbeatResp(
                  question.getClusterId().isEmpty() ? new Status(301, "no cluster") : OK,
                  id,
                  tableVersion,
                  List.of(),
                  reports,
                  readOnly)
              .setReplicas(groups.states(id))
              .setProcessId(processId)
              .setSharedLogs(featureLevel >= FeatureLevels.OF_0_2_0);
      return reportsFeatureLevel()
          ? answer.setFeatureLevel(featureLevel).setClusterFeatureLevel(clusterFeatureLevel)
          : answer;
    }
    if (method.equals("nodeLoad")) {
      return new NodeLoadResp(OK)
          .setRegionBytes(Map.of())
          .setImpairedLogs(Set.of())
          .setRoomBytes(1L << 40)
          .setLogBytesMax(Long.MAX_VALUE)
          .setLogBytes(
              groups.states(id).stream()
                  .collect(Collectors.toMap(state -> state.getRegion(), state -> 0L)));
    }
    if (refusal != null) {
      if (method.equals("runningSettings")) {
        return new VariablesResp(refusal);
      } else if (method.equals("partRegion")) {
        return new PartRegionResp(refusal);
      }
      return refusal;
    }
    if (keepsCatalog && method.equals("takeCatalog")) {
      return new Status(301, "cannot reach a ConfigNode");
    }
    if (method.equals("partRegion")) {
      told.add("part " + arguments[0]);
      return new PartRegionResp(OK).setPassedPipes(passed);
    }
    if (method.equals("pipeDetails")) {
      return new FeedDetailsResp(OK).setFeeds(feeds).setUnwrittenRegions(unwrittenRegions);
    }
    switch (method) {
      case "createRegion" -> {
        inTurn();
        create((CreateRegionReq) arguments[0]);
      }
      case "deleteRegion" -> {
        inTurn();
        delete((String) arguments[0]);
      }
      case "changeRegionMembers" -> {
        told.add("change members");
        return groups.changeMembers(id, (ChangeRegionMembersReq) arguments[0]);
      }
      case "transferRegionLeader" -> {
        told.add("transfer leader");
        return groups.transfer(id, (String) arguments[0], (Integer) arguments[1]);
      }
      case "advanceContinuousQuery" -> {
        ContinuousQueryRun run = (ContinuousQueryRun) arguments[0];
        told.add("run " + run.getName());
        runs.add(run);
        return new ContinuousQueryRunResp(OK)
            .setProgress(QueryProgress.from(run.getToMs()).toBytes());
      }
      case "endRegion" -> told.add("end region");
      case "takeCatalog" -> told.add("take catalog");
      case "operatePipe" -> operate((PipeOperationReq) arguments[0]);
      case "replacePipeTable" -> replace((PipeTable) arguments[0]);
      case "loadConfiguration" -> {
        told.add("load configuration");
        return new Status(OK).setTakeRestart(takeRestart).setIgnoredSettings(ignoredSettings);
      }
      case "runningSettings" -> {
        return new VariablesResp(OK).setVariables(settings);
      }
      default -> throw new IllegalStateException(method);
    }
    return OK;
  }

  private void inTurn() throws InterruptedException {
    regionCalls.incrementAndGet();
    try {
      CountDownLatch waitFor = regionsHang;
      if (waitFor != null) {
        waitFor.await();
      }
    } finally {
      regionCalls.decrementAndGet();
    }
  }

  private void create(CreateRegionReq request) {
    groups.create(id, request);
    regions.add(request.getRegion().getUuid());
  }

  private void delete(String uuid) {
    groups.delete(id, uuid);
    regions.remove(uuid);
  }

  private synchronized void operate(PipeOperationReq request) {
    PipeInfo pipe = request.getPipe();
    told.add(request.getOperation() + " " + pipe.getName());
    PipeInfo mine = pipes.get(pipe.getNumber());
    boolean late =
        mine == null
            ? pipe.getChangedAt() <= tableVersion
            : pipe.getChangedAt() < mine.getChangedAt();
    if (late) {
      told.add("late");
    } else if (request.getOperation() == PipeOperation.DROP) {
      pipes.remove(pipe.getNumber());
    } else {
      pipes.put(pipe.getNumber(), pipe);
    }
  }

  private synchronized void replace(PipeTable table) {
    if (table.getVersion() <= tableVersion) {
      return;
    }
    tableVersion = table.getVersion();
    Map<Long, PipeInfo> next = new TreeMap<>();
    for (PipeInfo pipe : table.getPipes()) {
      PipeInfo mine = pipes.get(pipe.getNumber());
      next.put(
          pipe.getNumber(),
          mine == null || pipe.getChangedAt() > mine.getChangedAt() ? pipe : mine);
    }
    for (PipeInfo mine : pipes.values()) {
      if (mine.getChangedAt() > tableVersion) {
        next.putIfAbsent(mine.getNumber(), mine);
      }
    }
    pipes.clear();
    pipes.putAll(next);
  }

  /** Name and status of each pipe this node has. */
  Map<String, PipeStatus> pipes() {
    Map<String, PipeStatus> view = new TreeMap<>();
    pipes.values().forEach(pipe -> view.put(pipe.getName(), pipe.getStatus()));
    return view;
  }

  Set<Long> pipeNumbers() {
    return new TreeSet<>(pipes.keySet());
  }

  long tableVersion() {
    return tableVersion;
  }

  /** Connections are refused from here on. */
  void kill() throws IOException {
    groups.died(id);
    server.close();
  }

  void comeBack() throws IOException {
    server = serve(port);
    groups.cameBack(id);
  }

  @Override
  public void close() {
    for (CountDownLatch waiting : new CountDownLatch[] {hang, regionsHang}) {
      if (waiting != null) {
        waiting.countDown();
      }
    }
    server.close();
  }
}
