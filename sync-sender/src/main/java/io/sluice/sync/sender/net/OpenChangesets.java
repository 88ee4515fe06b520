package io.sluice.sync.sender.net;

import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.Pace;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changesets a feed has open: from the range the region gives to the last byte sent, and until
 * the receiver has applied them. On the feed's event loop, but {@link #openNext}.
 */
final class OpenChangesets {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final PipeSpec pipe;
  private final SourceRegion region;
  private final CurrentTerms terms;
  private final EventLoop loop;
  private final MonotonicClock clock;
  private final Consumer<FeedEvent> step;
  private final Consumer<FeedEvent> post;
  private final Map<Long, OpenFile> files = new HashMap<>();

  private static final class OpenFile {
    final ReadyRange range;
    final ChangesetFile changeset;
    final FileChannel channel;
    final long openedAtMs;
    FileStream stream;

    OpenFile(ReadyRange range, ChangesetFile changeset, FileChannel channel, long openedAtMs) {
      this.range = range;
      this.changeset = changeset;
      this.channel = channel;
      this.openedAtMs = openedAtMs;
    }

    void close() {
      if (stream != null) {
        stream.stop();
      }
      try {
        channel.close();
      } catch (IOException e) {
        LOG.warn("closing {}", changeset.path(), e);
      }
      changeset.close();
    }
  }

  /**
   * @param step takes an event on the loop, at once
   * @param post takes one from any thread
   */
  OpenChangesets(
      PipeSpec pipe,
      SourceRegion region,
      CurrentTerms terms,
      EventLoop loop,
      MonotonicClock clock,
      Consumer<FeedEvent> step,
      Consumer<FeedEvent> post) {
    this.pipe = pipe;
    this.region = region;
    this.terms = terms;
    this.loop = loop;
    this.clock = clock;
    this.step = step;
    this.post = post;
  }

  /**
   * On an opener: asks the region for the next range and opens its file.
   *
   * @param receiver the cluster it is for
   * @param rows empty unless the receiver accepts rows
   * @param version of the protocol
   */
  void openNext(
      FeedEffect.OpenNext wanted,
      UUID receiver,
      Optional<RowStream> rows,
      SessionNotes session,
      Allowance allowance,
      int version,
      Consumer<Optional<ReadyRange>> whenPlanned) {
    long token = wanted.token();
    try {
      // Read before asking for a range: what is sealed meanwhile brings an Advanced of its own.
      long lastDataIndex = region.lastDataIndex();
      BacklogOrder order = terms.now().backlogOrder();
      Pace pace =
          session.pace(
              order,
              terms.budgetUsedUp() || allowance == Allowance.PRIORITY_ONLY,
              region.holdsBulk(pipe.number()),
              wanted.turn(),
              clock.nowMs());
      Wanted request = request(receiver, wanted.appliedTo(), pace, version);
      boolean allowed =
          allowance != Allowance.PRIORITY_ONLY || region.owesPriorities(wanted.index(), request);
      Optional<ReadyRange> next = allowed ? open(wanted, request, rows) : Optional.empty();
      whenPlanned.accept(next);
      post.accept(new FeedEvent.Owes(token, region.sliceUrgency(pipe.number(), pace)));
      session.opened(next, terms.now().linger(), clock.nowMs());
      if (next.isEmpty()) {
        post.accept(new FeedEvent.NoRange(token, allowed ? lastDataIndex : wanted.index()));
        return;
      }
      ReadyRange range = next.get();
      long epoch = region.epochs().numberAt(range.end());
      if (range.rows().isPresent()) {
        postInTurn(rows.orElseThrow().encode(token, range, epoch, terms.now().linger()));
      } else if (range.file().isEmpty()) {
        post.accept(
            new FeedEvent.OpenedEmpty(token, range.start(), range.end(), epoch, range.cutBy()));
      } else {
        opened(token, range, epoch, forReceiver(range.file().get(), version));
      }
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("pipe {} {}: a range cannot be opened", pipe.name(), region.id(), e);
      post.accept(new FeedEvent.OpenFailed(token, String.valueOf(e.getMessage())));
    }
  }

  private Optional<ReadyRange> open(
      FeedEffect.OpenNext wanted, Wanted request, Optional<RowStream> rows) throws IOException {
    return rows.isEmpty()
        ? region.openNextAfter(wanted.index(), request)
        : rows.get()
            .open(
                wanted,
                terms.budgetLeft(),
                bounds -> region.openNextAfter(wanted.index(), request.with(bounds)));
  }

  /** Answers {@link FeedEffect.LookForPriorities}, on an opener. */
  void lookForPriorities(long position, UUID receiver) {
    var pace = new Pace(terms.now().backlogOrder(), true, Pace.Lag.NONE);
    try {
      if (!region.owesPriorities(position, request(receiver, position, pace, Opening.VERSION))) {
        return;
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("The next session reports that region {} cannot be read", region.id(), e);
    }
    post.accept(new FeedEvent.PrioritiesFound());
  }

  private Wanted request(UUID receiver, long appliedTo, Pace pace, int version) {
    Optional<HandshakeRecovery> handshake = terms.recovery(region.id());
    return new Wanted(
        pipe.number(),
        pipe.scope(),
        pipe.syncDeletions(),
        receiver,
        handshake.map(HandshakeRecovery::lostAfter).orElse(0L),
        Optional.empty(),
        handshake.map(HandshakeRecovery::deliveredTo).orElse(0L),
        appliedTo,
        pace,
        version >= Opening.VERSION_5,
        pipe.destination());
  }

  /** Hands rows to the feed when the pipe's rate limit allows them to be sent. */
  private void postInTurn(FeedEvent.OpenedRows opened) {
    long nowMs = clock.nowMs();
    long delayMs = terms.limit().take(opened.bytes(), nowMs).atMs() - nowMs;
    if (delayMs <= 0) {
      post.accept(opened);
    } else {
      var unused = loop.schedule(() -> step.accept(opened), delayMs, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Replaces the changeset by a copy if the pipe has a prefix, or if the receiver cannot use it.
   */
  private ChangesetFile forReceiver(ChangesetFile changeset, int version) throws IOException {
    PathPrefix prefix = pipe.scope().prefix();
    boolean unchanged = false;
    try {
      if (version < Opening.VERSION_7 && changeset.isCompact()) {
        return changeset.expanded(prefix);
      }
      unchanged = prefix.isNone();
      return unchanged ? changeset : changeset.withPrefix(prefix);
    } finally {
      if (!unchanged) {
        changeset.close();
      }
    }
  }

  private void opened(long token, ReadyRange range, long epoch, ChangesetFile changeset)
      throws IOException {
    FileChannel channel;
    try {
      channel = FileChannel.open(changeset.path(), StandardOpenOption.READ);
    } catch (IOException e) {
      changeset.close();
      throw e;
    }
    OpenFile file = new OpenFile(range, changeset, channel, clock.nowMs());
    try {
      loop.execute(
          () -> {
            files.put(token, file);
            step.accept(
                new FeedEvent.Opened(
                    token,
                    range.start(),
                    range.end(),
                    epoch,
                    range.cutBy(),
                    range.via(),
                    changeset.lengthBytes(),
                    changeset.crc32c(),
                    changeset.content()));
          });
    } catch (RejectedExecutionException e) {
      file.close();
    }
  }

  /**
   * Sends a file's content from where the receiver wants it.
   *
   * @param lost told why the connection cannot go on: it is in the middle of a file
   */
  void stream(FeedEffect.Stream wanted, FeedConnection connection, Consumer<String> lost) {
    OpenFile file = files.get(wanted.token());
    if (wanted.offset() > 0) {
      LOG.info(
          "pipe {} {}: up to {} goes on at byte {} of {}",
          pipe.name(),
          region.id(),
          file.range.end(),
          wanted.offset(),
          file.changeset.lengthBytes());
    }
    file.stream =
        new FileStream(
            connection,
            file.channel,
            new ChunkSource(
                file.channel,
                file.range.end(),
                wanted.offset(),
                file.changeset.lengthBytes(),
                connection.channel().pipeline().get(SslHandler.class) != null),
            terms,
            clock,
            new FileStream.Done() {
              @Override
              public void progressed(long bytes) {
                post.accept(new FeedEvent.Sent(bytes));
              }

              @Override
              public void sent() {
                post.accept(new FeedEvent.Streamed(wanted.token()));
              }

              @Override
              public void failed(Throwable cause) {
                lost.accept(file.changeset.path() + ": " + cause.getMessage());
              }
            });
    connection.whenAcknowledged(file.stream::start);
    file.stream.start();
  }

  /** Applied, or not wanted any more. */
  void release(long token) {
    OpenFile file = files.remove(token);
    if (file != null) {
      LOG.info(
          "pipe {} {}: up to {} applied, {} bytes, {} ms",
          pipe.name(),
          region.id(),
          file.range.end(),
          file.changeset.lengthBytes(),
          clock.nowMs() - file.openedAtMs);
      file.close();
    }
  }

  /** The connection is gone, and all files with it. */
  void closeAll() {
    files.values().forEach(OpenFile::close);
    files.clear();
  }
}
