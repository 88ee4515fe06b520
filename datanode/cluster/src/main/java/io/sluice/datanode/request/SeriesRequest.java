package io.sluice.datanode.request;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SeriesQuery;
import io.sluice.common.rpc.SeriesResp;
import io.sluice.common.rpc.SeriesRow;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.entry.SamplingFields;
import java.util.List;
import java.util.function.Predicate;
import org.apache.thrift.TException;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * The region's series that one of the patterns matches, by path or alias: {@link
 * SeriesInfo#matchedBy}, {@link SeriesInfo#pathFor}.
 *
 * @param filter which tag they have, null for any or none
 * @param meter reserves the memory of an answer that this node computes
 */
public record SeriesRequest(List<PathPattern> patterns, TagFilter filter, ListingMeter meter)
    implements RegionRequest<List<SeriesInfo>> {
  /** A series with its row and its encoded bytes, except for the path of its device. */
  private static final int WIRE_BYTES = 200;

  public SeriesRequest(List<PathPattern> patterns, TagFilter filter) {
    this(patterns, filter, ListingMeter.UNLIMITED);
  }

  public SeriesRequest(List<PathPattern> patterns) {
    this(patterns, null);
  }

  @Override
  public List<SeriesInfo> answer(LedRegion leader) throws StatusException {
    try (RegionView view = leader.region().view()) {
      return view.listSeries(patterns, filter, meter);
    }
  }

  @Override
  public List<SeriesInfo> of(List<SeriesInfo> answer, Predicate<SeriesInfo> allowed) {
    return answer.stream().filter(allowed).toList();
  }

  @Override
  public boolean isQuery() {
    return true;
  }

  @Override
  public Reply<List<SeriesInfo>> ask(DataNodeService.Iface node, String region) throws TException {
    SeriesQuery query = new SeriesQuery(region, StoredPatterns.writeWidened(patterns));
    List<String> exact = StoredPatterns.write(patterns);
    boolean widened = !exact.equals(query.getPatterns());
    if (widened) {
      query.setExactPatterns(exact);
    }
    if (filter != null) {
      query.setTagKey(filter.key()).setTagValue(filter.value()).setTagContains(filter.contains());
    }
    SeriesResp answer = node.findSeries(query);
    return new Reply<>(
        answer.getStatus(),
        () ->
            answer.getSeries().stream()
                .map(SeriesRequest::series)
                .filter(one -> !widened || patterns.stream().anyMatch(one::matchedBy))
                .toList());
  }

  public static SeriesRequest of(SeriesQuery query) {
    TagFilter filter =
        query.isSetTagKey()
            ? new TagFilter(query.getTagKey(), query.getTagValue(), query.isTagContains())
            : null;
    return new SeriesRequest(
        StoredPatterns.read(
            query.isSetExactPatterns() ? query.getExactPatterns() : query.getPatterns()),
        filter,
        SeriesRequest::reserveOnWire);
  }

  /** Reserves an answer for another node, in which every series repeats the path of its device. */
  private static void reserveOnWire(String device, int series) throws StatusException {
    Reservation.current().add(series * (WIRE_BYTES + 2L * device.length()));
  }

  public static SeriesResp toWire(List<SeriesInfo> series) {
    return new SeriesResp(RegionMessages.OK)
        .setSeries(series.stream().map(SeriesRequest::row).toList());
  }

  private static SeriesRow row(SeriesInfo series) {
    SeriesSpec spec = series.spec();
    SeriesRow row =
        new SeriesRow(
            series.device(),
            spec.measurement(),
            series.aligned(),
            spec.type().serialize(),
            spec.encoding().serialize(),
            spec.compression().serialize());
    if (!series.storedSampling().equals(Sampling.UNDECIDED)) {
      row.setSampling(SamplingFields.encode(series.storedSampling()));
    }
    SeriesProperties properties = series.properties();
    return properties.isEmpty()
        ? row
        : row.setAlias(properties.alias())
            .setTags(properties.tags())
            .setAttributes(properties.attributes())
            .setDeadband(properties.deadband());
  }

  private static SeriesProperties properties(SeriesRow row) {
    return row.isSetTags()
        ? new SeriesProperties(
            row.getAlias(), row.getTags(), row.getAttributes(), row.getDeadband())
        : SeriesProperties.NONE;
  }

  static SeriesInfo series(SeriesRow row) {
    return new SeriesInfo(
        row.getDevice(),
        row.isAligned(),
        new SeriesSpec(
            row.getMeasurement(),
            TSDataType.deserialize(ScanMessages.id(row.getDataType())),
            TSEncoding.deserialize(ScanMessages.id(row.getEncoding())),
            CompressionType.deserialize(ScanMessages.id(row.getCompression()))),
        properties(row),
        row.isSetSampling() ? SamplingFields.read(row.bufferForSampling()) : Sampling.UNDECIDED);
  }
}
