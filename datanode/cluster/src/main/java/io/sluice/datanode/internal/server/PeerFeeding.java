package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.FileChunkResp;
import io.sluice.common.rpc.LoadFileRef;
import io.sluice.common.rpc.RegionImageResp;
import io.sluice.common.rpc.SharedRegion;
import io.sluice.common.rpc.SharedRegionsResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.request.StagedName;
import io.sluice.datanode.routing.RegionCall;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.UUID;

/**
 * What this node's replicas give to those of other nodes, and fetch because one of those says so.
 * Thread-safe.
 */
final class PeerFeeding implements AutoCloseable {
  private static final int IMAGES_MAX = 16;
  private static final int LOAD_FILES_MAX = 32;

  /** Well below the time-out of a peer's call. */
  private static final long FETCH_WAIT_MS = 5_000;

  /** Twice the time between two messages of an idle leader. */
  private static final long BEGIN_WAIT_MS = 1_000;

  private static final long BEGIN_PAUSE_MS = 20;

  private final LocalRegions regions;
  private final MonotonicClock clock;
  private final PeerImages images;
  private final OpenLoadFiles loadFiles;
  private final StagedFetches fetches;

  /**
   * @param idleMsMax what nobody reads for so long is closed
   */
  PeerFeeding(LocalRegions regions, PeerReplicas peers, long idleMsMax, MonotonicClock clock) {
    this.regions = regions;
    this.clock = clock;
    this.images = new PeerImages(IMAGES_MAX, idleMsMax, clock);
    this.loadFiles = new OpenLoadFiles(LOAD_FILES_MAX, idleMsMax, clock);
    this.fetches = new StagedFetches(peers, FETCH_WAIT_MS);
  }

  RegionImageResp openImage(String regionUuid) throws StatusException, IOException {
    UUID id = UUID.fromString(regionUuid);
    return images.open(() -> regions.openImage(id).orElseThrow(() -> RegionCall.notHere(id)));
  }

  /**
   * Returns the regions of a shared log. The log need not accept writes here yet, because its
   * leader may be waiting for the very member that asks.
   */
  SharedRegionsResp sharing(String logUuid) throws StatusException {
    PeerReplicas.Sharing sharing = regions.sharing(UUID.fromString(logUuid));
    return new SharedRegionsResp(RegionMessages.OK)
        .setRegions(
            sharing.regions().stream()
                .map(
                    region ->
                        new SharedRegion(
                            region.id().toString(), region.database(), region.durableIndex()))
                .toList())
        .setEnded(sharing.ended().stream().map(UUID::toString).toList());
  }

  FileChunkResp readImage(long imageId, String name, long offset, int lengthMax)
      throws StatusException, IOException {
    return images.read(imageId, name, offset, lengthMax);
  }

  void closeImage(long imageId) {
    images.close(imageId);
  }

  FileChunkResp readLoadFile(LoadFileRef file, long offset, int lengthMax)
      throws StatusException, IOException {
    checkName(file);
    return loadFiles.read(region(file.getRegion()), file, offset, lengthMax);
  }

  void stageFrom(LoadFileRef file, DataNodeLocation node) throws StatusException {
    checkName(file);
    fetches.fetch(begun(file.getRegion()), file, node.getId());
  }

  /**
   * The region's first file may come before this node has heard that the region began: the leader
   * of its log says so with its next message.
   */
  private LocalRegion begun(String regionUuid) throws StatusException {
    UUID id = UUID.fromString(regionUuid);

    try {
      Backoff.within(clock, BEGIN_WAIT_MS, BEGIN_PAUSE_MS)
          .await(() -> regions.find(id).isPresent());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return region(regionUuid);
  }

  private static void checkName(LoadFileRef file) {
    if (!StagedName.legal(file.getStagedName()) || file.getLengthBytes() < 0) {
      throw new IllegalArgumentException("not a name and length of a staged file");
    }
  }

  private LocalRegion region(String regionUuid) throws StatusException {
    UUID id = UUID.fromString(regionUuid);
    return regions.find(id).orElseThrow(() -> RegionCall.notHere(id));
  }

  void closeIdle() {
    images.closeIdle();
    loadFiles.closeIdle();
  }

  /** Images and files that are open for other nodes now. */
  int open() {
    return images.size() + loadFiles.size();
  }

  @Override
  public void close() {
    fetches.close();
    images.close();
    loadFiles.close();
  }
}
