package io.sluice.datanode.statement.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.verify.ReceiverExpiry;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.datanode.verify.RowDifference;
import java.util.List;
import org.junit.jupiter.api.Test;

class PipeVerificationTest {
  private static final RowDifference MISSING =
      new RowDifference(
          new DigestPart("root.a.d", List.of("s")), new TimeRange(1, 2), 2, 0, 0, true);

  private static String summary(ReceiverExpiry expiry, RowDifference... differences) {
    return summary(
        expiry,
        new RegionReport.Limits(TimeRange.ALL, TimeSet.EMPTY, TimeSet.EMPTY, Long.MIN_VALUE),
        differences);
  }

  private static String summary(
      ReceiverExpiry expiry, RegionReport.Limits limits, RowDifference... differences) {
    return PipeVerification.summary(
        new RegionReport(
            List.of(differences),
            1,
            5,
            90,
            "cloud:6667",
            List.of(),
            true,
            0,
            0,
            Long.MIN_VALUE,
            false,
            expiry,
            0,
            limits),
        TimeBase.UTC_MS);
  }

  @Test
  void summaryNamesTheRowsThatExpiredAtTheReceiver() {
    assertThat(summary(new ReceiverExpiry(true, 86_400_000, false)))
        .startsWith("equal")
        .contains("; rows before 1970-01-02")
        .endsWith("have expired at the receiver and were not compared");
    assertThat(summary(new ReceiverExpiry(true, 86_400_000, true)))
        .endsWith("except on devices with a longer TTL there");
    assertThat(summary(new ReceiverExpiry(true, Long.MIN_VALUE, false), MISSING))
        .doesNotContain("expired");
  }

  @Test
  void summaryNamesTheTtlOfAnOlderReceiverAsAPossibleCause() {
    ReceiverExpiry unknown = new ReceiverExpiry(false, Long.MIN_VALUE, false);
    assertThat(summary(unknown, MISSING)).contains("may have expired at the receiver");
    assertThat(summary(unknown)).doesNotContain("expired");
  }

  @Test
  void equalNamesTheTimesOutsideTheComparisonAndTheLosses() {
    var limits =
        new RegionReport.Limits(
            TimeRange.after(999),
            TimeSet.EMPTY,
            TimeSet.of(new TimeRange(7_000, 8_000)),
            Long.MIN_VALUE);
    assertThat(summary(new ReceiverExpiry(true, Long.MIN_VALUE, false), limits))
        .startsWith("equal")
        .containsSubsequence(
            "not compared", "before 1970-01-01T00:00:01", "recorded loss", "00:00:07", "00:00:08");
  }
}
