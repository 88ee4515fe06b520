package io.sluice.sync.sender.net;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.RateLimit;
import io.sluice.sync.sender.core.link.RoundTrip;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection of its own over which one caller asks a receiver what it holds, question by
 * question. Calls block; one thread at a time.
 */
public final class DigestLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private static final int HEARD_MAX = 16;

  /** For the answer to one question, of a receiver that is busy too. */
  private static final long ANSWER_MS_MAX = 60_000;

  private static final long BUSY_PAUSE_MS = 200;

  /** A step of connecting gets this many times a feed's time-out, because nobody repeats it. */
  private static final int CONNECT_TIMES = 4;

  private final EventLoop loop;
  private final HostPort address;
  private final SyncSenderOptions options;
  private final MonotonicClock clock;
  private final CurrentTerms terms;
  private final RoundTrip roundTrip;
  private final long silenceMsMax;
  private final FeedConnection connection;

  /** At most one answer is due at a time; a receiver that says more is cut off. */
  private final BlockingQueue<FeedEvent> heard = new LinkedBlockingQueue<>(HEARD_MAX);

  /** When anything was heard last, if only that the receiver is there. */
  private volatile long heardAtMs;

  /** When a question or an answer last made progress on the link. */
  private volatile long movedAtMs;

  /** Questions that have not reached the receiver yet. */
  private final AtomicInteger travelling = new AtomicInteger();

  private ScheduledFuture<?> pings;
  private UUID receiver;

  /** Of questions and answers, both ways. */
  private long exchangedBytes;

  private DigestLink(
      EventLoop loop,
      HostPort address,
      CurrentTerms terms,
      boolean onlyAddress,
      SyncSenderOptions options,
      MonotonicClock clock) {
    this.loop = loop;
    this.address = address;
    this.options = options;
    this.clock = clock;
    this.terms = terms;
    this.roundTrip = terms.roundTrip();
    this.silenceMsMax = onlyAddress ? 2 * options.progressMsMax() : options.silenceMsMax();
    this.connection = new FeedConnection(terms, clock, this::hear);
  }

  /**
   * Connects, as a feed does.
   *
   * @param terms of the pipe with its sink
   * @param onlyAddress whether the receiver has no other address, so that it is better to wait for
   *     a link that is down than to give up
   * @throws IOException saying why it is of no use: unreachable, or refused
   */
  public static DigestLink open(
      EventLoop loop,
      HostPort address,
      CurrentTerms terms,
      boolean onlyAddress,
      SyncSenderOptions options,
      MonotonicClock clock)
      throws IOException {
    DigestLink link = new DigestLink(loop, address, terms, onlyAddress, options, clock);
    try {
      link.connect();
      return link;
    } catch (IOException e) {
      link.close();
      throw e;
    }
  }

  private void connect() throws IOException {
    loop.execute(() -> connection.connect(loop, address));
    long stepMsMax = CONNECT_TIMES * options.connectMsMax();
    Frame said = next(stepMsMax, stepMsMax);
    if (!(said instanceof Frame.Greeting greeting)) {
      throw new IOException(named() + " did not greet");
    }
    receiver = greeting.clusterId();
    pings =
        loop.scheduleWithFixedDelay(
            connection::keepAlive,
            options.heartbeatMs(),
            options.heartbeatMs(),
            TimeUnit.MILLISECONDS);
  }

  /** On the loop. */
  private void hear(FeedEvent event) {
    heardAtMs = clock.nowMs();
    if (event instanceof FeedEvent.Heard || travelling.get() > 0) {
      // A receiver closes a connection on which nothing arrives, so any frame shows progress.
      movedAtMs = heardAtMs;
    }
    if (event instanceof FeedEvent.Delivered) {
      travelling.decrementAndGet();
    }
    boolean matters =
        event instanceof FeedEvent.Lost
            || event instanceof FeedEvent.Received received
                && !(received.frame() instanceof Frame.Pong);
    if (matters && !heard.offer(event)) {
      connection.close();
    }
  }

  /** What is said next; a receiver that hangs says nothing at all. */
  private Frame next(long waitMsMax, long silenceMsMax) throws IOException {
    long sinceMs = clock.nowMs();
    heardAtMs = sinceMs;
    movedAtMs = sinceMs;
    while (true) {
      long leftMs =
          Math.min(movedAtMs + waitMsMax, heardAtMs + silenceMsMax)
              + roundTrip.allowanceMs()
              - clock.nowMs();
      if (leftMs <= 0) {
        throw new LinkLostException(
            named() + " has not answered for " + (clock.nowMs() - sinceMs) + " ms");
      }
      FeedEvent event = poll(leftMs);
      if (event != null) {
        return frame(event);
      }
    }
  }

  private FeedEvent poll(long waitMsMax) throws IOException {
    try {
      return heard.poll(waitMsMax, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("this node is closing", e);
    }
  }

  private Frame frame(FeedEvent event) throws IOException {
    if (event instanceof FeedEvent.Lost lost) {
      throw new LinkLostException("connection to " + named() + " lost: " + lost.text());
    }
    Frame frame = ((FeedEvent.Received) event).frame();
    if (frame instanceof Frame.Refused refused) {
      String text = named() + " refuses: " + refused.text();
      throw switch (refused.code()) {
        case UNAVAILABLE, STOPPING, TOO_MANY_CONNECTIONS -> new LinkLostException(text);
        default -> new QuestionRefusedException(text);
      };
    }
    return frame;
  }

  /**
   * Asks, again and again while the receiver is busy.
   *
   * @param answer what kind of answer is due
   * @throws LinkLostException when none comes for a minute, or the connection is lost
   * @throws IOException when another one comes
   */
  <T extends Frame> T ask(Frame.FromSender asked, Class<T> answer) throws IOException {
    Frame.FromSender question =
        connection.version() < Opening.VERSION_5 ? withoutTypes(asked) : asked;
    if (question instanceof Frame.History && connection.version() < Opening.VERSION_4) {
      throw new IOException(named() + " is older than version 0.3.0. Upgrade the receiver.");
    }
    if (!isShort(question)) {
      terms.requireUnrestricted();
    }
    long questionBytes = FrameEncoder.lengthBytes(question);
    Backoff busy = null;
    while (true) {
      if (question instanceof Frame.Upload) {
        awaitTurn(questionBytes);
      }
      send(question, questionBytes);
      Frame said = next(ANSWER_MS_MAX, silenceMsMax);
      exchangedBytes += questionBytes + FrameEncoder.lengthBytes(said);
      if (answer.isInstance(said)) {
        return answer.cast(said);
      }
      if (!(said instanceof Frame.Wait)) {
        throw new IOException(named() + " answers with " + said.getClass().getSimpleName());
      }
      // Counted from the first WAIT, since the question itself may have taken minutes.
      if (busy == null) {
        busy = Backoff.within(clock, ANSWER_MS_MAX + roundTrip.allowanceMs(), BUSY_PAUSE_MS);
      } else if (busy.expired()) {
        throw new LinkLostException(named() + " is busy with other comparisons. Try again later.");
      }
      busy.pause(e -> new IOException("this node is closing", e));
    }
  }

  /** These decide whether an edge may free points, so they travel when heartbeats do. */
  private static boolean isShort(Frame.FromSender question) {
    return question instanceof Frame.HoldingsWanted
        || question instanceof Frame.TtlsWanted
        || question instanceof Frame.CorruptWanted;
  }

  private static Frame.FromSender withoutTypes(Frame.FromSender question) {
    if (question instanceof Frame.DigestsWanted wanted) {
      return new Frame.DigestsWanted(
          wanted.asker(),
          wanted.parts().stream()
              .map(spans -> new DigestSpans(spans.part().withoutTypes(), spans.spans()))
              .toList());
    }
    return question instanceof Frame.RowsWanted wanted
        ? new Frame.RowsWanted(wanted.asker(), wanted.part().withoutTypes(), wanted.span())
        : question;
  }

  /** Uploads share the pipe's rate limit with its feeds. */
  private void awaitTurn(long bytes) throws IOException {
    RateLimit.Turn turn = terms.limit().take(bytes, clock.nowMs());
    Backoff waiting = Backoff.endless(BUSY_PAUSE_MS);
    while (turn.atMs() > clock.nowMs() && terms.limit().holds(turn)) {
      waiting.pause(e -> new IOException("this node is closing", e));
    }
  }

  private void send(Frame.FromSender question, long bytes) throws IOException {
    travelling.incrementAndGet();
    try {
      loop.execute(
          () -> {
            connection.send(question);
            connection.track(new FeedEvent.Delivered(0, bytes), bytes);
          });
    } catch (RejectedExecutionException e) {
      throw new IOException("this node is closing", e);
    }
  }

  int version() {
    return connection.version();
  }

  /** The cluster at the other end. */
  public UUID receiver() {
    return receiver;
  }

  /** {@code host:port} of the receiver. */
  String named() {
    return address.host() + ":" + address.port();
  }

  /** Of questions and answers, both ways. */
  long exchangedBytes() {
    return exchangedBytes;
  }

  @Override
  public void close() {
    try {
      loop.execute(
          () -> {
            if (pings != null) {
              pings.cancel(false);
            }
            connection.close();
          });
    } catch (RejectedExecutionException e) {
      LOG.debug("the loop has ended, and its connections with it", e);
    }
  }
}
