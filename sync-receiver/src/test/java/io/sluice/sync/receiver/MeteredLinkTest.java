package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.port.TlsContexts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sink's byte budget and rate schedule, over loopback, through a proxy that counts. */
@Tag("pipes")
class MeteredLinkTest extends LoopbackPair {
  private static final long DAY_MS = 86_400_000;
  private static final Duration A_WHILE = Duration.ofMillis(400);

  /** A Saturday. */
  private final AtomicLong wallMs =
      new AtomicLong(Instant.parse("2026-06-06T10:00:00Z").toEpochMilli());

  private CuttingProxy link;
  private FakeSourceRegion region;
  private SyncSender sender;

  @BeforeEach
  void start() throws Exception {
    link = new CuttingProxy(receiver("127.0.0.1")::port, 1, Integer.MAX_VALUE);
    toClose.add(link);
    link.stopCutting();
    region = regions.add("root.a", folder);
    startSender();
  }

  private void startSender() {
    sender = new SyncSender(FAST, regions, TlsContexts.NONE, MonotonicClock.SYSTEM, wallMs::get);
    toClose.add(sender);
    sender.keepBudgetsIn(folder.resolve("budgets"));
  }

  private PipeSpec pipe(long number, Map<String, String> attributes) {
    SinkTerms terms = SinkTerms.NONE.with(LinkPolicy.of(new LinkAttributes(attributes)));
    return new PipeSpec(
        "p", number, "127.0.0.1", link.port(), 1_000, PipeScope.from(0), false, terms);
  }

  private void awaitPause(long pipe, String cause) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(sender.health(pipe))
                    .extracting(Health::level, Health::cause)
                    .containsExactly(Health.Level.WARN, cause));
    awaitSilence();
  }

  private void awaitSilence() {
    AtomicLong last = new AtomicLong(-1);
    await()
        .atMost(PATIENCE)
        .pollInterval(A_WHILE)
        .until(() -> last.getAndSet(link.bytesForwarded()) == last.get());
  }

  private void awaitDelivered(long pipe) {
    awaitEqual(region);
    await().atMost(PATIENCE).until(() -> sender.health(pipe).equals(Health.NORMAL));
  }

  @Test
  void aBudgetStopsWithinAFileOutlivesThePipeAndReturnsAtMidnight() {
    fill(region, 0, 30_000);
    Map<String, String> budget = Map.of("byte_budget", "400kB/day", "time_zone", "Europe/Berlin");
    String cause =
        "the sink's byte_budget is used up, so sending is paused until 2026-06-07T00:00+02:00";
    sender.start(pipe(1, budget));
    awaitPause(1, cause);
    long firstDay = link.bytesForwarded();
    assertThat(cluster.points()).isEmpty();
    assertThat(firstDay).isBetween(380_000L, 600_000L);
    assertThat(sender.budgets().get("p").usedBytes())
        .as("both directions")
        .isBetween(firstDay + 1, firstDay + 20_000);
    assertThatThrownBy(() -> sender.compare(1, List::of)).hasMessageContaining(cause);

    sender.close();
    startSender();
    sender.start(pipe(1, budget));
    awaitPause(1, cause);
    assertThat(link.bytesForwarded()).isLessThan(firstDay + 1_000);

    wallMs.addAndGet(DAY_MS);
    awaitDelivered(1);
    assertThat(link.bytesForwarded() - firstDay)
        .as("continues within the file")
        .isLessThan(400_000);
  }

  @Test
  void aNewPipeInheritsTheCountAndALargerBudgetResumesIt() {
    fill(region, 0, 30_000);
    String cause =
        "the sink's byte_budget is used up, so sending is paused until 2026-07-01T00:00Z";
    sender.start(pipe(1, Map.of("byte_budget", "50kB/month")));
    awaitPause(1, cause);
    long before = link.bytesForwarded();
    sender.drop(pipe(1, Map.of("byte_budget", "50kB/month")));
    sender.start(pipe(2, Map.of("byte_budget", "50kB/month")));
    awaitPause(2, cause);
    assertThat(link.bytesForwarded()).isLessThan(before + 2_000);
    sender.start(pipe(2, Map.of("byte_budget", "5MB/month")));
    awaitDelivered(2);
  }

  @Test
  void aScheduleChangesTheRateWithinAFile() {
    fill(region, 0, 30_000);
    sender.start(pipe(1, Map.of("rate_schedule", "sat 00-24 pause; sun 00-24 4096")));
    awaitPause(1, "the sink's rate_schedule pauses sending until 2026-06-07T00:00Z");
    assertThat(link.bytesForwarded()).isLessThan(1_000);

    wallMs.addAndGet(DAY_MS);
    await().atMost(PATIENCE).until(() -> link.bytesForwarded() > 6_000);
    assertThat(link.bytesForwarded()).isLessThan(100_000);
    assertThat(sender.health(1)).isEqualTo(Health.NORMAL);

    wallMs.addAndGet(DAY_MS);
    awaitDelivered(1);
  }

  /** Which series are sent is the region's decision, and this region ignores priorities. */
  @Test
  void withPrioritiesTheFeedKeepsRunningAndWarns() {
    fill(region, 0, 30_000);
    sender.start(pipe(1, Map.of("byte_budget", "50kB/day", "priority", "root.a.**")));
    awaitEqual(region);
    assertThat(sender.health(1).cause())
        .endsWith("only priority series are sent until 2026-06-07T00:00Z");
    wallMs.addAndGet(DAY_MS);
    awaitDelivered(1);
  }
}
