package io.sluice.datanode.statement.pipe;

import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/**
 * SHOW PIPE ... QUARANTINE and RETRY PIPE ... QUARANTINE: what a pipe's receiver refused, asked of
 * each region's leader. Thread-safe.
 */
final class PipeQuarantine {
  private final PipeRegions regions;

  PipeQuarantine(PipeRegions regions) {
    this.regions = regions;
  }

  StatementResult show(String name, ZoneId zone) throws StatusException {
    PipeDetailsResp pipe = regions.withDropped(name);
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "Region")
            .text("Database", "Series", "State", "Since")
            .columns(TSDataType.INT64, "SinceIndex")
            .text("FirstTime", "LastTime", "Reason");
    for (PipeDetail detail : pipe.getDetails()) {
      if (detail.isSetFeed() && detail.getFeed().isDatabaseRefused()) {
        table.row(wholeDatabase(detail));
      }
      for (QuarantinedRange part : regions.quarantine(pipe.getPipe(), detail).list()) {
        if (!rejoined(part, detail)) {
          table.row(row(detail, part, regions.timeBase(zone)));
        }
      }
    }
    return table.result();
  }

  private static Object[] wholeDatabase(PipeDetail detail) {
    return new Object[] {
      detail.getRegion(),
      detail.getDatabase(),
      detail.getDatabase() + ".**",
      "HELD",
      null,
      detail.getFeed().getPosition() + 1,
      null,
      null,
      detail.getMessage()
    };
  }

  static boolean rejoined(QuarantinedRange part, PipeDetail detail) {
    return !part.series().held()
        && !part.dropped()
        && detail.isSetFeed()
        && detail.getFeed().getPosition() >= part.series().rejoinIndex();
  }

  private static Object[] row(PipeDetail detail, QuarantinedRange part, TimeBase base) {
    boolean points = part.times() != null;
    return new Object[] {
      detail.getRegion(),
      detail.getDatabase(),
      part.series().key().path(),
      state(part),
      ShownTime.of(part.series().sinceMs(), base.zone()),
      part.series().sinceIndex(),
      points && part.times().first() > Long.MIN_VALUE ? base.shown(part.times().first()) : null,
      points ? base.shown(part.times().last()) : null,
      part.series().conflicted()
          ? part.series().reason()
          : "the receiver had no room for a new series"
    };
  }

  private static String state(QuarantinedRange part) {
    if (part.dropped()) {
      return "DROPPED";
    } else if (part.series().waits()) {
      return "WAITING";
    }
    return part.series().held() ? "HELD" : "REJOINING";
  }

  /**
   * Releases the quarantined series, and returns their number. The error names unreachable regions.
   *
   * @param discardsDeleted whether their deleted points are given up
   */
  int retry(String name, boolean discardsDeleted) throws StatusException {
    PipeDetailsResp pipe = regions.withDropped(name);

    List<String> untold = new ArrayList<>();
    Set<String> released = new HashSet<>();
    for (PipeDetail detail : pipe.getDetails()) {
      RegionQuarantine region = regions.quarantine(pipe.getPipe(), detail);
      try {
        List<String> series =
            region.list().stream()
                .filter(part -> part.series().held())
                .map(part -> part.series().key().path())
                .toList();
        if (!series.isEmpty()) {
          region.release(discardsDeleted);
          released.addAll(series);
        }
      } catch (StatusException e) {
        untold.add("region " + detail.getRegion() + ": " + e.getMessage());
      }
    }
    if (!untold.isEmpty()) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "Some series are still quarantined. Run the statement again. Cause: "
              + String.join("; ", untold));
    }
    return released.size();
  }
}
