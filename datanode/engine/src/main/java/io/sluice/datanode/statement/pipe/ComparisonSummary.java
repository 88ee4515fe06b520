package io.sluice.datanode.statement.pipe;

import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.datanode.verify.RowDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * The result of VERIFY SENDERS or REPAIR SENDERS for one pipe, in one line.
 *
 * @param corrupt what has become of the receiver's corrupt files
 * @param repaired the reports of the repair; empty for VERIFY
 * @param verified the reports of the comparison, which follows the repair
 */
record ComparisonSummary(
    List<Repaired> corrupt,
    List<RegionReport> repaired,
    List<RegionReport> verified,
    TimePrecision precision) {
  static final String EXTRA_ROWS =
      "a repair leaves extra rows, so delete them at the receiver if they are wrong";

  Outcome outcome(Directive.Request request) {
    if (verified.isEmpty()) {
      return Outcome.of(
          request,
          Outcome.State.DIFFERENT,
          "nothing compared: the sender has no data for this pipe");
    }
    boolean equal = verified.stream().allMatch(RegionReport::equal);
    long resent = sum(repaired, difference -> difference.missing() + difference.changed());
    String text =
        (resent == 0 ? "" : resent + " rows sent again; now ")
            + (equal ? "equal" : differences())
            + ": %d rows of %d devices compared"
                .formatted(total(RegionReport::rows), total(RegionReport::devices));
    // A long result is cut off, so the remedy comes first.
    text +=
        corrupt.stream()
            .filter(file -> file.state() != Repaired.State.DONE)
            .findFirst()
            .map(
                file -> "; a corrupt file is " + file.text().replaceFirst("\\. The file is .*", ""))
            .orElse("");
    text +=
        caveats(
            union(RegionReport::uncompared).intersect(request.selection().times()),
            union(report -> report.limits().lost()),
            time -> precision.instant(time).toString());
    long inherited = total(RegionReport::inheritedDevices);
    if (inherited > 0) {
      text +=
          "; the receiver also has older rows of %d devices, from before %s, which were not compared"
              .formatted(inherited, precision.instant(verified.get(0).limits().inheritedBefore()));
    }

    return Outcome.of(request, equal ? Outcome.State.DONE : Outcome.State.DIFFERENT, text);
  }

  /** Returns what the reader of a result must know of the times that it does not cover. */
  static String caveats(TimeSet uncompared, TimeSet lost, LongFunction<String> format) {
    return (uncompared.isEmpty()
            ? ""
            : "; not compared: expired, freed or unselected rows " + uncompared.describe(format))
        + (lost.isEmpty() ? "" : "; recorded loss: rows " + lost.describe(format));
  }

  private TimeSet union(Function<RegionReport, TimeSet> times) {
    return verified.stream().map(times).reduce(TimeSet.EMPTY, TimeSet::union);
  }

  private String differences() {
    List<String> parts = new ArrayList<>();
    boolean exact = verified.stream().allMatch(RegionReport::exact);
    verified.stream()
        .flatMap(report -> report.differences().stream())
        .findFirst()
        .ifPresent(
            first ->
                parts.add(
                    "%s%d missing, %d changed and %d extra rows, first in %s"
                        .formatted(
                            exact ? "" : "at least ",
                            sum(verified, RowDifference::missing),
                            sum(verified, RowDifference::changed),
                            sum(verified, RowDifference::extra),
                            first.part().device())));
    if (sum(verified, RowDifference::extra) > 0) {
      parts.add(EXTRA_ROWS);
    }
    addCount(parts, report -> report.leftOut().size(), " quarantined series");
    addCount(parts, RegionReport::corruptFiles, " corrupt files at the receiver");
    addCount(parts, RegionReport::unsettled, " runs of rows that kept changing");
    return String.join("; ", parts);
  }

  private void addCount(List<String> parts, ToLongFunction<RegionReport> count, String what) {
    if (total(count) > 0) {
      parts.add(total(count) + what);
    }
  }

  private long total(ToLongFunction<RegionReport> count) {
    return verified.stream().mapToLong(count).sum();
  }

  private static long sum(List<RegionReport> reports, ToLongFunction<RowDifference> count) {
    return reports.stream().flatMap(report -> report.differences().stream()).mapToLong(count).sum();
  }
}
