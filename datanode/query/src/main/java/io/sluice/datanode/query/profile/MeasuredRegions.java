package io.sluice.datanode.query.profile;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.NanoClock;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.ForwardingRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.tsfile.read.common.block.TsBlock;

/** Counts the calls of one query to the regions of each database. Thread-safe. */
final class MeasuredRegions implements ForwardingRegions {
  private final ClusterRegions regions;
  private final NanoClock clock;
  private final Map<String, Totals> databases = new ConcurrentSkipListMap<>();

  private static final class Totals {
    final Set<UUID> regions = ConcurrentHashMap.newKeySet();
    final LongAdder requests = new LongAdder();
    final LongAdder scans = new LongAdder();
    final LongAdder rows = new LongAdder();
    final LongAdder timeNs = new LongAdder();
  }

  MeasuredRegions(ClusterRegions regions, NanoClock clock) {
    this.regions = regions;
    this.clock = clock;
  }

  @Override
  public ClusterRegions regions() {
    return regions;
  }

  /** Queries find their regions by database, so only those are measured. */
  @Override
  public List<RegionAccess> regions(String database) throws StatusException {
    Totals totals = databases.computeIfAbsent(database, absent -> new Totals());
    return regions.regions(database).stream()
        .<RegionAccess>map(region -> new Region(region, totals, clock))
        .toList();
  }

  @Override
  public RegionAccess read(RegionAccess region) {
    return region;
  }

  /** Returns one line for each database. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    databases.forEach(
        (database, totals) ->
            lines.add(
                "Database %s: regions=%s requests=%s scans=%s rows=%s time=%s"
                    .formatted(
                        database,
                        totals.regions.size(),
                        totals.requests,
                        totals.scans,
                        totals.rows,
                        OperatorStatistics.millis(totals.timeNs.sum()))));
    return lines;
  }

  private record Region(RegionAccess region, Totals totals, NanoClock clock)
      implements ForwardingRegion {
    @Override
    public <T> T ask(RegionRequest<T> request) throws StatusException {
      long startNs = clock.nowNs();
      T answer = region.ask(request);
      totals.requests.increment();
      record(startNs);
      return answer;
    }

    @Override
    public RowBlocks scan(ScanRequest request) throws StatusException {
      long startNs = clock.nowNs();
      RowBlocks rows = region.scan(request);
      totals.scans.increment();
      record(startNs);
      return new Scan(rows, this);
    }

    void record(long startNs) {
      totals.regions.add(region.id());
      totals.timeNs.add(clock.nowNs() - startNs);
    }
  }

  private record Scan(RowBlocks rows, Region region) implements RowBlocks {
    @Override
    public TsBlock next() throws StatusException {
      long startNs = region.clock().nowNs();
      TsBlock block = rows.next();
      region.totals().rows.add(block == null ? 0 : block.getPositionCount());
      region.record(startNs);
      return block;
    }

    @Override
    public void pause() {
      rows.pause();
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
