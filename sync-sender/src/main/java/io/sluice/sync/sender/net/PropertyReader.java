package io.sluice.sync.sender.net;

import io.netty.channel.EventLoop;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a feed's batches of tags, attributes and aliases, and hands each to the feed when the
 * pipe's rate limit allows it to be sent.
 */
record PropertyReader(
    PipeSpec pipe,
    SourceRegion region,
    CurrentTerms terms,
    EventLoop loop,
    MonotonicClock clock,
    Consumer<FeedEvent> post) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** Runs on an opener thread, since the region may block. */
  void read(FeedEffect.ReadProperties read, UUID receiver) {
    var wanted = new Wanted(pipe.number(), pipe.scope(), pipe.syncDeletions(), receiver);
    try {
      Optional<Frame.Properties> batch =
          region.propertiesAfter(read.positions(), read.upToIndex(), read.withSampling(), wanted);
      var event = new FeedEvent.PropertiesRead(read.token(), batch);
      long delayMs = batch.map(this::delayMs).orElse(0L);
      var unused = loop.schedule(() -> post.accept(event), delayMs, TimeUnit.MILLISECONDS);
    } catch (IOException | RuntimeException | Error e) {
      LOG.warn("Pipe {} cannot read the properties of region {}", pipe.name(), region.id(), e);
      post.accept(new FeedEvent.PropertiesReadFailed(read.token(), String.valueOf(e.getMessage())));
    }
  }

  private long delayMs(Frame.Properties batch) {
    long nowMs = clock.nowMs();
    return terms.limit().take(batch.content().remaining(), nowMs).atMs() - nowMs;
  }
}
