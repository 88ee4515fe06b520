package io.sluice.sync.receiver.net;

import io.netty.channel.Channel;
import io.netty.handler.timeout.IdleStateHandler;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Answers the heartbeats on one connection. Runs on the channel's event loop, so that workers that
 * are busy with files cannot make a sender look silent.
 */
final class HeartbeatResponder {
  private final SessionHost host;
  private final Channel channel;
  private final Replies replies;
  private final ReceiverSession session;
  private final Frame.Introduction sender;
  private final SenderPrecision precision;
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

  /** Answers one heartbeat, and returns whether the connection stays open for the next one. */
  boolean answer() {
    Frame.Refused refused = refusal();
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
