package io.sluice.sync.receiver;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.LargeFrames;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.PeerCertificate;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.contact.ConnectedProcesses;
import io.sluice.sync.receiver.contact.ContactRecorder;
import io.sluice.sync.receiver.contact.SenderContacts;
import io.sluice.sync.receiver.net.BoxGate;
import io.sluice.sync.receiver.net.ProcessGate;
import io.sluice.sync.receiver.net.ReceiverConnection;
import io.sluice.sync.receiver.net.RevocationGate;
import io.sluice.sync.receiver.net.SessionHost;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.EnrolledBoxes;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.staging.StagingArea;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes in what other clusters' senders ship. Composition root of this module: the host's server
 * hands it connections that start with {@link io.sluice.common.sync.frame.Opening#MAGIC}.
 * Thread-safe.
 */
public final class SyncReceiver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");
  private static final long CLOSE_WAIT_MS = 5_000;

  /** HELLOs of senders whose region has changed leaders thousands of times: 1 MiB each at most. */
  private static final int LARGE_FRAMES_MAX = 32;

  /** A sender treats this as an outage, so it continues soon after the receiver opens. */
  private static final Frame.Refused CLOSED =
      new Frame.Refused(
          Refusal.UNAVAILABLE,
          "the receiver admits no sender until its operator sets sync_closed=false");

  private final SyncReceiverOptions options;
  private final Lane workers;
  private final SessionHost host;
  private final LargeFrames largeFrames = new LargeFrames(LARGE_FRAMES_MAX);
  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final AtomicInteger connections = new AtomicInteger();
  private final RefusalLog refusals;
  private final RefusedCertificates refusedCertificates;
  private final SenderContacts contacts;
  private final ConnectedProcesses processes;
  private volatile SenderRules rules;
  private volatile EnrolledBoxes boxes = EnrolledBoxes.NONE;
  private volatile boolean closing;

  /**
   * @param users in whose names senders may come
   * @param stagingFolder this receiver's own; files of an earlier run in it are resumed
   * @throws IOException when the staging folder cannot be made or read
   */
  public SyncReceiver(
      SyncReceiverOptions options,
      SenderRules rules,
      Path stagingFolder,
      TargetCluster cluster,
      ChangesetSplitter splitter,
      SenderUsers users,
      MonotonicClock clock)
      throws IOException {
    this.options = options;
    this.rules = rules;
    this.refusals = new RefusalLog(clock);
    this.refusedCertificates = new RefusedCertificates(clock);
    this.contacts = new SenderContacts(clock);
    this.processes = new ConnectedProcesses(clock);
    StagingArea staging = StagingArea.open(stagingFolder, options.stagingBytesMax());
    this.workers = Lane.of("sync-receiver", options.workers(), Lane.UNLIMITED);
    SecureRandom random = new SecureRandom();
    this.host =
        new SessionHost(
            options,
            cluster,
            splitter,
            staging,
            workers,
            clock,
            () -> Math.max(1, random.nextLong() >>> 1),
            users);
  }

  /**
   * Makes {@code pipeline} speak the sync protocol, from the sender's first byte on: adds handlers
   * at its end. Call on the channel's event loop.
   */
  public void install(ChannelPipeline pipeline) {
    // In front of TLS, because a part of a record is a sign of life too.
    pipeline.addFirst(new IdleStateHandler(options.silenceMsMax(), 0, 0, TimeUnit.MILLISECONDS));
    pipeline.addLast(new FrameDecoder(true, largeFrames), new FrameEncoder());
    PeerCertificate.of(tls(pipeline.channel()))
        .filter(boxes::hasIssued)
        .ifPresent(certificate -> pipeline.addLast(new BoxGate(boxes, certificate)));
    pipeline.addLast(
        new ContactRecorder(
            contacts,
            () -> subject(pipeline.channel()),
            () -> RefusedCertificates.shown(tls(pipeline.channel()))),
        new RevocationGate(host.users(), () -> RefusedCertificates.shown(tls(pipeline.channel()))),
        new ProcessGate(host, processes),
        new ReceiverConnection(host, new Door()));
  }

  /** Returns the receiver's side of a client connection, in case an IoTDB sender speaks on it. */
  public ForeignSender foreign(Channel channel) {
    return new ForeignSender(
        channel,
        new Door(),
        () -> refusal(channel),
        host.users(),
        contacts,
        host.staging().forForeignConnection());
  }

  /**
   * Takes effect at once: connections that are no longer allowed are told so and closed; what is
   * being applied for them is finished.
   */
  public void replaceRules(SenderRules replacement) {
    rules = replacement;
    refusals.forgetAll();
    for (Channel channel : channels) {
      Frame.Refused refused = refusal(channel);
      if (refused != null) {
        channel.pipeline().fireUserEventTriggered(refused);
      }
    }
  }

  /** Admits these boxes on new connections, whatever the white lists say. */
  public void admit(EnrolledBoxes enrolled) {
    boxes = enrolled;
  }

  public boolean isClosedToSenders() {
    return rules.closed();
  }

  /** Returns whether the deny list has the certificate of a box with this name. */
  public boolean deniesBox(String name) {
    return rules.denied().matches(BoxName.subject(name));
  }

  /** Whether the sender of this pipe would be refused, as far as it is known. */
  public boolean refuses(SourceCheckpoint.PipeFacts pipe) {
    return rules.refuses(pipe.senderAddress(), pipe.subject())
        || refusedCertificates.contains(pipe.senderAddress(), pipe.subject());
  }

  /** By the rules of now; null when it may come, or is gone. */
  private Frame.Refused refusal(Channel channel) {
    InetSocketAddress sender = (InetSocketAddress) channel.remoteAddress();
    if (sender == null) {
      return null;
    }
    if (rules.closed()) {
      return CLOSED;
    }
    SSLSession tls = tls(channel);
    Frame.Refused refused =
        isBox(channel)
            ? rules.denial(sender.getAddress(), tls)
            : rules.refusal(sender.getAddress(), tls);
    refusedCertificates.judged(sender.getAddress().getHostAddress(), tls, refused != null);
    return refused;
  }

  /** A box is admitted from any address, because its gate checks its key and its user. */
  private static boolean isBox(Channel channel) {
    return channel.pipeline().get(BoxGate.class) != null;
  }

  private String subject(Channel channel) {
    return isBox(channel) ? RefusedCertificates.shown(tls(channel)) : rules.subject(tls(channel));
  }

  /** Null for a plain connection. */
  private static SSLSession tls(Channel channel) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    return handler == null ? null : handler.engine().getSession();
  }

  /** Returns what this receiver has observed of senders and not reported yet. */
  public SenderContacts contacts() {
    return contacts;
  }

  /** Returns the connected processes of senders, which a reporter passes to the ConfigNodes. */
  public ConnectedProcesses processes() {
    return processes;
  }

  /** Returns the number of points in the files and rows that were applied through this node. */
  public long appliedPoints() {
    return host.appliedPoints().sum();
  }

  /** Connections of senders now. */
  public int connections() {
    return connections.get();
  }

  /** Declared bytes of files on their way in. */
  public long stagingBytes() {
    return host.staging().reservedBytes();
  }

  /** Ends all sessions; what they hold stays in staging. Waits a bounded time for loads. */
  @Override
  public void close() {
    closing = true;
    // an event loop that ends closes its own channels, and takes no more tasks
    channels
        .close(channel -> !channel.eventLoop().isShuttingDown())
        .awaitUninterruptibly(CLOSE_WAIT_MS);
    if (!workers.drain(CLOSE_WAIT_MS)) {
      LOG.warn("loads still run while the receiver closes");
    }
  }

  private final class Door implements ReceiverConnection.Admission {
    @Override
    public Frame.Refused admit(Channel channel) {
      Frame.Refused refused = refusal(channel);
      if (refused != null) {
        return refused;
      }
      if (closing) {
        return new Frame.Refused(Refusal.STOPPING, "the receiver is stopping");
      }
      if (connections.incrementAndGet() > options.connectionsMax()) {
        connections.decrementAndGet();
        return new Frame.Refused(
            Refusal.TOO_MANY_CONNECTIONS, options.connectionsMax() + " senders are connected");
      }
      channels.add(channel);
      // The rules may have changed in between, before this channel was among those looked at.
      refused = refusal(channel);
      if (refused != null) {
        channels.remove(channel);
        connections.decrementAndGet();
      }
      return refused;
    }

    @Override
    public String subject(Channel channel) {
      return SyncReceiver.this.subject(channel);
    }

    @Override
    public boolean isNews(Frame.Refused refused) {
      return refusals.isNews(refused.text());
    }

    @Override
    public void left(Channel channel) {
      connections.decrementAndGet();
    }
  }
}
