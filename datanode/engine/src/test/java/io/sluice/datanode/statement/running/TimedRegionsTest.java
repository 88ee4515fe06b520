package io.sluice.datanode.statement.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.statement.FakeCluster;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The time limit of a call applies to every thread that reads for it. */
class TimedRegionsTest {
  private static final long LIMIT_MS = 100;

  private final AtomicLong nowMs = new AtomicLong();
  private final MonotonicClock clock = nowMs::get;
  private final QueryLimit limit = new QueryLimit();
  private final FakeCluster cluster = new FakeCluster();
  private final TimedRegions regions = new TimedRegions(cluster, limit);
  private final RunningQuery query =
      new RunningQueries(1, () -> FakeCluster.NOW_MS).begin(() -> "select", clock, 0);

  /** Two threads read a region each, after something happened. */
  private void readAfter(Runnable event) throws StatusException {
    cluster.regionForWriting("root.a.d");
    CyclicBarrier both = new CyclicBarrier(2, event);
    Thread caller = Thread.currentThread();
    limit.within(
        query,
        LIMIT_MS,
        clock,
        () ->
            regions.each(
                regions.regions("root.a"),
                region -> {
                  await(both);
                  return Thread.currentThread() == caller ? null : read(region);
                }));
  }

  private static Object read(RegionAccess region) throws StatusException {
    return region.ask(new SeriesRequest(List.of()));
  }

  private static void await(CyclicBarrier both) {
    try {
      both.await(20, TimeUnit.SECONDS);
    } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aKilledQueryEndsOnAllThreads() {
    assertThatThrownBy(() -> readAfter(query::kill)).hasMessage("Query was killed by others");
  }

  @Test
  void timeIsUpOnAllThreads() {
    assertThatThrownBy(() -> readAfter(() -> nowMs.set(LIMIT_MS + 1)))
        .hasMessage("Query execution is time out");
  }

  @Test
  void aThreadThatHasHelpedIsFreeOfTheLimit() throws Exception {
    readAfter(() -> {});
    nowMs.set(LIMIT_MS + 1);
    List<RegionAccess> all = regions.regions("root.a");
    assertThat(regions.each(all, TimedRegionsTest::read)).hasSize(all.size());
  }
}
