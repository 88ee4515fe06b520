package io.sluice.sim.sync;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.Opening;
import io.sluice.datanode.pipe.plan.Urgency;
import io.sluice.sim.SimWorld;
import io.sluice.sim.sync.PlannedChangesets.Ready;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.FeedCore;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.FeedTerms;
import io.sluice.sync.sender.net.RowStream;
import io.sluice.sync.sender.net.SessionNotes;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.RowBounds;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Executes the effects of a feed's production core over simulated connections. */
final class SimFeed {
  private static final long TICK_MS = 100;
  private static final long IDLE_MS_MAX = 1_000;
  private static final HostPort SINK = new HostPort("cloud-0", 6667);

  final FeedCore core;
  final long pipeNumber;
  private final SendingCluster edge;
  private final SimWorld<SyncFault> world;
  private final Map<Long, Ready> files = new HashMap<>();

  /** The region it reads; after losing leadership, a copy as of that moment. */
  private SendingRegion region;

  private Cable cable;
  private EmbeddedChannel decoder;

  /** Null until the receiver has accepted rows on this connection. */
  private RowStream rows;

  private SessionNotes notes = new SessionNotes();
  private long lostAfter;
  private long deliveredTo;
  private boolean closed;

  SimFeed(SendingCluster edge, SendingRegion region, long pipeNumber) {
    this.edge = edge;
    this.world = edge.world;
    this.region = region;
    this.pipeNumber = pipeNumber;
    int window = 1 + world.random.nextInt(8);
    var options =
        new SyncSenderOptions(
            5, 200, 5_000, 2_000, 3_000, 5_000, 10_000, window, 1, 1, IDLE_MS_MAX);
    this.core = new FeedCore(options, edge.source.regionId(), SINK);
    // A random choice would change the histories of the seeds that have exposed a bug.
    boolean metered = world.seed % 8 == 0;
    core.follow(new FeedTerms(false, metered, Optional.of(Linger.NONE).filter(any -> metered)));
    tick();
  }

  private void tick() {
    if (!closed) {
      step(new FeedEvent.Tick());
      world.after(TICK_MS, this::tick);
    }
  }

  /** Whether there is a connection; an idle feed closes it. */
  boolean attached() {
    return cable != null;
  }

  /** Lets another node lead, without this feed noticing. */
  void depose() {
    region = region.copy();
  }

  SendingRegion region() {
    return region;
  }

  void post(FeedEvent event) {
    world.after(0, () -> step(event));
  }

  void close() {
    closed = true;
    disconnect();
  }

  private void step(FeedEvent event) {
    if (closed) {
      return;
    }
    world.trace(() -> this + " " + event);
    for (FeedEffect effect : core.step(event, world.nowMs())) {
      if (edge.dies()) {
        return;
      }
      world.trace(() -> this + "   " + effect);
      carryOut(effect);
    }
  }

  private void carryOut(FeedEffect effect) {
    if (effect instanceof FeedEffect.Connect connect) {
      cable = new Cable(edge, this, edge.cloud.node(connect.address()));
      cable.connect();
    } else if (effect instanceof FeedEffect.Disconnect) {
      disconnect();
    } else if (effect instanceof FeedEffect.Send send) {
      notes.before(send.frame(), Opening.VERSION).forEach(this::send);
      send(send.frame());
    } else if (effect instanceof FeedEffect.SendHello) {
      if (edge.streams) {
        send(new Frame.RowsOffered());
      }
      send(edge.hello(this));
    } else if (effect instanceof FeedEffect.Linger linger) {
      world.after(linger.delayMs(), () -> step(new FeedEvent.Lingered(linger.token())));
    } else if (effect instanceof FeedEffect.LookForPriorities && world.random.nextBoolean()) {
      world.after(world.between(0, 50), () -> step(new FeedEvent.PrioritiesFound()));
    } else if (effect instanceof FeedEffect.SendNotice notice) {
      send(new Frame.Notice(edge.source, pipeNumber, SendingCluster.DATABASE, notice.what()));
    } else if (effect instanceof FeedEffect.Claim claim) {
      post(new FeedEvent.Claimed(claim.clusterId(), null));
    } else if (effect instanceof FeedEffect.OpenNext open) {
      RowStream stream = rows;
      SessionNotes session = notes;
      world.after(world.between(0, 10), () -> open(open, stream, session));
    } else if (effect instanceof FeedEffect.Stream stream) {
      stream(cable, stream.token(), (int) stream.offset());
    } else if (effect instanceof FeedEffect.Release released) {
      files.remove(released.token());
    } else if (effect instanceof FeedEffect.SealSoon) {
      world.after(world.between(1, 300), () -> edge.seal(this));
    } else if (effect instanceof FeedEffect.Probe probe) {
      probe(probe.address());
    } else if (effect instanceof FeedEffect.Finished) {
      edge.finished(this);
    } else if (effect instanceof FeedEffect.QuarantineSeries hold) {
      world.count(SyncFault.SERIES_REFUSED);
      world.after(world.between(1, 40), () -> step(edge.quarantine(this, hold)));
    }
  }

  private void probe(HostPort address) {
    ReceivingNode node = edge.cloud.node(address);
    world.after(
        world.between(1, 200),
        () -> step(new FeedEvent.Probed(address, node.up() ? edge.cloud.id : null, "down")));
  }

  // ---------------------------------------------------------------- the connection

  private void send(Frame.FromSender frame) {
    ByteBuf bytes = Unpooled.buffer();
    try {
      FrameEncoder.write(frame, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cable.toReceiver(ByteBufUtil.getBytes(bytes), false);
  }

  void connected(Cable from) {
    if (from == cable) {
      decoder = new EmbeddedChannel(new FrameDecoder(false));
      ByteBuf opening = Unpooled.buffer();
      FrameEncoder.write(Opening.OURS, opening);
      cable.toReceiver(ByteBufUtil.getBytes(opening), false);
      step(new FeedEvent.Connected());
    }
  }

  void received(Cable from, byte[] bytes) {
    if (from != cable || closed) {
      return;
    }
    decoder.writeInbound(Unpooled.wrappedBuffer(bytes));
    for (Object frame = decoder.readInbound(); frame != null; frame = decoder.readInbound()) {
      if (frame instanceof Frame.RowsAccepted accepted) {
        rows = new RowStream(accepted, Opening.VERSION);
      } else if (frame instanceof Frame.Checkpointed checkpointed && edge.current() == this) {
        region.release(region.completeTo(pipeNumber, checkpointed.position()));
      } else if (frame instanceof Frame.Welcome welcome) {
        deliveredTo = Math.max(deliveredTo, welcome.start());
      }
      if (frame instanceof Frame.LostAfter lost) {
        lostAfter = lost.index();
      } else if (frame instanceof Frame.DeliveredTo delivered) {
        deliveredTo = delivered.index();
      } else if (frame instanceof Frame.KnownCoverage known) {
        notes.received(known);
      } else {
        step(new FeedEvent.Received((Frame.FromReceiver) frame));
      }
      if (from != cable) {
        return;
      }
    }
  }

  void lost(Cable from, String text) {
    if (from == cable) {
      step(new FeedEvent.Lost(text));
    }
  }

  private void disconnect() {
    if (cable != null) {
      cable.senderClosed();
      cable = null;
    }
    files.clear();
    rows = null;
    notes = new SessionNotes();
    lostAfter = 0;
    deliveredTo = 0;
  }

  // ---------------------------------------------------------------- ranges

  private void open(FeedEffect.OpenNext open, RowStream stream, SessionNotes session) {
    if (closed || session != notes) {
      return;
    }
    long token = open.token();
    long lastDataIndex = region.lastDataIndex();
    // Small changesets make even these short histories a backlog.
    Optional<RowBounds> bounds =
        Optional.ofNullable(stream)
            .map(accepted -> new RowBounds(accepted.bounds(open).positions(), 2, open.fileEnd()));
    var wanted =
        new Wanted(
            pipeNumber,
            PipeScope.from(Long.MIN_VALUE),
            edge.deletions,
            edge.cloud.id,
            lostAfter,
            bounds,
            deliveredTo,
            open.appliedTo(),
            session.pace(
                edge.order,
                edge.bulkPaused,
                region.image().deferralsOf(pipeNumber).openGap().isPresent(),
                open.turn(),
                world.nowMs()),
            true,
            0);
    Linger linger = new Linger(world.random.nextInt(4) == 0 ? world.random.nextInt(3_000) : 0);
    try {
      Optional<Ready> next =
          new PlannedChangesets(region, world, edge.current() == this).next(open.index(), wanted);
      step(
          new FeedEvent.Owes(
              token, Urgency.ofNextSlice(region.image().deferralsOf(pipeNumber), wanted.pace())));
      session.opened(next.map(Ready::range), linger, world.nowMs());
      step(
          next.isEmpty()
              ? new FeedEvent.NoRange(token, lastDataIndex)
              : opened(token, next.get(), stream, linger));
    } catch (IOException e) {
      step(new FeedEvent.OpenFailed(token, e.getMessage()));
    }
    if (region.lastDataIndex() > lastDataIndex) {
      post(new FeedEvent.Advanced());
    }
  }

  private FeedEvent opened(long token, Ready ready, RowStream stream, Linger linger)
      throws IOException {
    ReadyRange range = ready.range();
    long epoch = region.epochs().numberAt(range.end());
    if (range.rows().isPresent()) {
      return stream.encode(token, range, epoch, linger);
    }
    if (ready.content().length == 0) {
      return new FeedEvent.OpenedEmpty(token, range.start(), range.end(), epoch, range.cutBy());
    }
    files.put(token, ready);
    return new FeedEvent.Opened(
        token,
        range.start(),
        range.end(),
        epoch,
        range.cutBy(),
        range.via(),
        ready.content().length,
        Crc.of(ready.content()),
        ready.kind());
  }

  private void stream(Cable over, long token, int offset) {
    Ready range = files.get(token);
    if (over != cable || range == null) {
      return;
    }
    int length = Math.min(1 + world.random.nextInt(64), range.content().length - offset);
    byte[] content = Arrays.copyOfRange(range.content(), offset, offset + length);
    send(new Frame.Chunk(range.range().end(), offset, length, Crc.of(content)));
    over.toReceiver(content, true);
    int next = offset + length;
    world.after(
        world.between(0, 20),
        () -> {
          if (over != cable) {
            return;
          }
          step(new FeedEvent.Sent(length));
          if (next < range.content().length) {
            stream(over, token, next);
          } else {
            step(new FeedEvent.Streamed(token));
          }
        });
  }

  @Override
  public String toString() {
    return "feed of pipe " + pipeNumber;
  }
}
