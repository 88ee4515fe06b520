package io.sluice.sync.receiver.net;

import io.netty.util.NetUtil;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.core.Handshake;
import io.sluice.sync.receiver.core.LogDivergences;
import io.sluice.sync.receiver.core.Timeline;
import io.sluice.sync.receiver.port.DatabaseImpossibleException;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What became of a handshake: reads what the targets remember, decides, writes the new checkpoint.
 */
sealed interface SessionOpening {
  /** The remedy for a pipe number that was used before; each new pipe gets the next number. */
  String RESTORED_SENDER =
      ". If the sender was restored from a backup, drop the pipe and create it again, repeatedly if"
          + " necessary.";

  record Refused(Refusal code, String text) implements SessionOpening {}

  /**
   * @param home where the checkpoint is
   * @param checkpoint as it was written
   */
  record Opened(
      TargetRegion home, Timeline timeline, Handshake.Start start, SourceCheckpoint checkpoint)
      implements SessionOpening {}

  /**
   * @param subject of the sender's certificate; empty for none
   * @param living where the sender is that feeds from this source here and now; null when none does
   */
  static SessionOpening shakeHands(
      SessionHost host,
      Frame.Hello hello,
      InetSocketAddress sender,
      String subject,
      InetSocketAddress living)
      throws TargetUnavailableException, DatabaseImpossibleException {
    String database = host.cluster().ensureDatabase(hello.database());
    List<TargetRegion> targets = host.cluster().targets(database);
    if (targets.isEmpty()) {
      throw new TargetUnavailableException("database " + database + " has no regions yet");
    }
    TargetRegion home = targets.get(0);
    // The checkpoint first: positions read later are at least as new as what it says of them.
    SourceCheckpoint former = home.recall(hello.source()).checkpoint();
    List<UUID> ids = new ArrayList<>();
    Map<UUID, AppliedPosition> positions = new HashMap<>();
    for (TargetRegion target : targets) {
      ids.add(target.id());
      AppliedPosition applied = target.recall(hello.source()).applied();
      if (applied != null) {
        positions.put(target.id(), applied);
      }
    }
    var timeline =
        new Timeline(hello.pipeNumber(), hello.epochs(), hello.logEnd(), hello.syncDeletions());
    Handshake decided = Handshake.decide(timeline, former, ids, positions);
    if (decided instanceof Handshake.OldPipe old) {
      return new Refused(
          Refusal.OLD_PIPE,
          "pipe number "
              + hello.pipeNumber()
              + " is below "
              + old.knownPipeNumber()
              + ", which has shipped from this source"
              + RESTORED_SENDER);
    }
    if (former != null
        && former.pipeNumber() == hello.pipeNumber()
        && former.pipe().createdAtMs() != hello.pipeCreatedAtMs()) {
      // The positions here are another pipe's, which may have left out what this one must send.
      return new Refused(
          Refusal.OLD_PIPE,
          "pipe number "
              + hello.pipeNumber()
              + " of this source belongs to another pipe, "
              + former.pipe().name()
              + RESTORED_SENDER);
    }
    if (decided instanceof Handshake.Dropped dropped) {
      return new Refused(
          Refusal.OLD_PIPE,
          "pipe number "
              + dropped.pipeNumber()
              + " of this source has been dropped"
              + RESTORED_SENDER);
    }
    if (decided instanceof Handshake.Deposed) {
      return new Refused(
          Refusal.SHAKE_AGAIN,
          "%s, a later leader of this region, has shipped already: %s is deposed, or a living copy of one cluster: then restart it"
              .formatted(former.pipe().senderAddress(), NetUtil.toSocketAddressString(sender)));
    }
    if (decided instanceof Handshake.Overtaken) {
      return new Refused(
          Refusal.SHAKE_AGAIN,
          "%s has shipped more from this source than the log it speaks of has: it went on over another connection, or from a copy of its memory: then restart it"
              .formatted(NetUtil.toSocketAddressString(sender)));
    }
    Handshake.Start start = (Handshake.Start) decided;
    if (start.diverged()) {
      if (living != null) {
        return duplicate(hello.source(), NetUtil.toSocketAddressString(living), sender);
      }
      if (!host.divergences().accept(hello.source(), host.clock().nowMs())) {
        return duplicate(hello.source(), former.pipe().senderAddress(), sender);
      }
    }
    SourceCheckpoint checkpoint =
        new SourceCheckpoint(
            hello.source(),
            host.sessionNumbers().getAsLong(),
            hello.pipeNumber(),
            start.position(),
            start.cutBy(),
            hello.epochs(),
            ids,
            start.last(),
            new SourceCheckpoint.PipeFacts(
                hello.pipeName(),
                hello.pipeCreatedAtMs(),
                sender.getAddress().getHostAddress(),
                subject,
                database,
                true));
    if (!home.writeCheckpoint(checkpoint, former == null ? 0 : former.session())) {
      return new Refused(Refusal.SHAKE_AGAIN, "another session wrote the ledger meanwhile");
    }
    return new Opened(home, timeline, start, checkpoint);
  }

  private static Refused duplicate(Source source, String other, InetSocketAddress sender) {
    return new Refused(
        Refusal.DUPLICATE,
        "two senders with one cluster id: "
            + other
            + " and "
            + NetUtil.toSocketAddressString(sender)
            + " both send as region "
            + source.regionId()
            + " of cluster "
            + source.clusterId()
            + ", and their logs have diverged; end one of them, the other is let in within "
            + LogDivergences.WINDOW_MS / 60_000
            + " minutes");
  }
}
