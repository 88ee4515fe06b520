package io.sluice.datanode.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.storage.region.entry.LogEntry;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private static final HostPort RECEIVER = new HostPort("receiver", 1);

  private final FakeRegionAccess region = new FakeRegionAccess();
  private final AtomicInteger asked = new AtomicInteger();

  private Progress progress(long... positions) {
    AtomicLong nowMs = new AtomicLong();
    return new Progress(
        any -> {
          int turn = Math.min(asked.getAndIncrement(), positions.length - 1);
          return positions[turn] < 0
              ? Optional.empty()
              : Optional.of(new Progress.Feed(positions[turn], RECEIVER, "slow line", 1_000));
        },
        () -> nowMs.getAndAdd(10_000));
  }

  private void written(int entries) {
    for (int i = 0; i < entries; i++) {
      region.entries.add(new LogEntry.Seal());
    }
  }

  /** A feed may belong to a deposed leader. Fails if the log's end is taken from a feed. */
  @Test
  void whatTheLeaderHasIsWaitedForWhateverAFeedKnowsOf() throws Exception {
    written(7);
    progress(-1, 3, 6, 7).awaitShipped(region);
    assertThat(asked).hasValue(4);
  }

  @Test
  void oneFileThatTakesTenMinutesIsWaitedFor() throws Exception {
    written(7);
    AtomicLong nowMs = new AtomicLong();
    Progress.Feeds feeds =
        any -> Optional.of(new Progress.Feed(nowMs.get() < 600_000 ? 3 : 7, RECEIVER, "", 1_000));
    new Progress(feeds, () -> nowMs.addAndGet(Progress.WAIT_MS_MAX - 1)).awaitShipped(region);
    assertThat(nowMs).hasValueGreaterThan(599_999);
  }

  @Test
  void aPipeThatIsFarBehindIsSaidToBe() {
    written(9);
    assertThatThrownBy(() -> progress(3).awaitShipped(region))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("at index 3 of 9 (slow line)");
    assertThatThrownBy(() -> progress(-1).awaitShipped(region))
        .hasMessageContaining("no DataNode is sending it");
  }

  @Test
  void whereItIsReceivedIsKnownFromTheFeed() {
    assertThat(progress(-1).receivers(region.id())).isEmpty();
    assertThat(progress(1).receivers(region.id())).containsExactly(RECEIVER);
  }
}
