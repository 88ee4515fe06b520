package io.sluice.maintenance.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chooses the shares of a repository of 4 GiB. */
class RegularCheckTest {
  private static final int OBJECT_BYTES = 4 << 20;
  private static final long HOUR_MS = 3_600_000;
  private static final long FEBRUARY_MS = Instant.parse("2027-02-01T00:00:00Z").toEpochMilli();
  private static final long BUDGET = 1L << 30;

  private Inventory inventory =
      new Inventory(
          LongStream.range(0, 1_024)
              .mapToObj(id -> new ObjectName(ObjectName.Kind.CHUNK, id, 0, 1, OBJECT_BYTES))
              .toList(),
          Set.of());
  private BackupCatalog.Check progress = BackupCatalog.EMPTY.check();

  @ParameterizedTest
  @ValueSource(ints = {1, 7})
  void theBudgetIsSpreadOverTheMonthAndEveryObjectHasItsTurn(int nodes) {
    Set<ObjectName> verified = new HashSet<>();
    Map<YearMonth, Long> bytes = new TreeMap<>();
    for (int hour = 0; hour < (28 + 31 + 30 + 31) * 24; hour++) {
      long nowMs = FEBRUARY_MS + hour * HOUR_MS;
      for (int node = 0; node < nodes; node++) {
        RegularCheck.Share share = next(BUDGET, nowMs + node);
        verified.addAll(share.objects());
        bytes.merge(
            YearMonth.from(Instant.ofEpochMilli(nowMs).atOffset(ZoneOffset.UTC)),
            share.bytes(),
            Long::sum);
      }
      if (hour == 14 * 24) {
        assertThat(progress.used().checkedBytes()).isBetween(BUDGET / 2, BUDGET * 6 / 10);
      }
    }
    assertThat(bytes.values()).containsExactly(BUDGET, BUDGET, BUDGET, BUDGET);
    assertThat(verified).hasSameSizeAs(inventory.objects());
    assertThat(check(BUDGET).daysFor(inventory)).isEqualTo(122);
    assertThat(check(Long.MAX_VALUE).daysFor(inventory)).isEqualTo(30);
  }

  @Test
  void clocksThatDisagreeAboutTheMonthRenewTheBudgetOnce() {
    long bytes = 0;
    for (int run = 0; run < 10; run++) {
      bytes += next(2 * OBJECT_BYTES, FEBRUARY_MS + (run % 2 == 0 ? 1 : -1)).bytes();
    }
    assertThat(bytes).isEqualTo(2 * OBJECT_BYTES);
  }

  @Test
  void smallObjectsCauseNoFloodOfRequests() {
    var small =
        new Inventory(
            inventory.objects().stream().map(name -> name.writtenBy(1, 100)).toList(), Set.of());
    assertThat(check(BUDGET).choose(small, progress, true, FEBRUARY_MS).objects()).hasSize(100);
  }

  @Test
  void neitherNewIndexesNorLastingDamageKeepTheCheckFromTheChunks() {
    Set<ObjectName> damaged =
        LongStream.range(-8, 0)
            .mapToObj(id -> new ObjectName(ObjectName.Kind.CHUNK, id, 0, 1, 256 << 10))
            .collect(Collectors.toSet());
    Inventory chunks = inventory.with(damaged);
    var index = new ObjectName(ObjectName.Kind.INDEX, 2, 0, 2, OBJECT_BYTES);
    progress =
        new BackupCatalog.Check(0, index, damaged, FEBRUARY_MS, new BackupUsage(0, 0, 0, 16 << 20));
    Set<ObjectName> verified = new HashSet<>();
    for (int hour = 0; hour < 28 * 24; hour++) {
      inventory =
          chunks.with(
              LongStream.rangeClosed(hour + 1, hour + 3)
                  .mapToObj(id -> new ObjectName(ObjectName.Kind.INDEX, id, 0, id, OBJECT_BYTES))
                  .toList());
      progress = progress.withDamaged(damaged);
      verified.addAll(next(BUDGET, FEBRUARY_MS + hour * HOUR_MS).objects());
    }
    assertThat(verified)
        .filteredOn(name -> name.kind() == ObjectName.Kind.CHUNK)
        .hasSizeGreaterThan(100);
    assertThat(progress.used().checkedBytes()).isLessThanOrEqualTo(BUDGET);
  }

  private static RegularCheck check(long monthlyBytes) {
    return new RegularCheck(Duration.ofHours(1), Duration.ofDays(30), monthlyBytes);
  }

  private RegularCheck.Share next(long monthlyBytes, long nowMs) {
    RegularCheck.Share share = check(monthlyBytes).choose(inventory, progress, true, nowMs);
    progress = share.verifiedAt(nowMs, Set.of());
    return share;
  }
}
