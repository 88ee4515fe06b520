package io.sluice.sim.replica;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.NodeTls;
import io.sluice.common.thread.RateLimiter;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.datanode.replication.HostMachine;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.sim.SimWorld;
import io.sluice.sim.disk.SimDisk;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A DataNode: the production {@link RegionHost} on a simulated machine. */
final class SimNode {
  static final int RESERVE_BYTES = 8 << 10;

  /** Below this, the node refuses rows. */
  private static final long FREE_BYTES_MIN = 3 << 10;

  final int id;
  final SimDisk disk = new SimDisk(true, this::beforeFileOperation);
  final SimDisk secondDisk = new SimDisk(true, this::beforeFileOperation);

  /** Both are replaced at each start. */
  SimProcess process;

  RegionHost host;
  SimSender sender;
  Map<UUID, SharedLogPlace> catalog = Map.of();

  /** Lets a fault strike at a file operation. */
  SimDisk.Hook diskFault = (access, path) -> {};

  boolean lacksRoomToMerge;
  boolean copiesSlowly;
  boolean firewalled;
  boolean cannotFetchCatalog;

  private final ReplicaCluster cluster;
  private final SimWorld<ReplicaFault> world;
  private boolean started;
  private boolean observing;

  SimNode(ReplicaCluster cluster, int id) {
    this.cluster = cluster;
    this.world = cluster.world;
    this.id = id;
  }

  boolean runs() {
    return started && process.alive();
  }

  boolean diskFull() {
    return disk.freeBytes() < FREE_BYTES_MIN + host.promisedDiskBytes();
  }

  /** Starts the process. Like a service manager, it tries again until that succeeds. */
  void start() {
    if (process != null && process.alive()) {
      return;
    }
    try {
      if (!cluster.connected(id, ConfigNodeModel.ID)) {
        throw new IOException("no ConfigNode answers");
      }
      open();
      started = process.alive();
      trace("has started");
    } catch (IOException e) {
      trace("cannot start: " + e);
      kill();
      world.after(1_000, this::start);
    }
  }

  private void open() throws IOException {
    Path data = disk.folder().resolve("data");
    Files.createDirectories(disk.folder().resolve("system"));
    process = new SimProcess(cluster, id);
    catalog = cluster.configNode.catalog();
    host =
        new RegionHost(
            new RegionHostOptions(
                ReplicaCluster.ID,
                id,
                cluster.twoDisks
                    ? List.of(data, secondDisk.folder().resolve("second"))
                    : List.of(data),
                disk.folder().resolve("system/incarnations"),
                "node-" + id,
                1,
                cluster.scenario.regionOptions(),
                NodeTls.OFF),
            new FileTools(cluster.files.writer, this::merge, cluster.files.cache::forget),
            new SimPeers(cluster, this),
            new HostMachine(process.runtime, process.raft, RESERVE_BYTES));
    sender = new SimSender(cluster, this, disk.folder().resolve("outgoing"));
    host.findSharedBy(region -> Optional.ofNullable(catalog.get(region)));
    host.handOverWhile(this::diskFull);
    host.beginRegionsWith(database -> List.of(RegionModel.FIRST_ENTRY));
    host.mergeAsAllowedBy(sender);
    host.expireBy(cluster::expiry);
    host.balanceDisks(0, () -> true, RateLimiter.NONE);
    host.start();
    if (cluster.configNode.expects(id)) {
      host.expect(cluster.log);
    }
    cluster.configNode.splits.createdBy(id).forEach(host::expect);
    sender.start();
  }

  private List<Optional<SealedFileWriter.Facts>> merge(
      List<SealedFileMerger.Input> inputs,
      List<Path> targets,
      Function<SeriesKey, Optional<SeriesInfo>> schema,
      BooleanSupplier goOn)
      throws IOException {
    if (lacksRoomToMerge) {
      throw new IOException("No space left on device");
    }
    return cluster.files.merger.merge(inputs, targets, schema, goOn);
  }

  /** Ends the process at once. The operating system keeps what it has written. */
  void kill() {
    started = false;
    if (process != null) {
      process.runtime.close();
    }
    disk.remount();
    secondDisk.remount();
  }

  void cutPower() {
    kill();
    disk.crash(world.random);
    secondDisk.crash(world.random);
  }

  void stop() {
    if (runs()) {
      try {
        host.handOverAll(Runnable::run);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
    if (runs()) {
      started = false;
      host.close();
    }
    kill();
  }

  /** Another thread may look at the node between any two file operations. */
  private void beforeFileOperation(SimDisk.Access access, Path path) throws IOException {
    SimRuntime.ignoreInterrupt();
    if (runs()
        && !observing
        && access == SimDisk.Access.READ
        && String.valueOf(path.getFileName()).startsWith("manifest")) {
      observing = true;
      cluster.truth.checkListing(this);
      observing = false;
    }
    diskFault.before(access, path);
    if (access == SimDisk.Access.SYNC
        && path.toString().contains("/moving/")
        && path.toString().endsWith("/current")) {
      cluster.diskMoves++;
    }
  }

  /** Returns what a heartbeat reports about the log, if the node has a replica of it. */
  Optional<ReplicaSeen> replica() {
    return replica(cluster.log);
  }

  Optional<ReplicaSeen> replica(UUID log) {
    String failure = host.failed().get(log);
    if (failure != null) {
      return Optional.of(new ReplicaSeen(id, false, 0, false, new TreeMap<>(), 0, failure));
    }
    return host.logs().stream()
        .filter(state -> state.region().equals(log))
        .findFirst()
        .map(
            state -> {
              SortedMap<Integer, HostPort> members = new TreeMap<>();
              state
                  .members()
                  .forEach(
                      one -> members.put(one.nodeId(), new HostPort(one.host(), one.raftPort())));
              return new ReplicaSeen(
                  id,
                  state.leads(),
                  state.term(),
                  state.running(),
                  members,
                  state.appliedIndex(),
                  host.catchingUp(log).filter(why -> state.running()).orElse(null),
                  state.impairment(),
                  Set.copyOf(state.formerMembers()));
            });
  }

  void trace(String what) {
    world.trace(() -> "node " + id + " " + what);
  }
}
