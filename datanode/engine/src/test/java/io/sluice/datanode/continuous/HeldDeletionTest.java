package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.range.RangeDeletion;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.ForwardingRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Deletions of a time range of held series, on real regions of two nodes. */
@Tag("queries")
@Execution(ExecutionMode.CONCURRENT)
class HeldDeletionTest {
  private static final TimeRange MIDDLE = new TimeRange(Summaries.ms(10), Summaries.ms(30) - 1);
  private static final String UNTOUCHED = "0=10.0 10=15.0 20=20.0 30=20.0 40=30.0";

  private Summaries db;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    db = new Summaries(folder);
    db.run(
        "INSERT INTO root.r.plc(time, @online) VALUES (@0, true)",
        "INSERT INTO root.r.plc.p(time, v) VALUES (@0, 1), (@15, 2), (@40, 3)");
  }

  @AfterEach
  void stop() {
    db.close();
  }

  private String rows(String query) throws StatusException {
    return String.join(" ", db.rows(query));
  }

  private String integrals() throws StatusException {
    return rows("SELECT time_integral(v) FROM root.r.plc.p HOLD GROUP BY ([@0, @50), 10s)");
  }

  @Test
  void aChangeWithinTheRangeHoldsAfterIt() throws Exception {
    db.run("DELETE FROM root.r.** WHERE time >= @10 AND time < @30");

    assertThat(integrals()).isEqualTo("0=10.0 30=20.0 40=30.0");
    assertThat(rows("SELECT v FROM root.r.plc.p")).isEqualTo("0=1.0 30=2.0 40=3.0");
  }

  @Test
  void aConditionOnTheQualityStillHoldsAfterTheRange() throws Exception {
    db.run(
        "INSERT INTO root.r.plc.p(time, v@quality) VALUES (@0, 64), (@15, 192)",
        "DELETE FROM root.r.** WHERE time >= @10 AND time < @30");

    assertThat(
            rows(
                "SELECT time_integral(v) FROM root.r.plc.p HOLD WHERE v@quality = 192 GROUP BY ([@0, @50), 50s)"))
        .isEqualTo("0=50.0");
  }

  @Test
  void aSingleReadingIsNotMoved() throws Exception {
    db.run("DELETE FROM root.r.plc.p.v WHERE time = @15");

    assertThat(integrals()).isEqualTo("0=10.0 10=5.0 40=30.0");
    assertThat(rows("SELECT v FROM root.r.plc.p")).isEqualTo("0=1.0 40=3.0");
  }

  @Test
  void aRangeWithoutAChangeOrInTheFutureGetsNoPoints() throws Exception {
    db.run(
        "INSERT INTO root.r.plc.p(time, v) VALUES (2200-01-01T00:00:00, 9)",
        "DELETE FROM root.r.** WHERE time >= @20 AND time < @30",
        "DELETE FROM root.r.** WHERE time > now()");

    assertThat(integrals()).isEqualTo(UNTOUCHED);
    assertThat(rows("SELECT * FROM root.r.plc.p")).isEqualTo("0=1.0 15=2.0 40=3.0");
  }

  @Test
  void aSampledSeriesGetsNoPointsAndNoQualities() throws Exception {
    db.run(
        "INSERT INTO root.r.meter(time, v) VALUES (@0, 1), (@15, 2), (@40, 3)",
        "DELETE FROM root.r.** WHERE time >= @10 AND time < @30");

    assertThat(rows("SELECT * FROM root.r.meter")).isEqualTo("0=1.0 40=3.0");
  }

  @Test
  void aDateIsRepeated() throws Exception {
    db.run(
        "CREATE TIMESERIES root.r.plc.p.day WITH DATATYPE=DATE",
        "INSERT INTO root.r.plc.p(time, day) VALUES (@15, '2024-03-25')",
        "DELETE FROM root.r.** WHERE time < @30");

    assertThat(rows("SELECT day FROM root.r.plc.p")).isEqualTo("30=20240325");
  }

  @Test
  void aWildcardKeepsOutagesAndTheLastSequenceUnlessItNamesThem() throws Exception {
    db.run(
        "INSERT INTO root.r.plc(time, @online, @sequence) VALUES (@20, false, 1), (@25, true, 2)",
        "DELETE FROM root.r.plc.* WHERE time >= @10");
    assertThat(rows("SELECT @online, @sequence FROM root.r.plc"))
        .isEqualTo("0=true, 20=false, 25=true,2.0");

    db.run("DELETE FROM root.r.*.@* WHERE time >= @10");
    assertThat(integrals()).isEqualTo(UNTOUCHED);
  }

  @Test
  void aWildcardKeepsTheQualitiesOfASeriesThatItOmits() throws Exception {
    db.run(
        "INSERT INTO root.r.plc.p(time, v@quality, gone@quality) VALUES (@20, 0, 0)",
        "DELETE FROM root.r.plc.p.*y WHERE time >= @10");

    assertThat(rows("SELECT gone@quality, v@quality FROM root.r.plc.p")).isEqualTo("20=,0.0");
  }

  @Test
  void aValueIsNotRepeatedWhereItsSourceMayStillChangeIt() throws Exception {
    db.run(
        "INSERT INTO root.r.plc(time, @sequence) VALUES (@20, 1)",
        "DELETE FROM root.r.** WHERE time >= @10 AND time < @30");

    assertThat(rows("SELECT v FROM root.r.plc.p")).isEqualTo("0=1.0 40=3.0");
  }

  @Test
  void aCleanupChangesNoSummary() throws Exception {
    Summaries.Query query =
        db.create(
            "", "SELECT time_integral(v) INTO root.s.d(x) FROM root.r.plc.p HOLD GROUP BY (10s)");
    Summaries.Query counts =
        db.create("", "SELECT count(v) INTO root.s.d(n) FROM root.r.plc.p GROUP BY (10s)");
    query.runAt(50);
    counts.runAt(50);
    String counted = rows("SELECT n FROM root.s.d");

    db.run("DELETE FROM root.r.** WHERE time < @25");
    query.runAt(60);
    counts.runAt(60);

    assertThat(integrals()).isEqualTo("20=10.0 30=20.0 40=30.0");
    assertThat(rows("SELECT x FROM root.s.d")).isEqualTo(UNTOUCHED + " 50=30.0");
    assertThat(rows("SELECT n FROM root.s.d WHERE time < @50")).isEqualTo(counted);
    assertThat(query.skipped()).isEmpty();
  }

  @Test
  void aFailureOfEitherStepChangesNoHeldValue() throws Exception {
    assertThatThrownBy(() -> delete(MIDDLE, LogEntry.InsertRows.class::isInstance))
        .hasMessageContainingAll("Nothing was deleted", "disk is full");
    assertThat(integrals()).isEqualTo(UNTOUCHED);

    assertThatThrownBy(() -> delete(MIDDLE, LogEntry.DeleteData.class::isInstance))
        .hasMessageContaining("disk is full");
    assertThat(integrals()).isEqualTo(UNTOUCHED);

    delete(MIDDLE, entry -> false);
    assertThat(integrals()).isEqualTo("0=10.0 30=20.0 40=30.0");
  }

  @Test
  void aFullDiskDoesNotPreventACleanup() throws Exception {
    var full = new AtomicBoolean(true);

    delete(
        TimeRange.before(Summaries.ms(30)),
        entry -> entry instanceof LogEntry.DeleteData ? !full.getAndSet(false) : full.get());

    assertThat(integrals()).isEqualTo("30=20.0 40=30.0");
  }

  @Test
  void aThousandSeriesNeedTwoEntries() throws Exception {
    String names =
        IntStream.range(0, 1_000)
            .mapToObj(i -> ", s%d, s%d@quality".formatted(i, i))
            .collect(Collectors.joining());
    String values = ", 1, 192".repeat(1_000);
    db.run(
        "INSERT INTO root.r.plc(time%s) VALUES (@0%s), (@15%s)".formatted(names, values, values));
    var entries = new AtomicInteger();

    deleteMatching("root.r.plc.*", MIDDLE, entry -> entries.incrementAndGet() < 0);

    assertThat(entries).hasValue(2);
    assertThat(rows("SELECT s999 FROM root.r.plc")).isEqualTo("0=1.0 30=1.0");
  }

  private void delete(TimeRange times, Predicate<LogEntry> rejected) throws StatusException {
    deleteMatching("root.r.plc.p.*", times, rejected);
  }

  private void deleteMatching(String pattern, TimeRange times, Predicate<LogEntry> rejected)
      throws StatusException {
    var regions = new Rejecting(db.cluster.node(1).clusterRegions, rejected);
    List<PathPattern> patterns = List.of(PathPattern.parse(pattern));
    new RangeDeletion(regions, WallClock.SYSTEM)
        .delete(SelectedSeries.matching(regions, patterns), patterns, times);
  }

  private record Rejecting(ClusterRegions regions, Predicate<LogEntry> rejected)
      implements ForwardingRegions {
    @Override
    public RegionAccess read(RegionAccess real) {
      return new ForwardingRegion() {
        @Override
        public RegionAccess region() {
          return real;
        }

        @Override
        public CompletableFuture<ApplyResult> propose(LogEntry entry) {
          return rejected.test(entry)
              ? CompletableFuture.completedFuture(
                  new ApplyResult.Unavailable(StatusCode.READ_ONLY, "The disk is full"))
              : real.propose(entry);
        }
      };
    }
  }
}
