package io.sluice.sync.sender.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SendTurnsTest {
  private static final long STEP_MS = 25;
  private static final long HEADER_BYTES = 50;
  private final SendTurns turns = new SendTurns();
  private final List<Feed> feeds = new ArrayList<>();
  private final ArrayDeque<Map.Entry<Long, Runnable>> acknowledgements = new ArrayDeque<>();
  private long bytesPerSecond = 8_000;
  private long roundTripMs = 100;
  private long freeAtMs;
  private long nowMs;
  private long lagMs;

  /** Sends new rows, or an endless backlog, through a queue that all feeds share. */
  private final class Feed {
    final SendTurns.Session session = turns.open(nowMs);
    long rowBytesPerStep;
    long sentToMs;
    long deliveredBytes;

    void step() {
      if (!session.hasRoom()) {
        return;
      }
      SendTurns.Turn turn = session.takeTurn(nowMs);
      session.endTurn();
      if (turn.sliceUrgency() != SendTurns.NO_SLICE) {
        send(turn.sliceBytes(), nowMs);
      } else if (rowBytesPerStep > 0) {
        send(HEADER_BYTES + rowBytesPerStep * (nowMs - sentToMs) / STEP_MS, sentToMs);
        sentToMs = nowMs;
      }
    }

    void send(long bytes, long writtenAtMs) {
      long end = nowMs;
      session.sent(end, bytes, nowMs);
      freeAtMs = Math.max(freeAtMs, nowMs) + bytes * 1_000 / bytesPerSecond;
      acknowledgements.add(
          Map.entry(
              freeAtMs + roundTripMs,
              () -> {
                session.applied(end, nowMs);
                deliveredBytes += bytes;
                lagMs = Math.max(lagMs, nowMs - writtenAtMs);
              }));
    }
  }

  private Feed feed() {
    var feed = new Feed();
    feeds.add(feed);
    return feed;
  }

  private Feed backlog(int urgency) {
    Feed feed = feed();
    feed.session.owes(OptionalInt.of(urgency), nowMs);
    return feed;
  }

  private void run(long seconds) {
    lagMs = 0;
    for (long endMs = nowMs + seconds * 1_000; nowMs < endMs; nowMs += STEP_MS) {
      while (!acknowledgements.isEmpty() && acknowledgements.peek().getKey() <= nowMs) {
        acknowledgements.remove().getValue().run();
      }
      feeds.forEach(Feed::step);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 20})
  void backlogsShareTheLinkEquallyAndKeepItsQueueShort(int databases) {
    for (int i = 0; i < databases; i++) {
      backlog(1);
    }
    feed().rowBytesPerStep = 1;
    run(300);
    assertThat(lagMs).isLessThan(3_500);
    long shareBytes = (300 * bytesPerSecond - feeds.get(databases).deliveredBytes) / databases;
    assertThat(feeds.subList(0, databases))
        .allMatch(feed -> feed.deliveredBytes > 0.85 * shareBytes);
  }

  @Test
  void aLongLinkIsFilled() {
    bytesPerSecond = 32_000;
    roundTripMs = 5_000;
    Feed feed = backlog(1);
    run(300);
    assertThat(feed.deliveredBytes).isGreaterThan(260 * bytesPerSecond);
  }

  @Test
  void anUrgentBacklogHasTheLinkToItself() {
    Feed bulk = backlog(3);
    Feed alarms = backlog(1);
    run(60);
    assertThat(bulk.deliveredBytes).isZero();
    alarms.session.owes(OptionalInt.empty(), nowMs);
    run(5);
    assertThat(bulk.deliveredBytes).isPositive();
  }

  @Test
  void aSessionThatHangsHoldsBackNoOtherForLong() {
    Feed bulk = backlog(3);
    backlog(1).session.sent(1, 100_000, nowMs);
    run(60);
    assertThat(bulk.deliveredBytes).isGreaterThan(30 * bytesPerSecond);
  }

  @Test
  void aLongRoundTripAddsNothingButItselfToNewRows() {
    bytesPerSecond = 1_000_000;
    roundTripMs = 5_000;
    feed().rowBytesPerStep = 500;
    run(240);
    run(60);
    assertThat(lagMs).isLessThanOrEqualTo(5_000 + 2 * STEP_MS);
  }

  /**
   * The rows take two thirds of the link. With a header for each, they would need twice the link.
   */
  @Test
  void aThinLinkGetsFewerAndLargerChangesets() {
    bytesPerSecond = 1_200;
    feed().rowBytesPerStep = 20;
    run(240);
    run(60);
    assertThat(lagMs).isLessThan(10_000);
  }
}
