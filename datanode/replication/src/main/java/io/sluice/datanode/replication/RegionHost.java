package io.sluice.datanode.replication;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.raft.StalledJoin;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.RateLimiter;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.MemberChange;
import io.sluice.datanode.replication.replica.Compaction;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.datanode.replication.replica.Proposals;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.RegionTicks;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.datanode.replication.replica.SchemaAdmission;
import io.sluice.datanode.replication.replica.SealPace;
import io.sluice.datanode.replication.replica.SpaceLimits;
import io.sluice.datanode.replication.scrub.ScrubFigures;
import io.sluice.datanode.replication.scrub.Scrubber;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.NodeLoad;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.FirstEntries;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import io.sluice.storage.region.scrub.ScrubOptions;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.SchemaMemory;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The regions of one DataNode: one Raft server for all of them, and a few threads. Thread-safe. */
public final class RegionHost implements LocalRegions, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RegionHost.class);
  private static final long TICK_MS = 250;
  private static final long DISK_CHECK_EVERY_MS = 1_000;
  private static final long DISK_PROBE_EVERY_MS = 5_000;

  private final RegionHostOptions options;
  private final HostMachine machine;
  private final PeerReplicas peers;
  private final DataDisks disks;
  private final DiskKeeper diskKeeper;
  private final HostedReplicas replicas;
  private final ReplicaLifecycle lifecycle;
  private final ReplicaSupervisor supervisor;
  private final RegionTicks ticks;
  private final SharedLogs sharedLogs;
  private final Proposals.Limits limits;
  private final AtomicBoolean checkingDisk = new AtomicBoolean();
  private final CorruptFileRegister corrupt = new CorruptFileRegister();
  private final Scrubber scrubber;
  private final FailedReplicas failed;
  private final ReplicaRoom room = ReplicaRoom.ofThisProcess();
  private final LostRegions lost;

  private volatile PipeFloors floors = PipeFloors.UNKNOWN;
  private volatile FileExpiry expiry = FileExpiry.NEVER;
  private volatile SpaceLimits quotas = SpaceLimits.NONE;
  private volatile Supplier<ClusterFeatures> features = () -> ClusterFeatures.ALL;
  private volatile FirstEntries firstEntries = FirstEntries.NONE;
  private volatile BooleanSupplier diskFull = () -> false;

  /** Creates the host. {@link #start} opens its regions. */
  public RegionHost(
      RegionHostOptions options, FileTools files, PeerReplicas peers, HostMachine machine) {
    this.options = options;
    this.machine = machine;
    this.peers = peers;
    this.disks = new DataDisks(options.folders(), machine.reserveBytes());
    this.failed = new FailedReplicas(disks);
    this.limits =
        new Proposals.Limits(
            new MemoryBudget(
                options.region().memtableBytesMax(),
                new SchemaMemory(Runtime.getRuntime().maxMemory())),
            new MemoryBudget(options.region().inFlightBytesMax()));
    HostRuntime runtime = machine.runtime();
    this.ticks = new RegionTicks(runtime, this::tick);
    ReplicaContext shared =
        new ReplicaContext(
            runtime,
            ticks,
            limits,
            new SchemaAdmission(
                limits.memtables().schema(),
                this::images,
                peers,
                runtime.copies(),
                runtime.clock()),
            new SealPace(),
            () -> quotas,
            peers,
            corrupt,
            new Compaction.Tools(
                files,
                () -> floors,
                () -> expiry,
                () -> features.get(),
                corrupt,
                runtime.mergers(),
                runtime.clock()),
            () -> features.get(),
            database -> firstEntries.of(database));
    Incarnations incarnations = new Incarnations(options.incarnations());
    RegionStores stores =
        new RegionStores(options.clusterId(), files.writer(), limits.memtables(), files.backups());
    ReplicaOpener opener =
        new ReplicaOpener(options, disks, incarnations, stores, machine.raft(), shared);
    this.replicas = new HostedReplicas(opener, failed);
    this.lifecycle = new ReplicaLifecycle(replicas, failed, incarnations);
    this.supervisor =
        new ReplicaSupervisor(replicas, lifecycle, peers, runtime, () -> diskFull.getAsBoolean());
    this.sharedLogs = new SharedLogs(replicas, runtime);
    this.lost = new LostRegions(replicas, lifecycle, peers, disks);
    this.diskKeeper = new DiskKeeper(disks, replicas, lifecycle, runtime);
    this.scrubber =
        Scrubber.of(options.folders().get(0), replicas::regions, sharedLogs::unwritten, shared);
  }

  /**
   * Opens every region found in the folder and starts the Raft server; on return the regions of one
   * member lead and have replayed their logs. One that cannot be opened is left out, see {@link
   * #failed}.
   *
   * @param peers other nodes, asked for what is missing here
   * @throws RegionRefusedException when the folder is another cluster's, or in use: one readable
   *     line that says what to do
   * @throws IOException the disk or the port failed
   */
  public static RegionHost open(RegionHostOptions options, FileTools files, PeerReplicas peers)
      throws IOException {
    return open(options, files, peers, () -> ClusterFeatures.ALL);
  }

  /** The same for a cluster that may lack features, which a new leader must know from the start. */
  public static RegionHost open(
      RegionHostOptions options,
      FileTools files,
      PeerReplicas peers,
      Supplier<ClusterFeatures> features)
      throws IOException {
    RegionHost host = new RegionHost(options, files, peers, HostMachine.of(options, peers));
    host.limitFeaturesTo(features);
    try {
      host.start();
      host.replicas.awaitLeaders();

      return host;
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    } catch (InterruptedException e) {
      host.close();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while regions were opened", e);
    }
  }

  /** The same without merging files. */
  public static RegionHost open(
      RegionHostOptions options, SealedFileWriter writer, PeerReplicas peers) throws IOException {
    return open(options, FileTools.writing(writer), peers);
  }

  /** Returns the free disk space that is spoken for: by rows in memory, and by the reserve. */
  public long promisedDiskBytes() {
    return limits.memtables().usedBytes() + disks.releasedBytes();
  }

  private Stream<RegionImage> images() {
    return replicas.regions().stream().map(RegionReplica::image);
  }

  /** Returns the account of the schemas of all replicas on this node. */
  public SchemaMemory schemaMemory() {
    return limits.memtables().schema();
  }

  @Override
  public long schemaBytesFree() {
    return schemaMemory().freeBytes();
  }

  /** From now on files are merged, where they are led here, as far as pipes allow it. */
  public void mergeAsAllowedBy(PipeFloors pipes) {
    floors = pipes;
  }

  /** From now on regions without a log of their own are where {@code places} says. */
  public void findSharedBy(Function<UUID, Optional<SharedLogPlace>> places) {
    sharedLogs.findBy(places);
  }

  /**
   * From now on this node hands over the logs that it leads while its disk is full. Must not block.
   */
  public void handOverWhile(BooleanSupplier full) {
    diskFull = full;
  }

  /**
   * Sets the fraction of each disk that stays free, and when and how fast logs move between the
   * disks.
   */
  public void balanceDisks(double freeFractionMin, BooleanSupplier enabled, RateLimiter limit) {
    disks.keepFree(freeFractionMin);
    diskKeeper.moveWhile(enabled, limit);
  }

  /** Sets what a region of a shared log gets before its first write. */
  public void beginRegionsWith(FirstEntries entries) {
    firstEntries = entries;
  }

  /** From now on files go, where they are led here, when all of their points have expired. */
  public void expireBy(FileExpiry times) {
    expiry = times;
  }

  /** Rejects entries that exceed the quota of their database. */
  public void limitSpaceTo(SpaceLimits databases) {
    quotas = databases;
  }

  /** Rejects entries that need a feature which the cluster lacks. Call before the first write. */
  public void limitFeaturesTo(Supplier<ClusterFeatures> cluster) {
    features = cluster;
  }

  /** From now on sealed files are looked at so often, and so fast. */
  public void scrub(ScrubOptions pace) {
    scrubber.pace(pace);
  }

  @Override
  public RegionScrub scrubs() {
    return scrubber;
  }

  /** Somebody has read a sealed file and found it corrupt. Must not block. */
  public void suspect(Path file) {
    corrupt.suspect(file);
  }

  public ScrubFigures scrubFigures() {
    return scrubber.figures();
  }

  /**
   * Opens every log in the folder, without waiting for its replay. After a failure, close the host.
   */
  public void start() throws IOException {
    disks.open(new MountPoints(options.incarnations().resolveSibling("mount-points")));
    machine.raft().start();
    HostRuntime runtime = machine.runtime();
    runtime.repeat(TICK_MS, ticks::run);
    replicas.openAll();
    runtime.repeat(TICK_MS, () -> supervisor.tick(runtime.clock().nowMs()));
    runtime.repeat(DISK_CHECK_EVERY_MS, this::checkSurroundings);
    if (disks.areSeveral()) {
      runtime.repeat(DISK_PROBE_EVERY_MS, diskKeeper::tick);
    }
    runtime.scrub(scrubber::work);
  }

  @Override
  public Map<UUID, String> failed() {
    Map<UUID, String> all = new HashMap<>(failed.all());
    for (ReplicatedLog log : replicas.running()) {
      log.sharing().ifPresent(sharing -> all.putAll(sharing.failed()));
    }
    return all;
  }

  @Override
  public Optional<String> failure(UUID region) {
    return LocalRegions.super
        .failure(region)
        .or(() -> sharedLogs.logOf(region).flatMap(failed::reason));
  }

  @Override
  public Optional<String> catchingUp(UUID id) {
    return replicas
        .running(id)
        .flatMap(ReplicatedLog::copyProgress)
        .or(() -> failed.catchingUp(id));
  }

  /**
   * This node made a replica of the region once: without a folder here it has failed. Call before
   * anybody asks for regions.
   */
  public void expect(UUID id) {
    if (!replicas.has(id)) {
      List<Path> roots = disks.missing().isEmpty() ? options.folders() : disks.missing();
      failed.add(
          id,
          "it has no folder in "
              + roots.stream()
                  .map(root -> ReplicaFolders.in(root).regions().toString())
                  .collect(Collectors.joining(" or "))
              + " any more. Check that dn_data_dirs is correct and mounted, or restore it. See"
              + " docs/operate/recovery.md.");
    }
  }

  private void tick() {
    replicas.tick(machine.runtime().clock().nowMs());
  }

  private void checkSurroundings() {
    HostRuntime runtime = machine.runtime();
    machine.raft().replaceSilentConnections(runtime.clock().nowMs());

    if (checkingDisk.compareAndSet(false, true)) {
      ReplicaContext.execute(runtime.flusher(), this::checkDisk);
    }
  }

  private void checkDisk() {
    try {
      disks.measure(promisedDiskBytes());
      diskKeeper.closeUnmounted();
      lost.check();
      for (UUID id : failed.catchingUp()) {
        if (replicas.running(id).filter(ReplicatedLog::caughtUp).isPresent()) {
          failed.restored(id);
        }
      }
    } finally {
      checkingDisk.set(false);
    }
  }

  @Override
  public int replicasMax() {
    return disks.usable().isEmpty() ? 0 : room.replicasMax(machine.raft().largeBuffers());
  }

  /** The port the Raft server listens on, also when 0 was asked for. */
  public int raftPort() {
    return machine.raft().port();
  }

  @Override
  public LocalRegion create(UUID id, String database, List<RegionMember> members)
      throws StatusException {
    return lifecycle.make(id, database, members).region(id).orElseThrow();
  }

  @Override
  public void createShared(UUID id, List<RegionMember> members) throws StatusException {
    lifecycle.make(id, "", members);
  }

  @Override
  public void join(UUID id, String database) throws StatusException {
    lifecycle.make(id, database, List.of());
  }

  static StatusException notLed(UUID id) {
    return new StatusException(
        StatusCode.REGION_NOT_HERE, "region " + id + " is not led by this node now");
  }

  @Override
  public void changeMembers(UUID id, List<RegionMember> members) throws StatusException {
    ReplicatedLog log = led(id);
    log.checkRemoval(members);
    try {
      new MemberChange(id, log.group(), options.nodeId(), peers).to(members);
    } catch (StatusException e) {
      if (StalledJoin.isPossible(e)) {
        log.appendNothing();
      }
      throw e;
    }
  }

  @Override
  public void transferLeader(UUID id, int toNode) throws StatusException {
    new MemberChange(id, led(id).group(), options.nodeId(), peers).lead(toNode);
  }

  private ReplicatedLog led(UUID id) throws StatusException {
    return replicas.running(id).filter(ReplicatedLog::leads).orElseThrow(() -> notLed(id));
  }

  @Override
  public void delete(UUID id) throws StatusException {
    if (!sharedLogs.end(id)) {
      lifecycle.remove(id);
    }
  }

  @Override
  public void end(UUID id, UUID log) throws StatusException {
    sharedLogs.end(id, log);
  }

  @Override
  public void beginSplit(LogSplitOrder split) throws StatusException {
    sharedLogs.beginSplit(split);
  }

  @Override
  public void createSplit(LogSplitOrder split) throws StatusException {
    sharedLogs.awaitLeft(split);
    lifecycle.makeFrom(split);
  }

  @Override
  public NodeLoad load() {
    return replicas.load(log -> unservedRegions(log) != NO_REPLICA);
  }

  @Override
  public int diskCount() {
    return disks.all().size();
  }

  /** Returns the data directories that are missing or do not work. */
  public List<Path> failedDisks() {
    return disks.missing();
  }

  /** Returns those of several data directories whose regions are read-only for lack of space. */
  public List<Path> fullDisks() {
    return disks.usable().stream().filter(DataDisk::isFull).map(DataDisk::root).toList();
  }

  /** Returns why the other replicas cannot count on this node yet, or no longer. */
  public Optional<String> unreadiness() {
    return supervisor.unreadiness();
  }

  /**
   * Gives away the leadership of all logs that can continue without this node. Blocks for a few
   * seconds at most.
   */
  public void handOverAll(Executor executor) throws InterruptedException {
    supervisor.handOverAll(executor);
  }

  @Override
  public Optional<LocalRegion> find(UUID id) {
    return replicas.region(id).map(region -> region);
  }

  @Override
  public Optional<LocalRegion> use(UUID id) {
    return sharedLogs.use(id);
  }

  @Override
  public Optional<LocalRegion> useToDrop(UUID id) {
    return sharedLogs.useToDrop(id);
  }

  @Override
  public Optional<LocalRegion> look(UUID id) {
    return sharedLogs.look(id);
  }

  @Override
  public PeerReplicas.Sharing sharing(UUID log) throws StatusException {
    return sharedLogs.sharing(log);
  }

  @Override
  public long schemaBytes(UUID log) {
    return replicas.running(log).stream()
        .flatMap(one -> one.regions().stream())
        .mapToLong(region -> region.image().schemaHeapBytes())
        .sum();
  }

  @Override
  public int unservedRegions(UUID log) {
    return supervisor.unservedRegions(log);
  }

  @Override
  public List<LocalRegion> all() {
    return Collections.unmodifiableList(replicas.regions());
  }

  @Override
  public List<ReplicaState> logs() {
    return replicas.ids().stream()
        .filter(id -> failed.reason(id).isEmpty())
        .map(this::stateOf)
        .toList();
  }

  private ReplicaState stateOf(UUID log) {
    return replicas
        .running(log)
        .map(ReplicatedLog::state)
        .orElseGet(
            () ->
                new ReplicaState(
                    log,
                    false,
                    0,
                    false,
                    List.of(),
                    List.of(),
                    0,
                    0,
                    replicas.outage(log).orElse(null)));
  }

  @Override
  public Optional<DurableImage> openImage(UUID id) throws IOException {
    Optional<ReplicatedLog> log = replicas.running(id);
    if (log.flatMap(ReplicatedLog::sharing).isPresent()) {
      return Optional.of(log.get().openImage());
    }
    Optional<RegionReplica> region = replicas.region(id);
    return region.isPresent() ? Optional.of(region.get().openImage()) : Optional.empty();
  }

  /** Stops everything; what was acknowledged is in the logs. */
  @Override
  public void close() {
    lifecycle.beginClose();

    replicas.beginClose();
    try {
      machine.raft().close();
    } catch (IOException e) {
      LOG.warn("Closing the regions' Raft server failed", e);
    }
    machine.runtime().close();
    replicas.close();
    disks.close();
  }
}
