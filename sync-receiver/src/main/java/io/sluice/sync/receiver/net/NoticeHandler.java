package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets checkpoints, applied positions and files here show that a pipe stopped or was dropped. */
final class NoticeHandler {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private NoticeHandler() {}

  /**
   * Blocks; doing it twice is doing it once.
   *
   * @param history of the sender's log; null if the sender has not sent it
   */
  static void heed(
      SessionHost host,
      Frame.Notice notice,
      Frame.LogHistory history,
      SourceOwner owner,
      String senderAddress)
      throws TargetUnavailableException, IOException {
    LOG.info(
        "pipe number {} from {}: {} of source {}",
        notice.pipeNumber(),
        senderAddress,
        notice.what(),
        notice.source().regionId());
    Optional<String> database = host.cluster().existingDatabase(notice.database());
    List<TargetRegion> targets =
        database.isEmpty() ? List.of() : host.cluster().targets(database.get());
    var stored = new SourceTargets(notice.source(), targets);
    SourceState state = targets.isEmpty() ? SourceState.NONE : stored.read();
    Optional<Claimant> sender =
        Optional.ofNullable(history)
            .map(
                log ->
                    new Claimant(
                        new PipeId(notice.pipeNumber(), 0),
                        log.epochs(),
                        log.logEnd(),
                        senderAddress));
    if (!owner.owns(state.history()) && sender.filter(one -> owner.accepts(state, one)).isEmpty()) {
      LOG.info("The notice is ignored: this source belongs to another user");
    } else if (state.checkpoint() != null
        && sender.filter(one -> !one.continues(Claimant.of(state.checkpoint()))).isPresent()) {
      LOG.info("The notice is ignored: another copy of the sender feeds this source");
    } else if (notice.what() == Frame.Notice.What.DROP) {
      forget(host, stored, notice, state);
    } else {
      SessionCheckpoint.writeStopped(host, targets, notice);
    }
  }

  /** A pipe that never fed from this source leaves the one alone that does. */
  private static void forget(
      SessionHost host, SourceTargets stored, Frame.Notice notice, SourceState state)
      throws TargetUnavailableException, IOException {
    SourceCheckpoint checkpoint = state.checkpoint();
    if (checkpoint == null || checkpoint.pipeNumber() == notice.pipeNumber()) {
      if (checkpoint != null && !stored.write(state, state.afterDrop())) {
        throw new TargetUnavailableException("another session is writing the source checkpoint");
      }
      host.staging().forget(notice.source());
      for (TargetRegion target : stored.regions()) {
        target.forget(notice.source(), notice.pipeNumber());
      }
    }
  }
}
