package io.sluice.datanode.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.ReceivedSettingInfo;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.ExpiryTime;
import io.sluice.common.time.TrustedTime;
import io.sluice.common.value.Fields;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fails with each of these bugs: using an unconfirmed TTL; trusting a clock that was just started.
 */
class SureExpiryTest {
  private static final long TTL_MS = 1_000;
  private static final long HOUR_MS = 3_600_000;

  private long wallMs = 1_800_000_000_000L;
  private long elapsedMs = 5_000;
  private long confirmedMsAgo;
  private final DatabaseInfo database =
      new DatabaseInfo("root.x", 1, 1, List.of(), 0).setTtlMs(TTL_MS);
  private final Catalog catalog =
      new Catalog(1, "", "edge", 1, List.of(), List.of(), List.of(database), List.of());
  private final Expiry expiry =
      new Expiry(
          () -> new CatalogIndex(catalog),
          new TrustedTime(() -> wallMs, () -> elapsedMs, HOUR_MS, ExpiryTime.UNKNOWN, 0));
  private boolean allowed = true;
  private final SureExpiry sure = new SureExpiry(expiry, () -> confirmedMsAgo, ttl -> allowed);

  private long firstTime(String name) {
    return sure.of(name).map(one -> one.firstTime(RegionImage.EMPTY)).orElse(Long.MIN_VALUE);
  }

  private void pass(long ms) {
    wallMs += ms;
    elapsedMs += ms;
  }

  @Test
  void nothingGoesBeforeTheClockHasRunForAnHour() {
    pass(HOUR_MS - 1);
    assertThat(firstTime("root.x")).isEqualTo(Long.MIN_VALUE);
    assertThat(expiry.firstShownTime("root.x", "root.x.d"))
        .as("hidden all the same")
        .isEqualTo(wallMs - TTL_MS);
    pass(1);
    assertThat(firstTime("root.x")).isEqualTo(wallMs - TTL_MS);
    assertThat(firstTime("root.y")).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void aClockThatStaysAheadRemovesNothingBeforeItsTime() {
    database.setTtlMs(24 * HOUR_MS);
    pass(HOUR_MS);
    long before = firstTime("root.x");
    wallMs += 1_000 * HOUR_MS;
    for (int hour = 0; hour < 24; hour++) {
      assertThat(firstTime("root.x")).isEqualTo(before + hour * HOUR_MS);
      assertThat(expiry.firstTime("root.x")).isEqualTo(before + hour * HOUR_MS);
      pass(HOUR_MS);
    }
    pass(HOUR_MS);
    assertThat(firstTime("root.x")).isEqualTo(wallMs - 24 * HOUR_MS);
  }

  @Test
  void nothingGoesByATtlThatMayHaveBeenRaisedMeanwhile() {
    pass(HOUR_MS);
    confirmedMsAgo = SureExpiry.UNCONFIRMED_MS_MAX;
    assertThat(firstTime("root.x")).isEqualTo(wallMs - TTL_MS);
    confirmedMsAgo++;
    assertThat(firstTime("root.x")).isEqualTo(Long.MIN_VALUE);
  }

  private void receive(long ttlMs) {
    var ttl =
        new ReceivedSetting(
            "cloud",
            new Directive.Setting(1, "ann", "ttl", ""),
            List.of(),
            Map.of("root.**", ttlMs),
            List.of());
    catalog
        .setReceived(List.of(new ReceivedSettingInfo(Fields.encode(ttl::write), "root.**")))
        .setReceivedTtlRules(ttl.ttlRules());
    pass(HOUR_MS);
  }

  @ParameterizedTest
  @CsvSource({"10, 1000", "5000, 5000"})
  void unsentPointsHaveTheLongerOfTheOwnAndTheReceivedTtl(long receivedMs, long unsentMs) {
    receive(receivedMs);
    assertThat(firstTime("root.x")).isEqualTo(wallMs - receivedMs);
    assertThat(sure.of("root.x").orElseThrow().firstUndroppableTime(RegionImage.EMPTY))
        .isEqualTo(wallMs - unsentMs);
    assertThat(expiry.firstTime("root.x"))
        .as("the baseline of a new pipe")
        .isEqualTo(wallMs - unsentMs);
  }

  @Test
  void aReceivedTtlRemovesNothingOnceItsPipeIsGoneHere() {
    receive(10);
    allowed = false;
    assertThat(firstTime("root.x")).isEqualTo(Long.MIN_VALUE);
  }
}
