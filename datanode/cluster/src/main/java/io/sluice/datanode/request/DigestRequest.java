package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionDigestReq;
import io.sluice.common.rpc.RegionDigestResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.storage.digest.DigestAnswer;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.RegionDigests;
import io.sluice.storage.digest.SpanDigest;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.thrift.TException;
import org.apache.tsfile.enums.TSDataType;

/**
 * Asks for hashes of the region's rows. Expired rows are included, unless the query's times exclude
 * them.
 */
public record DigestRequest(DigestQuery query) implements RegionRequest<DigestAnswer> {
  private static final int LONGS_PER_DIGEST = 5;

  @Override
  public DigestAnswer answer(LedRegion leader) throws StatusException {
    try (RegionView view = leader.region().view()) {
      if (query.withoutCorruptOf() == null) {
        return RegionDigests.of(view, leader.reader(), query);
      }
      Set<SealedFile> spared =
          Set.copyOf(CorruptFilesRequest.of(leader.region(), query.withoutCorruptOf()));
      return RegionDigests.of(ViewPart.sparing(view, spared), leader.reader(), query);
    }
  }

  @Override
  public Reply<DigestAnswer> ask(DataNodeService.Iface node, String region) throws TException {
    RegionDigestResp answer = node.regionDigest(toWire(region));
    return new Reply<>(answer.getStatus(), () -> fromWire(answer));
  }

  private RegionDigestReq toWire(String region) {
    List<Long> spans = new ArrayList<>();
    for (TimeRange span : query.spans()) {
      spans.add(span.first());
      spans.add(span.last());
    }
    RegionDigestReq req =
        new RegionDigestReq(
            region,
            query.part().device(),
            query.part().measurements(),
            spans,
            query.cut().id(),
            query.rowsPerCut());
    if (!query.part().types().isEmpty()) {
      req.setTypes(query.part().types().stream().map(TSDataType::serialize).toList());
    }
    if (query.withoutOrigin() != null) {
      req.setWithoutOrigin(query.withoutOrigin().toString());
    }
    if (query.withoutCorruptOf() != null) {
      req.setWithoutRottenOf(query.withoutCorruptOf().toString());
    }
    if (!query.scale().isIdentity()) {
      req.setAskerPrecision(query.scale().coarse().word())
          .setStoredPrecision(query.scale().fine().word());
    }
    return req;
  }

  /**
   * @throws IllegalArgumentException when the request is invalid
   */
  public static DigestRequest of(RegionDigestReq req) {
    List<TimeRange> spans = new ArrayList<>();
    for (int i = 0; i + 1 < req.getSpansSize(); i += 2) {
      TimeRange span = new TimeRange(req.getSpans().get(i), req.getSpans().get(i + 1));
      if (span.empty()) {
        throw new IllegalArgumentException("times from " + span.first() + " to " + span.last());
      }
      spans.add(span);
    }
    List<TSDataType> types =
        req.isSetTypes()
            ? req.getTypes().stream().map(TSDataType::deserialize).toList()
            : List.of();
    return new DigestRequest(
        new DigestQuery(
            new DigestPart(req.getDevice(), req.getMeasurements(), types),
            spans,
            DigestQuery.Cut.ofId(req.getCut()),
            req.getRowsPerCut(),
            req.isSetWithoutOrigin() ? UUID.fromString(req.getWithoutOrigin()) : null,
            req.isSetWithoutRottenOf() ? UUID.fromString(req.getWithoutRottenOf()) : null,
            new TimeScale(
                TimePrecision.ofWord(req.getAskerPrecision()),
                TimePrecision.ofWord(req.getStoredPrecision()))));
  }

  public static RegionDigestResp toWire(DigestAnswer answer) {
    List<Long> longs = new ArrayList<>(answer.digests().size() * LONGS_PER_DIGEST);
    for (SpanDigest digest : answer.digests()) {
      longs.add(digest.span().first());
      longs.add(digest.span().last());
      longs.add(digest.hash().rows());
      longs.add(digest.hash().high());
      longs.add(digest.hash().low());
    }
    return new RegionDigestResp(RegionMessages.OK).setDigests(longs).setComplete(answer.complete());
  }

  private static DigestAnswer fromWire(RegionDigestResp resp) {
    List<Long> longs = resp.getDigests();
    List<SpanDigest> digests = new ArrayList<>();
    for (int i = 0; i + LONGS_PER_DIGEST <= longs.size(); i += LONGS_PER_DIGEST) {
      digests.add(
          new SpanDigest(
              new TimeRange(longs.get(i), longs.get(i + 1)),
              new RangeHash(longs.get(i + 2), longs.get(i + 3), longs.get(i + 4))));
    }
    return new DigestAnswer(digests, resp.isComplete());
  }
}
