package io.sluice.sync.receiver.net;

import io.netty.channel.Channel;
import io.netty.handler.timeout.IdleStateHandler;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.frame.CompletenessFrames;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.time.WallClock;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the heartbeats on one connection. Runs on the channel's event loop, so that workers that
 * are busy with files cannot make a sender look silent.
 */
final class HeartbeatResponder {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final SessionHost host;
  private final Channel channel;
  private final Replies replies;
  private final ReceiverSession session;
  private final Frame.Introduction sender;
  private final SenderPrecision precision;
  private final CompletenessFrames reports = new CompletenessFrames();

  /** The latest report that is not being stored yet; null for none. */
  private final AtomicReference<Completeness> unstored = new AtomicReference<>();

  private boolean holdsSlot;

  /** The addresses that the sender has been told on this connection. */
  private List<HostPort> named = List.of();

  private BackupRounds reported = BackupRounds.NONE;
  private long tagged;

  HeartbeatResponder(
      SessionHost host,
      Channel channel,
      Replies replies,
      ReceiverSession session,
      Frame.Introduction sender,
      SenderPrecision precision) {
    this.precision = precision;
    this.host = host;
    this.channel = channel;
    this.replies = replies;
    this.session = session;
    this.sender = sender;
  }

  /** Takes a report, which holds from the next heartbeat on. */
  void take(Frame.DeliveryReport report) {
    reports.take(report);
  }

  /** Answers one heartbeat, and returns whether the connection stays open for the next one. */
  boolean answer(Frame.Heartbeat heartbeat) {
    Frame.Refused refused = refusal();
    if (refused == null && heartbeat.clockMs().isPresent()) {
      try {
        storeLater(
            reports.decode(heartbeat.clockMs().getAsLong()).receivedAt(WallClock.SYSTEM.nowMs()));
      } catch (IOException e) {
        refused = new Frame.Refused(Refusal.PROTOCOL, "invalid DELIVERY_REPORT: " + e);
      }
    }
    if (refused != null) {
      replies.sendAndClose(refused);
      return false;
    }
    BackupRounds backups = host.cluster().backups();
    if (!backups.equals(reported) && replies.version() >= Opening.VERSION_6) {
      replies.send(new Frame.Backups(backups));
      reported = backups;
    }
    if (replies.version() >= Opening.VERSION_8) {
      long tag = host.cluster().retentionTag(sender.prefix().isEmpty() ? "root" : sender.prefix());
      if (tag != tagged) {
        replies.send(new Frame.RetentionTag(tag));
        tagged = tag;
      }
    }
    List<HostPort> addresses = host.cluster().clientAddresses();
    var ack = new Frame.HeartbeatAck(addresses.equals(named) ? List.of() : addresses);
    named = addresses;
    if (holdsSlot) {
      replies.send(ack);
      return true;
    }
    holdsSlot = host.heartbeatSlots().tryAcquire();
    if (holdsSlot) {
      extendIdleTimeout();
      replies.send(ack);
    } else {
      // The remaining connections are for data. This sender connects again for each heartbeat.
      replies.sendAndClose(ack);
    }
    return holdsSlot;
  }

  private void storeLater(Completeness report) {
    if (!report.regions().isEmpty() && unstored.getAndSet(report) == null) {
      session.later(this::store);
    }
  }

  private void store() {
    try {
      session.completeness(sender.clusterId(), sender.pipeNumber()).store(unstored.getAndSet(null));
    } catch (TargetUnavailableException e) {
      LOG.debug("The next heartbeat of {} repeats its report", sender.clusterName(), e);
    }
  }

  private Frame.Refused refusal() {
    if (sender.clusterId().equals(host.cluster().clusterId())) {
      return new Frame.Refused(Refusal.SAME_CLUSTER, "the sender and the receiver are one cluster");
    }
    if (sender.pipeName().isEmpty()) {
      return new Frame.Refused(Refusal.PROTOCOL, "the INTRODUCTION names no pipe");
    }
    Frame.Refused missing = session.missingCredentials(sender.prefix());
    if (missing == null && host.cluster().mayHaveMissedBackup()) {
      // The sender would attribute its deliveries to a backup that does not have them.
      return new Frame.Refused(Refusal.UNAVAILABLE, "this node cannot reach its ConfigNodes");
    }
    return missing == null ? precision.refusal() : missing;
  }

  private void extendIdleTimeout() {
    long timeoutMs = sender.interval().timeoutMs() + host.options().silenceMsMax();
    channel
        .pipeline()
        .replace(
            IdleStateHandler.class,
            "heartbeat-timeout",
            new IdleStateHandler(timeoutMs, 0, 0, TimeUnit.MILLISECONDS));
  }

  void disconnected() {
    if (holdsSlot) {
      host.heartbeatSlots().release();
    }
  }
}
