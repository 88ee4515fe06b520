package io.sluice.datanode.routing;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads all points of a region that queries can see. */
public final class VisiblePoints {
  private VisiblePoints() {}

  /** All points: series path and time to the value's text. */
  public static Map<String, String> of(RegionAccess region) throws StatusException {
    Map<String, String> points = new TreeMap<>();
    for (SeriesInfo series : region.ask(new SeriesRequest(List.of(PathPattern.parse("root.**"))))) {
      ScanRequest request =
          new ScanRequest(
              List.of(series.key()), List.of(series.spec().type()), TimeRange.ALL, false, 0);
      try (RowBlocks rows = region.scan(request)) {
        for (TsBlock block = rows.next(); block != null; block = rows.next()) {
          for (int i = 0; i < block.getPositionCount(); i++) {
            points.put(
                series.key().path() + " " + block.getTimeByIndex(i),
                String.valueOf(block.getColumn(0).getObject(i)));
          }
        }
      }
    }
    return points;
  }
}
