package io.sluice.sync.receiver.net;

import io.netty.util.NetUtil;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.CloneMessages;
import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.core.Handshake;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.core.Timeline;
import io.sluice.sync.receiver.port.DatabaseImpossibleException;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What became of a handshake: reads what the targets remember, decides, writes the new checkpoint.
 */
sealed interface SessionOpening {
  /** Dropping this pipe number removes all that a target knows of a source, and blocks no pipe. */
  long ALL_PIPES = Long.MAX_VALUE;

  Refused OVERTAKEN =
      new Refused(Refusal.SHAKE_AGAIN, "another session has updated the checkpoint of this source");

  record Refused(Refusal code, String text) implements SessionOpening {}

  /**
   * @param home where the checkpoint is
   * @param checkpoint as it was written
   * @param lostAfter see {@link SourceHistory}
   */
  record Opened(
      TargetRegion home,
      Timeline timeline,
      Handshake.Start start,
      SourceCheckpoint checkpoint,
      long lostAfter,
      long deliveredTo)
      implements SessionOpening {}

  /**
   * @param subject of the sender's certificate; empty for none
   * @param currentPipes as the sender has confirmed them; empty if it has not
   * @param version of the protocol
   */
  static SessionOpening shakeHands(
      SessionHost host,
      Frame.Hello hello,
      InetSocketAddress sender,
      String subject,
      SourceOwner owner,
      List<PipeId> currentPipes,
      int version)
      throws TargetUnavailableException, DatabaseImpossibleException {
    if (host.hasItsShareOfSessions(hello.source().clusterId())) {
      return new Refused(
          Refusal.TOO_MANY_CONNECTIONS,
          "the sender has too many databases for its share of dn_sync_max_concurrent_sender_num");
    }
    String database = host.cluster().ensureDatabase(hello.database());
    List<TargetRegion> targets = host.cluster().targets(database);
    if (targets.isEmpty()) {
      throw new TargetUnavailableException("database " + database + " has no regions yet");
    }
    TargetRegion home = targets.get(0);
    var stored = new SourceTargets(hello.source(), targets);
    SourceState state = stored.read();
    SourceCheckpoint former = state.checkpoint();
    List<UUID> ids = targets.stream().map(TargetRegion::id).toList();
    Map<UUID, AppliedPosition> positions = new HashMap<>(state.positions());
    var timeline = new Timeline(hello.pipeNumber(), hello.epochs(), hello.logEnd());
    Handshake decided = Handshake.decide(timeline, former, ids, positions);
    var admission = new SourceAdmission(host, hello, sender.getAddress().getHostAddress(), state);
    Optional<Refused> foreign = admission.foreign(owner);
    if (foreign.isPresent()) {
      return foreign.get();
    }
    Optional<Refused> superseded = admission.superseded(decided);
    if (superseded.isPresent()) {
      if (!admission.isConfirmedBy(currentPipes)) {
        return superseded.get();
      }
      // The positions here are another pipe's, which may have left out what this one must send.
      ids.forEach(id -> positions.put(id, AppliedPosition.dropped(ALL_PIPES)));
      decided = Handshake.decide(timeline, null, ids, positions);
    }
    if (decided instanceof Handshake.Deposed) {
      return new Refused(
          Refusal.SHAKE_AGAIN,
          "%s, a later leader of this region, has shipped already: %s is deposed, or a living copy of one cluster."
                  .formatted(former.pipe().senderAddress(), NetUtil.toSocketAddressString(sender))
              + CloneMessages.REMEDY);
    }
    if (decided instanceof Handshake.Overtaken) {
      return new Refused(
          Refusal.SHAKE_AGAIN,
          "%s has shipped more from this source than the log it speaks of has: it went on over another connection, or from a copy of its memory: then restart it"
              .formatted(NetUtil.toSocketAddressString(sender)));
    }
    Handshake.Start start = (Handshake.Start) decided;
    ReceiverSession living = host.feeding().get(new SessionHost.Feed(hello.source(), database));
    Optional<Refused> duplicate = admission.admit(superseded.isPresent(), sender, living);
    if (duplicate.isPresent()) {
      return duplicate.get();
    }
    SourceHistory history = admission.history(owner, hello.database(), start.position());
    if (admission.hasLostEntries()) {
      // A target may get its next changeset only after the new log has outgrown the lost one.
      for (TargetRegion target : targets) {
        target.rewind(hello.source(), history.lostAfter());
      }
    }
    if (!stored.write(state, history)) {
      return OVERTAKEN;
    }
    if (superseded.isPresent()) {
      // The checkpoint goes last, so that an interrupted handshake is repeated in full.
      for (int i = targets.size() - 1; i >= 0; i--) {
        targets.get(i).forget(hello.source(), ALL_PIPES);
      }
      former = null;
    }
    // An older sender repeats overwritten values, after which the newest must be applied again.
    Coverages coverages =
        version < Opening.VERSION_6 ? Coverages.NONE : admission.coverages().of(hello.database());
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
                true),
            coverages);
    if (!home.writeCheckpoint(checkpoint, former == null ? 0 : former.session())) {
      return OVERTAKEN;
    }
    return new Opened(
        home, timeline, start, checkpoint, history.lostAfter(), admission.deliveredTo());
  }
}
