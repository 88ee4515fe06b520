package io.sluice.datanode.internal.server;

import static io.sluice.datanode.internal.server.StatusAnswers.answer;
import static io.sluice.datanode.internal.server.StatusAnswers.done;

import io.sluice.common.rpc.ClaimReq;
import io.sluice.common.rpc.ClaimResp;
import io.sluice.common.rpc.CountResp;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.FileChunkResp;
import io.sluice.common.rpc.HorizonsReq;
import io.sluice.common.rpc.HorizonsResp;
import io.sluice.common.rpc.LoadFileRef;
import io.sluice.common.rpc.PendingResendResp;
import io.sluice.common.rpc.ProposeResp;
import io.sluice.common.rpc.RegionCorruptFilesResp;
import io.sluice.common.rpc.RegionDigestReq;
import io.sluice.common.rpc.RegionDigestResp;
import io.sluice.common.rpc.RegionImageResp;
import io.sluice.common.rpc.RegionMendReq;
import io.sluice.common.rpc.RegionMendResp;
import io.sluice.common.rpc.RegionQuarantineReq;
import io.sluice.common.rpc.RegionQuarantineResp;
import io.sluice.common.rpc.RegionSyncStateReq;
import io.sluice.common.rpc.RegionSyncStateResp;
import io.sluice.common.rpc.RegionUsageResp;
import io.sluice.common.rpc.RemovalHistoryReq;
import io.sluice.common.rpc.RemovalHistoryResp;
import io.sluice.common.rpc.ScanReq;
import io.sluice.common.rpc.ScanResp;
import io.sluice.common.rpc.SchemaShareResp;
import io.sluice.common.rpc.SeriesNamesResp;
import io.sluice.common.rpc.SeriesQuery;
import io.sluice.common.rpc.SeriesResp;
import io.sluice.common.rpc.SharedRegionsResp;
import io.sluice.common.rpc.StageChunkReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.SummaryReq;
import io.sluice.common.rpc.WriteIdentity;
import io.sluice.common.rpc.WrittenTimesReq;
import io.sluice.common.rpc.WrittenTimesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.request.BroughtSeriesRequest;
import io.sluice.datanode.request.ChangedTimesRequest;
import io.sluice.datanode.request.CorruptFilesRequest;
import io.sluice.datanode.request.DeletedSeriesRequest;
import io.sluice.datanode.request.DigestRequest;
import io.sluice.datanode.request.HorizonsRequest;
import io.sluice.datanode.request.OlderCounts;
import io.sluice.datanode.request.PendingResendRequest;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.request.RemovalHistoryRequest;
import io.sluice.datanode.request.RepairRequest;
import io.sluice.datanode.request.ScanMessages;
import io.sluice.datanode.request.SchemaShareRequest;
import io.sluice.datanode.request.SeriesNamesRequest;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.request.SummaryRequest;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.datanode.request.UsageRequest;
import io.sluice.datanode.routing.ElsewhereException;
import io.sluice.datanode.routing.LocalRegionCall;
import io.sluice.datanode.routing.RegionCall;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.UUID;

/**
 * What other DataNodes of the cluster ask of the regions here: writes, reads, files to copy. A call
 * from another node never goes on to a third one: it is answered with who leads.
 */
abstract class RegionCalls implements DataNodeService.Iface, AutoCloseable {
  private final RegionRoutes.Local local;
  private final PointClaims claims;
  private final QueryMemory memory = new QueryMemory(QueryMemory.Options.forOthers());
  private final OpenScans scans;
  private final CancelledReads cancelled = new CancelledReads();
  private final PeerFeeding feeding;
  private final StagedChunks stagedChunks = new StagedChunks();

  /**
   * @param scansMax open scans of other nodes
   * @param idleMsMax what another node reads here is closed when it has not asked for so long
   */
  RegionCalls(
      RegionRoutes.Local local,
      PeerReplicas peers,
      PointClaims claims,
      int scansMax,
      long idleMsMax,
      MonotonicClock clock) {
    this.local = local;
    this.claims = claims;
    this.scans = new OpenScans(scansMax, idleMsMax, memory, clock);
    this.feeding = new PeerFeeding(local.regions(), peers, idleMsMax, clock);
  }

  void closeIdle() {
    scans.closeIdle();
    feeding.closeIdle();
  }

  @Override
  public ProposeResp propose(String regionUuid, ByteBuffer entry, WriteIdentity write) {
    return answer(
        "Propose",
        () -> {
          RegionCall replica = replica(regionUuid);
          LogEntry decoded = entry(entry);
          ApplyResult result = replica.propose(decoded, RegionMessages.fromWire(write));
          claims.written(decoded);
          return RegionMessages.toWire(result);
        },
        RegionMessages::refusedPropose);
  }

  @Override
  public ClaimResp claimPoints(ClaimReq req) {
    return answer("Claim points", () -> claims.claim(req), ClaimResp::new);
  }

  @Override
  public boolean beginTenures(Map<String, Long> tenures) {
    return claims.beginTenures(tenures);
  }

  private LogEntry entry(ByteBuffer bytes) throws StatusException {
    try {
      return local.entryBytes().decode(bytes);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER, "Not a log entry of a known version: " + e, e);
    }
  }

  @Override
  public ProposeResp flush(String regionUuid) {
    return answer(
        "Flush",
        () -> RegionMessages.toWire(replica(regionUuid).flush()),
        RegionMessages::refusedPropose);
  }

  @Override
  public SeriesResp findSeries(SeriesQuery query) {
    return answer(
        "Find series",
        () ->
            forQuery(
                () ->
                    query.isDeleted()
                        ? DeletedSeriesRequest.toWire(
                            ask(query.getRegion(), new DeletedSeriesRequest()))
                        : SeriesRequest.toWire(
                            ask(
                                query.getRegion(),
                                query.isSetBroughtBy()
                                    ? new BroughtSeriesRequest(
                                        UUID.fromString(query.getBroughtBy()))
                                    : SeriesRequest.of(query)))),
        SeriesResp::new);
  }

  @Override
  public ScanResp openScan(ScanReq req) {
    return answer(
        "Scan",
        () -> {
          ScanRequest request = ScanMessages.fromWire(req);
          return cancelled
              .of(req.getReadId())
              .run(() -> scans.open(() -> replica(req.getRegion()).scan(request), request));
        },
        ScanResp::new);
  }

  @Override
  public ScanResp nextBlock(long scanId) {
    return answer("Scan", () -> cancelled.of(scanId).run(() -> scans.next(scanId)), ScanResp::new);
  }

  @Override
  public Status closeScan(long scanId) {
    scans.close(scanId);
    return RegionMessages.OK;
  }

  @Override
  public Status cancelRead(long id) {
    cancelled.add(id);
    return RegionMessages.OK;
  }

  @Override
  public CountResp count(ScanReq req) {
    return answer(
        "Count",
        () -> OlderCounts.toWire(req, ask(req.getRegion(), OlderCounts.fromWire(req))),
        CountResp::new);
  }

  @Override
  public ScanResp summarize(SummaryReq req) {
    return answer(
        "Summarize",
        () ->
            cancelled
                .of(req.getScan().getReadId())
                .run(
                    () ->
                        forQuery(
                            () ->
                                SummaryRequest.toWire(
                                    ask(req.getScan().getRegion(), SummaryRequest.fromWire(req))))),
        ScanResp::new);
  }

  @Override
  public Status stageChunk(StageChunkReq req) {
    return done(
        "Stage chunk",
        () -> {
          LocalRegion region =
              new LocalRegionCall(UUID.fromString(req.getRegion()), local).requireLed();
          LocalRegionCall.requireWritable(local);
          stagedChunks.write(region, req);
        });
  }

  @Override
  public RegionSyncStateResp regionSyncState(RegionSyncStateReq req) {
    return answer(
        "Sync state",
        () -> SyncStateRequest.toWire(ask(req.getRegion(), SyncStateRequest.of(req))),
        RegionSyncStateResp::new);
  }

  @Override
  public RegionQuarantineResp regionQuarantine(RegionQuarantineReq req) {
    return answer(
        "Quarantine",
        () ->
            QuarantineRequest.toWire(
                ask(
                    req.getRegion(),
                    new QuarantineRequest(req.getPipeNumber(), req.isSendsDeleted()))),
        RegionQuarantineResp::new);
  }

  @Override
  public PendingResendResp pendingResend(
      String regionUuid, long pipeNumber, int revision, boolean running) {
    return answer(
        "Pending resend",
        () ->
            PendingResendRequest.toWire(
                ask(regionUuid, new PendingResendRequest(pipeNumber, revision, running))),
        PendingResendResp::new);
  }

  @Override
  public RegionDigestResp regionDigest(RegionDigestReq req) {
    return answer(
        "Digest",
        () -> DigestRequest.toWire(ask(req.getRegion(), DigestRequest.of(req))),
        RegionDigestResp::new);
  }

  @Override
  public WrittenTimesResp writtenTimes(WrittenTimesReq request) {
    return answer(
        "Written times",
        () -> ChangedTimesRequest.toWire(ask(request.getRegion(), ChangedTimesRequest.of(request))),
        WrittenTimesResp::new);
  }

  @Override
  public HorizonsResp horizons(HorizonsReq request) {
    return answer(
        "Horizons",
        () -> HorizonsRequest.toWire(ask(request.getRegion(), HorizonsRequest.of(request))),
        HorizonsResp::new);
  }

  @Override
  public RemovalHistoryResp removalHistory(RemovalHistoryReq request) {
    return answer(
        "Removal history",
        () ->
            RemovalHistoryRequest.toWire(
                ask(request.getRegion(), RemovalHistoryRequest.of(request))),
        RemovalHistoryResp::new);
  }

  @Override
  public RegionUsageResp regionUsage(String regionUuid) {
    return answer(
        "Usage",
        () -> UsageRequest.toWire(ask(regionUuid, new UsageRequest())),
        RegionUsageResp::new);
  }

  @Override
  public SchemaShareResp schemaShare(String regionUuid, String senderUuid) {
    return answer(
        "SchemaShare",
        () ->
            SchemaShareRequest.toWire(
                ask(regionUuid, new SchemaShareRequest(UUID.fromString(senderUuid)))),
        SchemaShareResp::new);
  }

  @Override
  public SeriesNamesResp seriesNames(String regionUuid, String path, String afterDevice) {
    return answer(
        "SeriesNames",
        () -> SeriesNamesRequest.toWire(ask(regionUuid, new SeriesNamesRequest(path, afterDevice))),
        SeriesNamesResp::new);
  }

  @Override
  public RegionCorruptFilesResp regionRotten(String regionUuid, String clusterId) {
    return answer(
        "Corrupt files",
        () ->
            CorruptFilesRequest.toWire(
                ask(
                    regionUuid,
                    new CorruptFilesRequest(
                        clusterId.isEmpty() ? null : UUID.fromString(clusterId)))),
        RegionCorruptFilesResp::new);
  }

  @Override
  public RegionMendResp mendRegion(RegionMendReq req) {
    return answer(
        "Repair",
        () -> RepairRequest.toWire(ask(req.getRegion(), RepairRequest.of(req))),
        RegionMendResp::new);
  }

  @Override
  public SharedRegionsResp sharedRegions(String logUuid) {
    return answer("Shared log", () -> feeding.sharing(logUuid), SharedRegionsResp::new);
  }

  @Override
  public int unservedRegions(String logUuid) {
    return local.regions().unservedRegions(UUID.fromString(logUuid));
  }

  @Override
  public RegionImageResp openRegionImage(String regionUuid) {
    return answer("Region image", () -> feeding.openImage(regionUuid), RegionImageResp::new);
  }

  @Override
  public FileChunkResp readRegionImage(long imageId, String name, long offset, int lengthMax) {
    return answer(
        "Region image",
        () -> feeding.readImage(imageId, name, offset, lengthMax),
        FileChunkResp::new);
  }

  @Override
  public Status closeRegionImage(long imageId) {
    feeding.closeImage(imageId);
    return RegionMessages.OK;
  }

  @Override
  public FileChunkResp readLoadFile(LoadFileRef file, long offset, int lengthMax) {
    return answer(
        "Load file", () -> feeding.readLoadFile(file, offset, lengthMax), FileChunkResp::new);
  }

  @Override
  public Status stageFrom(LoadFileRef file, DataNodeLocation node) {
    return done("Stage from another node", () -> feeding.stageFrom(file, node));
  }

  /** Scans of other nodes that are open now. */
  public int openScans() {
    return scans.size();
  }

  /** Images and files that other nodes copy now. */
  public int openForPeers() {
    return feeding.open();
  }

  private <T> T ask(String regionUuid, RegionRequest<T> request)
      throws StatusException, ElsewhereException {
    return replica(regionUuid).ask(request);
  }

  /** Computes and encodes a part of another node's query within the memory for those. */
  private <T> T forQuery(Cancellation.Work<T, ElsewhereException> work)
      throws StatusException, ElsewhereException {
    try (QueryMemory.Share share = memory.share()) {
      return share.run(work);
    }
  }

  /** A call from another node never goes on to a third one. */
  private RegionCall replica(String regionUuid) {
    return new LocalRegionCall(UUID.fromString(regionUuid), local);
  }

  @Override
  public void close() {
    scans.close();
    feeding.close();
  }
}
