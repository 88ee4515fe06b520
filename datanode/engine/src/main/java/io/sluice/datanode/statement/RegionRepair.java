package io.sluice.datanode.statement;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.CorruptFilesRequest;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.RepairRequest;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.storage.region.Loss;
import io.sluice.storage.repair.BroughtRows;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Executes REPAIR REGIONS. The result has a row for each corrupt file that no replica has, and for
 * each loss of an earlier repair.
 */
record RegionRepair(ClusterRegions regions) {
  StatementResult.Rows execute(
      TaskStatement.RepairRegions repair, ZoneId zone, TaskProgress progress)
      throws StatusException {
    regions.features().require(Feature.REMOVAL_RECORDS);
    var base = new TimeBase(zone, regions.precision());
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "Region")
            .text("Database", "From", "To", "Result", "Note");
    for (RegionInfo info : select(repair.regions())) {
      progress.report("repairing region " + info.getId());
      for (RegionAccess region : regions.regions(info.getDatabase())) {
        if (region.id().toString().equals(info.getUuid())) {
          for (Finding one : repair(region, repair.force())) {
            table.row(
                info.getId(),
                info.getDatabase(),
                base.shown(one.times.first()),
                base.shown(one.times.last()),
                one.result,
                one.note);
          }
        }
      }
    }
    return table.result();
  }

  private record Finding(TimeRange times, String result, String note) {}

  private List<RegionInfo> select(List<Integer> numbers) throws StatusException {
    regions.refreshForRead(List.of(PathPattern.ALL));
    List<RegionInfo> all = regions.catalog().getRegions();
    for (int number : numbers) {
      if (all.stream().noneMatch(info -> info.getId() == number)) {
        throw new StatusException(
            StatusCode.ILLEGAL_PARAMETER,
            "Region " + number + " does not exist. SHOW REGIONS lists the regions.");
      }
    }
    return all.stream()
        .filter(info -> numbers.isEmpty() || numbers.contains(info.getId()))
        .toList();
  }

  private static List<Finding> repair(RegionAccess region, boolean force) throws StatusException {
    List<Finding> findings = new ArrayList<>();
    region
        .ask(new QuarantineRequest(Loss.HERE))
        .forEach(loss -> findings.add(new Finding(loss.times(), "LOST", loss.series().reason())));
    for (CorruptFile file : region.ask(new CorruptFilesRequest(null))) {
      Repaired repaired;
      do {
        repaired = region.ask(new RepairRequest(BroughtRows.none(file, force)));
      } while (repaired.state() == Repaired.State.WORKS && !Thread.currentThread().isInterrupted());
      findings.add(
          new Finding(
              file.times(),
              repaired.state() == Repaired.State.DONE ? "REPAIRED" : "DAMAGED",
              repaired.text()));
    }
    return findings;
  }
}
