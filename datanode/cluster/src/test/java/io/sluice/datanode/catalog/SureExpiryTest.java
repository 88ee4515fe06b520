package io.sluice.datanode.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.time.TrustedTime;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;
import org.junit.jupiter.api.Test;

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
  private final Expiry expiry =
      new Expiry(
          () ->
              new CatalogIndex(
                  new Catalog(
                      1, "", "edge", 1, List.of(), List.of(), List.of(database), List.of())),
          new TrustedTime(() -> wallMs, () -> elapsedMs, HOUR_MS, TrustedTime.UNKNOWN));
  private final SureExpiry sure = new SureExpiry(expiry, () -> confirmedMsAgo);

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
  void nothingGoesByATtlThatMayHaveBeenRaisedMeanwhile() {
    pass(HOUR_MS);
    confirmedMsAgo = SureExpiry.UNCONFIRMED_MS_MAX;
    assertThat(firstTime("root.x")).isEqualTo(wallMs - TTL_MS);
    confirmedMsAgo++;
    assertThat(firstTime("root.x")).isEqualTo(Long.MIN_VALUE);
  }
}
