package io.sluice.datanode.replication.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.replication.catchup.LogRetention.Closed;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Bugs put back and seen here: the log purged past the slowest member or behind an image that is
 * copied, kept without a limit.
 */
class LogRetentionTest {
  private static final long NOBODY = Long.MAX_VALUE;
  private static final List<Closed> SEGMENTS =
      List.of(
          new Closed(0, 9, 100),
          new Closed(10, 19, 100),
          new Closed(20, 29, 100),
          new Closed(30, 39, 100));

  private final LogRetention retention = new LogRetention();

  private long purge(long durable, long slowest, long keptBytesMax) {
    return retention.purgeIndex(durable, slowest, SEGMENTS, keptBytesMax, 0);
  }

  @Test
  void aloneEverythingBehindTheManifestGoes() {
    assertThat(purge(35, NOBODY, 1_000)).isGreaterThanOrEqualTo(29).isLessThanOrEqualTo(35);
    assertThat(purge(-1, NOBODY, 1_000)).isEqualTo(-1);
  }

  @Test
  void whatTheSlowestMemberNeedsStays() {
    assertThat(purge(39, 15, 1_000)).isEqualTo(9);
    assertThat(purge(39, 20, 1_000)).isEqualTo(19);
    assertThat(purge(39, 0, 1_000)).isLessThan(0);
  }

  /** Without it two of three real replicas were seen to offer the third an image for ever. */
  @Test
  void theLastEntryThatTheSlowestMemberHasStaysToo() {
    assertThat(purge(39, 19, 1_000)).isEqualTo(9);
    assertThat(purge(39, 19, 250)).isEqualTo(9);
  }

  @Test
  void butNoMoreThanTheLimit() {
    assertThat(purge(39, 0, 250)).isEqualTo(19);
    assertThat(purge(39, 0, 0)).isEqualTo(39);
  }

  @Test
  void theImagesOfItsRegionsProlongTheHoldOfASharedLog() {
    retention.copying(retention.newestHeld(), 0);
    assertThat(purge(39, NOBODY, 0)).as("a region that is copied alone").isEqualTo(39);

    retention.copied(retention.copying(12, 0), 0);
    retention.copying(retention.newestHeld(), 1_000);

    assertThat(retention.purgeIndex(39, NOBODY, SEGMENTS, 0, 600_000)).isEqualTo(11);
  }

  @Test
  void theLogBehindACopiedImageStaysAWhileLonger() {
    long hold = retention.copying(12, 0);
    assertThat(purge(39, NOBODY, 0)).isEqualTo(11);
    retention.copied(hold, 1_000);
    assertThat(retention.purgeIndex(39, NOBODY, SEGMENTS, 0, 2_000)).isEqualTo(11);
    assertThat(retention.purgeIndex(39, NOBODY, SEGMENTS, 0, 10_000_000)).isEqualTo(39);
  }
}
