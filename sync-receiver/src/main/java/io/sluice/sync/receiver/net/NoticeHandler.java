package io.sluice.sync.receiver.net;

import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.receiver.core.Claimant;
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
      SessionHost host, Frame.Notice notice, Frame.LogHistory history, String senderAddress)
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
    SourceCheckpoint checkpoint =
        targets.isEmpty() ? null : targets.get(0).recall(notice.source()).checkpoint();
    if (checkpoint != null && history != null && !hasFed(history, checkpoint)) {
      LOG.info("The notice is ignored: another copy of the sender feeds this source");
    } else if (notice.what() == Frame.Notice.What.DROP) {
      forget(host, targets, notice, checkpoint);
    } else {
      SessionCheckpoint.writeStopped(host, targets, notice);
    }
  }

  private static boolean hasFed(Frame.LogHistory history, SourceCheckpoint checkpoint) {
    Claimant feeder = Claimant.of(checkpoint);
    return new Claimant(feeder.pipe(), history.epochs(), history.logEnd(), feeder.address())
        .continues(feeder);
  }

  /** A pipe that never fed from this source leaves the one alone that does. */
  private static void forget(
      SessionHost host,
      List<TargetRegion> targets,
      Frame.Notice notice,
      SourceCheckpoint checkpoint)
      throws TargetUnavailableException, IOException {
    if (checkpoint == null || checkpoint.pipeNumber() == notice.pipeNumber()) {
      if (checkpoint != null) {
        host.formerSenders().add(notice.source(), Claimant.of(checkpoint));
      }
      host.staging().forget(notice.source());
      for (TargetRegion target : targets) {
        target.forget(notice.source(), notice.pipeNumber());
      }
    }
  }
}
