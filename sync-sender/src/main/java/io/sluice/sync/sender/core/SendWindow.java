package io.sluice.sync.sender.core;

import io.sluice.common.sync.PingToken;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Limits the bytes that one connection has in flight, and derives the chunk size from that limit.
 *
 * <p>A PING follows each chunk, and its PONG acknowledges the chunk. The limit grows quickly while
 * acknowledgements come without delay, and settles at a queue of a few seconds. The link is then
 * always busy, but the handshakes and heartbeats of other connections still get through. Pure;
 * owned by one connection.
 */
public final class SendWindow {
  /** With its headers and its PING, such a chunk fills two TCP segments, also in a tunnel. */
  static final int CHUNK_BYTES_MIN = 2_600;

  private static final int CHUNKS_PER_WINDOW = 8;
  private static final long LIMIT_BYTES_MAX = 64 << 20;

  /** Before the first acknowledgement, the limit is one chunk plus a round trip at this rate. */
  private static final long FIRST_BYTES_PER_SECOND = 8 << 10;

  private static final long FIRST_LIMIT_BYTES_MAX = 48 << 10;

  /** With less queueing delay than this, the link may be able to carry much more. */
  private static final long SHORT_QUEUE_MS = 1_000;

  private static final int GROWTH = 8;

  /** The window holds two round trips and this much, which covers the recovery from a loss. */
  private static final long QUEUE_MS = 3_000;

  private static final double HALF_LIFE_MS = 10_000;
  private static final long BASE_MS_MAX = 10_000;

  /** Below this round trip, a few announced files keep the link busy. */
  private static final long NEAR_MS = 20;

  private static final int WINDOWS_ANNOUNCED = 4;
  private static final long ANNOUNCED_BYTES_MAX = 32 << 20;

  /** While a PING is unanswered, the next keep-alive PING waits this long. */
  private static final long KEEP_ALIVE_MS = 10_000;

  private final ArrayDeque<Mark> marks = new ArrayDeque<>();
  private long tokens;
  private long inFlightBytes;
  private long limitBytes = CHUNK_BYTES_MIN;
  private long lastRoundTripMs;
  private long adaptedAtMs;

  /** The round trip without the queue of this connection. */
  private long baseMs;

  /**
   * A PING, and what was sent between the previous one and it.
   *
   * @param delivery the event that its PONG causes; empty for a keep-alive PING
   * @param inFlightBytes unacknowledged when it was sent, including {@code wireBytes}
   */
  public record Mark(
      long token,
      Optional<FeedEvent.Delivered> delivery,
      long wireBytes,
      long inFlightBytes,
      long sentAtMs) {}

  /** Sets the first limit from the round trip of the connection's first exchange. */
  public void opened(long roundTripMs) {
    baseMs = Math.min(roundTripMs, BASE_MS_MAX);
    limitBytes =
        Math.min(FIRST_LIMIT_BYTES_MAX, CHUNK_BYTES_MIN + FIRST_BYTES_PER_SECOND * baseMs / 1_000);
  }

  /** Records that bytes were sent, and returns the token of the PING that must follow them. */
  public long sent(Optional<FeedEvent.Delivered> delivery, long wireBytes, long nowMs) {
    inFlightBytes += wireBytes;
    long token = PingToken.of(++tokens, lastRoundTripMs);
    marks.add(new Mark(token, delivery, wireBytes, inFlightBytes, nowMs));
    return token;
  }

  /** Returns the token of a PING that asks for silence. */
  public long sentForSilence(long nowMs) {
    long token = PingToken.forSilence(++tokens);
    marks.add(new Mark(token, Optional.empty(), 0, inFlightBytes, nowMs));
    return token;
  }

  /** Handles a PONG, and returns the mark that it acknowledges. A PONG of 0 acknowledges none. */
  public Optional<Mark> acknowledged(long token, long nowMs) {
    if (marks.isEmpty() || marks.peek().token() != token) {
      return Optional.empty();
    }
    Mark mark = marks.remove();
    inFlightBytes -= mark.wireBytes();
    lastRoundTripMs = nowMs - mark.sentAtMs();
    if (mark.wireBytes() > 0) {
      adapt(mark, nowMs);
    }
    return Optional.of(mark);
  }

  private void adapt(Mark mark, long nowMs) {
    long roundTripMs = nowMs - mark.sentAtMs();
    boolean shortQueue = roundTripMs - baseMs < SHORT_QUEUE_MS;
    // A chunk that travelled alone also reveals a route that has become longer.
    boolean alone = mark.inFlightBytes() == mark.wireBytes();
    baseMs = Math.min(roundTripMs, alone ? BASE_MS_MAX : baseMs);
    if (shortQueue) {
      limitBytes = Math.max(limitBytes, GROWTH * mark.inFlightBytes());
    } else {
      long wantedBytes = mark.inFlightBytes() * (2 * baseMs + QUEUE_MS) / roundTripMs;
      // Losses and outages say nothing about the link's rate, so the limit shrinks slowly.
      double halvings = Math.min(1, (nowMs - adaptedAtMs) / HALF_LIFE_MS);
      long usedBytes = Math.min(limitBytes, GROWTH * mark.inFlightBytes());
      limitBytes = Math.max(wantedBytes, (long) (usedBytes / Math.pow(2, halvings)));
    }
    adaptedAtMs = nowMs;
    limitBytes = Math.min(LIMIT_BYTES_MAX, Math.max(CHUNK_BYTES_MIN, limitBytes));
  }

  /** Returns whether another chunk may be sent. */
  public boolean hasRoom() {
    return inFlightBytes + chunkBytes() <= limitBytes;
  }

  /** Returns the bytes that are sent and not acknowledged. */
  public long inFlightBytes() {
    return inFlightBytes;
  }

  /** Returns the size of the next chunk. A lost connection costs the link one chunk at most. */
  public long chunkBytes() {
    return Math.max(CHUNK_BYTES_MIN, limitBytes / CHUNKS_PER_WINDOW);
  }

  /** Returns the size of the next chunk under a limit of the sink. */
  public long chunkBytes(long bytesMax) {
    return Math.max(CHUNK_BYTES_MIN, Math.min(bytesMax, chunkBytes()));
  }

  /** Returns the size of the files that must be announced in advance to keep the link busy. */
  public long announcedBytes() {
    return baseMs < NEAR_MS ? 0 : Math.min(ANNOUNCED_BYTES_MAX, WINDOWS_ANNOUNCED * limitBytes);
  }

  /** Returns whether a keep-alive PING is useful, rather than waiting behind a recent one. */
  public boolean needsKeepAlive(long nowMs) {
    return marks.isEmpty() || nowMs - marks.getLast().sentAtMs() >= KEEP_ALIVE_MS;
  }

  /** Estimates how many of the unacknowledged bytes still wait in queues before the link. */
  public long queuedBytes(long nowMs) {
    long delayMs = marks.isEmpty() ? 0 : Math.max(lastRoundTripMs, nowMs - marks.peek().sentAtMs());
    return delayMs <= baseMs
        ? 0
        : (inFlightBytes - marks.peek().wireBytes() / 2) * (delayMs - baseMs) / delayMs;
  }
}
