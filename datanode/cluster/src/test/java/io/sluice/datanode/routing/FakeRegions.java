package io.sluice.datanode.routing;

import io.sluice.common.status.StatusException;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.LogSplitOrder;
import io.sluice.storage.region.NodeLoad;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.replica.RegionScrub;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** This node's regions in memory. */
public final class FakeRegions implements LocalRegions {
  public final Map<UUID, FakeRegion> regions = new ConcurrentHashMap<>();
  public final Set<UUID> joined = ConcurrentHashMap.newKeySet();
  public final Map<UUID, List<RegionMember>> changes = new ConcurrentHashMap<>();
  public final Map<UUID, Integer> transfers = new ConcurrentHashMap<>();
  public final Map<UUID, String> failed = new ConcurrentHashMap<>();
  private final Path folder;

  /** Finds all files intact, immediately. */
  private final RegionScrub scrubs = new FakeScrub();

  public FakeRegions(Path folder) {
    this.folder = folder;
  }

  public FakeRegion add(UUID id, String database) {
    return regions.computeIfAbsent(
        id,
        key -> new FakeRegion(key, database, folder.resolve(key.toString()).resolve("staging")));
  }

  @Override
  public Optional<LocalRegion> find(UUID id) {
    return Optional.ofNullable(regions.get(id));
  }

  @Override
  public Optional<LocalRegion> use(UUID id) {
    return find(id);
  }

  @Override
  public Optional<LocalRegion> look(UUID id) {
    return find(id);
  }

  @Override
  public List<LocalRegion> all() {
    return List.copyOf(regions.values());
  }

  @Override
  public List<ReplicaState> logs() {
    return regions.values().stream().map(LocalRegion::state).toList();
  }

  @Override
  public PeerReplicas.Sharing sharing(UUID log) {
    return new PeerReplicas.Sharing(List.of(), Set.of());
  }

  @Override
  public long schemaBytes(UUID log) {
    return 0;
  }

  @Override
  public int unservedRegions(UUID log) {
    return 0;
  }

  @Override
  public Optional<DurableImage> openImage(UUID regionOrLog) throws IOException {
    LocalRegion region = regions.get(regionOrLog);
    return region == null ? Optional.empty() : Optional.of(region.openImage());
  }

  @Override
  public Map<UUID, String> failed() {
    return failed;
  }

  @Override
  public Optional<String> catchingUp(UUID id) {
    return Optional.empty();
  }

  @Override
  public long schemaBytesFree() {
    return Long.MAX_VALUE;
  }

  @Override
  public int replicasMax() {
    return 100;
  }

  @Override
  public RegionScrub scrubs() {
    return scrubs;
  }

  @Override
  public LocalRegion create(UUID id, String database, List<RegionMember> members) {
    return add(id, database);
  }

  @Override
  public void createShared(UUID log, List<RegionMember> members) {
    add(log, "");
  }

  @Override
  public void join(UUID id, String database) {
    joined.add(add(id, database).id());
  }

  @Override
  public void changeMembers(UUID id, List<RegionMember> members) throws StatusException {
    if (find(id).filter(LocalRegion::leads).isEmpty()) {
      throw RegionCall.notHere(id);
    }
    changes.put(id, members);
  }

  @Override
  public void transferLeader(UUID id, int toNode) throws StatusException {
    if (find(id).filter(LocalRegion::leads).isEmpty()) {
      throw RegionCall.notHere(id);
    }
    transfers.put(id, toNode);
  }

  @Override
  public void delete(UUID id) {
    regions.remove(id);
  }

  @Override
  public void end(UUID id, UUID log) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void beginSplit(LogSplitOrder split) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void createSplit(LogSplitOrder split) {
    throw new UnsupportedOperationException();
  }

  @Override
  public NodeLoad load() {
    throw new UnsupportedOperationException();
  }

  @Override
  public int diskCount() {
    return 1;
  }
}
