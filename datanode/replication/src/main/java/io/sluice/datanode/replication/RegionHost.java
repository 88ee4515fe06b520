package io.sluice.datanode.replication;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.MemberChange;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.Proposals;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.datanode.replication.replica.SpaceLimits;
import io.sluice.datanode.replication.scrub.FileRepair;
import io.sluice.datanode.replication.scrub.ScrubFigures;
import io.sluice.datanode.replication.scrub.ScrubThread;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.SharedLogPlace;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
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
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** The regions of one DataNode: one Raft server for all of them, and a few threads. Thread-safe. */
public final class RegionHost implements LocalRegions, AutoCloseable {
  private final RegionHostOptions options;
  private final ReplicaFolders folders;
  private final HostedReplicas replicas;
  private final ReplicaLifecycle lifecycle;
  private final SharedLogs sharedLogs;
  private final Proposals.Limits limits;
  private final HostThreads threads;
  private final CorruptFileRegister corrupt = new CorruptFileRegister();
  private final ScrubThread scrub;
  private final FailedReplicas failed;
  private final ReplicaRoom room = ReplicaRoom.ofThisProcess();
  private final LostRegions lost;
  private MemberChange changes;
  private FolderLock lock;
  private volatile PipeFloors floors = PipeFloors.UNKNOWN;
  private volatile FileExpiry expiry = FileExpiry.NEVER;
  private volatile SpaceLimits quotas = SpaceLimits.NONE;
  private volatile Supplier<ClusterFeatures> features = () -> ClusterFeatures.ALL;
  private volatile FirstEntries firstEntries = FirstEntries.NONE;
  private volatile boolean closed;

  private RegionHost(RegionHostOptions options, FileTools files, PeerReplicas peers) {
    this.options = options;
    this.folders = ReplicaFolders.in(options.folder());
    this.failed =
        new FailedReplicas(folders.regions(), folders.logs(), options.folder().resolve("replaced"));
    this.limits =
        new Proposals.Limits(
            new MemoryBudget(
                options.region().memtableBytesMax(),
                new SchemaMemory(Runtime.getRuntime().maxMemory())),
            new MemoryBudget(options.region().inFlightBytesMax()));
    // Also those still opening: their replay may wait for a flush that has to be tried again.
    this.threads = new HostThreads(MonotonicClock.SYSTEM, this::opened);
    ReplicaContext shared =
        threads.forReplica(
            limits,
            peers,
            corrupt,
            files,
            new CurrentFloors(),
            () -> expiry,
            () -> quotas,
            () -> features.get(),
            database -> firstEntries.of(database));
    ReplicaOpener opener =
        new ReplicaOpener(
            new RegionStores(options.clusterId(), files.writer(), limits.memtables()),
            options.region(),
            folders,
            shared);
    this.replicas = new HostedReplicas(options, peers, folders, opener, failed);
    this.lifecycle = new ReplicaLifecycle(replicas, failed);
    this.sharedLogs = new SharedLogs(replicas);
    this.lost = new LostRegions(replicas, peers, this::transferLeader, lifecycle::reportFailed);
    this.scrub =
        ScrubThread.of(
            options.folder(),
            replicas::regions,
            sharedLogs::unwritten,
            corrupt,
            files,
            new FileRepair(peers, corrupt, files.removed()));
  }

  private Collection<ReplicatedLog> opened() {
    return replicas.opened();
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
    RegionHost host = new RegionHost(options, files, peers);
    host.limitFeaturesTo(features);
    try {
      host.openAll();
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

  /** Of rows that are in no file yet: sealing them takes as much room on disk, at most. */
  public long memtableBytes() {
    return limits.memtables().usedBytes();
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

  /** Regions are opened before it is known which pipes there are. */
  private final class CurrentFloors implements PipeFloors {
    @Override
    public Optional<List<PipeFloor>> of(UUID region) {
      return floors.of(region);
    }

    @Override
    public boolean hasExcess(UUID region) {
      return floors.hasExcess(region);
    }

    @Override
    public Optional<Excess> takeExcess(UUID region) {
      return floors.takeExcess(region);
    }
  }

  /**
   * From now on regions without a log of their own are where {@code places} says.
   *
   * @param refreshCatalog updates what {@code places} returns; false if no ConfigNode is reachable
   */
  public void findSharedBy(
      Function<UUID, Optional<SharedLogPlace>> places, BooleanSupplier refreshCatalog) {
    sharedLogs.findBy(places, refreshCatalog);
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
    scrub.scrubber().pace(pace);
  }

  @Override
  public RegionScrub scrubs() {
    return scrub.scrubber();
  }

  /** Somebody has read a sealed file and found it corrupt. Must not block. */
  public void suspect(Path file) {
    corrupt.suspect(file);
  }

  public ScrubFigures scrubFigures() {
    return scrub.scrubber().figures();
  }

  private void openAll() throws IOException, InterruptedException {
    folders.make();
    lock = FolderLock.take(options.folder());
    replicas.open();
    replicas.start();
    changes = new MemberChange(replicas.raft(), options.nodeId());
    ReplicaRestarter restarter =
        new ReplicaRestarter(replicas.raft(), lifecycle, threads.replicaRestarter());
    threads.start(nowMs -> lookAfterGroups(restarter, nowMs));
    replicas.awaitLead();
    scrub.start();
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
    return failed.catchingUp(id);
  }

  /**
   * This node made a replica of the region once: without a folder here it has failed. Call before
   * anybody asks for regions.
   */
  public void expect(UUID id) {
    if (replicas.running(id) == null) {
      failed.add(
          id,
          "it has no folder in "
              + folders.regions()
              + " any more. Check that dn_data_dirs is correct and mounted, or restore it. See"
              + " docs/recovery.md.");
    }
  }

  private void lookAfterGroups(ReplicaRestarter replicaRestarter, long nowMs) {
    for (ReplicatedLog log : replicas.running()) {
      if (!closed) {
        replicaRestarter.check(log.id(), nowMs);
      }
    }
    lost.tick(nowMs, threads.replicaRestarter());
    sharedLogs.tick(nowMs, threads.replicaRestarter());
    for (UUID id : failed.catchingUp()) {
      ReplicatedLog log = replicas.running(id);
      if (!closed && log != null && log.caughtUp()) {
        failed.restored(id, threads.replicaRestarter());
      }
    }
  }

  @Override
  public int replicasMax() {
    return room.replicasMax(replicas.raft().logs().largeBuffers());
  }

  /** The port the Raft server listens on, also when 0 was asked for. */
  public int raftPort() {
    return replicas.raft().port();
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
    led(id).checkRemoval(members);
    changes.to(id, members);
  }

  @Override
  public void transferLeader(UUID id, int toNode) throws StatusException {
    led(id);
    changes.lead(id, toNode);
  }

  private ReplicatedLog led(UUID id) throws StatusException {
    ReplicatedLog log = replicas.running(id);
    if (log == null || !log.leads()) {
      throw notLed(id);
    }
    return log;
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
  public List<LocalRegion> sharing(UUID log) throws StatusException {
    return sharedLogs.regions(log);
  }

  @Override
  public List<LocalRegion> all() {
    return Collections.unmodifiableList(replicas.regions());
  }

  @Override
  public List<ReplicaState> logs() {
    return replicas.running().stream()
        .filter(log -> failed.reason(log.id()).isEmpty())
        .map(ReplicatedLog::state)
        .toList();
  }

  @Override
  public Optional<DurableImage> openImage(UUID id) throws IOException {
    ReplicatedLog log = replicas.running(id);
    if (log != null && log.sharing().isPresent()) {
      return Optional.of(log.openImage());
    }
    Optional<RegionReplica> region = replicas.region(id);
    return region.isPresent() ? Optional.of(region.get().openImage()) : Optional.empty();
  }

  /** Stops everything; what was acknowledged is in the logs. */
  @Override
  public void close() {
    closed = true;
    lifecycle.beginClose();
    scrub.close();
    replicas.beginClose();
    threads.close();
    replicas.close();
    if (lock != null) {
      lock.close();
    }
  }
}
