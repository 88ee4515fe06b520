package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PingToken;
import java.util.ArrayDeque;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drives a window over a simulated link with one queue of unlimited length. */
class SendWindowTest {
  private static final int HEADER_BYTES = 56;
  private static final int CHUNK_BYTES_MAX = 256 << 10;

  private final SendWindow window = new SendWindow();
  private final ArrayDeque<Answer> answers = new ArrayDeque<>();
  private double nowMs;
  private double linkFreeAtMs;
  private double queueMs;

  private record Answer(long token, long bytes, double atMs) {}

  /** Sends for {@code forMs}, and returns the share of the link's rate that carried content. */
  private double send(long bitsPerSecond, long roundTripMs, long forMs) {
    double bytesPerMs = bitsPerSecond / 8_000.0;
    double endMs = nowMs + forMs;
    long deliveredBytes = 0;
    while (nowMs < endMs) {
      while (window.hasRoom()) {
        long bytes = Math.min(CHUNK_BYTES_MAX, window.chunkBytes());
        linkFreeAtMs = Math.max(linkFreeAtMs, nowMs) + (bytes + HEADER_BYTES) / bytesPerMs;
        long token = window.sent(Optional.empty(), bytes, (long) nowMs);
        answers.add(new Answer(token, bytes, linkFreeAtMs + roundTripMs));
      }
      queueMs = linkFreeAtMs - nowMs;
      Answer answer = answers.remove();
      nowMs = Math.max(nowMs, answer.atMs());
      assertThat(window.acknowledged(answer.token(), (long) nowMs)).isPresent();
      deliveredBytes += answer.bytes();
    }
    return deliveredBytes / (bytesPerMs * (nowMs - endMs + forMs));
  }

  @ParameterizedTest
  @CsvSource({
    "9600, 100, 120000",
    "256000, 5000, 120000",
    "10000000, 600, 30000",
    "100000000, 200, 15000"
  })
  void fillsTheLinkAndKeepsItsQueueShort(long bitsPerSecond, long roundTripMs, long forMs) {
    window.opened(roundTripMs);

    assertThat(send(bitsPerSecond, roundTripMs, forMs)).isGreaterThan(0.9);
    assertThat(queueMs).isLessThan(2.0 * roundTripMs + 10_000);
  }

  @Test
  void fillsARouteThatHasBecomeLonger() {
    window.opened(20);
    send(256_000, 20, 60_000);
    send(256_000, 6_000, 120_000);

    assertThat(send(256_000, 6_000, 60_000)).isGreaterThan(0.9);
  }

  @Test
  void aSlowLinkStartsWithOneChunkAndLetsTheReceiverSpeakLessOften() {
    window.opened(100);
    long first = window.sent(Optional.empty(), window.chunkBytes(), 0);
    assertThat(window.hasRoom()).isFalse();
    assertThat(window.acknowledged(first, 7_000)).isPresent();

    assertThat(PingToken.silenceMs(first)).isEqualTo(1_000);
    assertThat(PingToken.silenceMs(window.sent(Optional.empty(), 0, 7_000))).isEqualTo(7_000);
  }

  @Test
  void aPongThatAnswersNoPingAcknowledgesNothing() {
    long token = window.sent(Optional.empty(), 100, 0);

    assertThat(window.acknowledged(0, 1)).isEmpty();
    assertThat(window.acknowledged(token + 1, 1)).isEmpty();
    assertThat(window.inFlightBytes()).isEqualTo(100);
  }
}
