package io.sluice.sync.receiver.net;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.receiver.core.SessionPositions;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one session's checkpoint behind what is applied, at most so often. Its lag costs a resend,
 * never a point. Runs on the session's lane.
 */
final class SessionCheckpoint {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /**
   * How often a session that has nothing to write looks whether the checkpoint is still its own.
   */
  private static final long LOOK_MS = 10_000;

  /** While rows stream, the checkpoint is written this many times less often. */
  private static final int ROWS_DELAY_FACTOR = 10;

  private static final String ANOTHERS = "another session feeds from this source";

  /** Tries of a STOP against sessions that write the same checkpoint. */
  private static final int STOP_TRIES_MAX = 5;

  private final SessionHost host;
  private final TargetRegion home;
  private final SessionPositions positions;
  private final String senderAddress;
  private SourceCheckpoint written;

  /** When it was tried last. */
  private long writtenAtMs;

  /** When it was known last to be ours. */
  private long lookedAtMs;

  SessionCheckpoint(
      SessionHost host,
      TargetRegion home,
      SourceCheckpoint written,
      SessionPositions positions,
      String senderAddress) {
    this.host = host;
    this.home = home;
    this.written = written;
    this.positions = positions;
    this.senderAddress = senderAddress;
    this.writtenAtMs = host.clock().nowMs();
    this.lookedAtMs = writtenAtMs;
  }

  /**
   * Writes when it is time to.
   *
   * @param onlyRows whether only rows have arrived since the last write; the sender repeats them
   *     exactly, whatever the checkpoint says
   * @return why the session has to end; empty when it has not
   */
  Optional<String> tick(boolean onlyRows) {
    long delayMs = host.options().checkpointDelayMsMax() * (onlyRows ? ROWS_DELAY_FACTOR : 1);
    if (host.clock().nowMs() - writtenAtMs < delayMs) {
      return Optional.empty();
    }
    return tryWriteIfChanged() ? whatIsOver() : Optional.of(ANOTHERS);
  }

  /**
   * The sender may have gone on at another node of this cluster, which knows nothing of us; or the
   * database was dropped, and what was applied with it.
   */
  private Optional<String> whatIsOver() {
    long nowMs = host.clock().nowMs();
    if (nowMs - lookedAtMs < LOOK_MS) {
      return Optional.empty();
    }
    lookedAtMs = nowMs;
    try {
      if (!hasItsTargets()) {
        return Optional.of("database " + written.pipe().database() + " is not what it was");
      }
      SourceCheckpoint there = home.recall(written.source()).checkpoint();
      boolean ours = there != null && there.session() == written.session();
      return ours ? Optional.empty() : Optional.of(ANOTHERS);
    } catch (TargetUnavailableException e) {
      LOG.debug("checkpoint of {} cannot be read: {}", senderAddress, e.getMessage());
      return Optional.empty();
    }
  }

  private boolean hasItsTargets() throws TargetUnavailableException {
    String database = written.pipe().database();
    if (!host.cluster().existingDatabase(database).equals(Optional.of(database))) {
      return false;
    }
    Set<UUID> now = new HashSet<>();
    host.cluster().targets(database).forEach(target -> now.add(target.id()));
    return now.equals(Set.copyOf(written.targets()));
  }

  /** Returns the position that is known to be written. */
  long position() {
    return written.position();
  }

  /** The same without waiting; when the home cannot be asked, the next tick tries again. */
  boolean tryWriteIfChanged() {
    try {
      return writeIfChanged();
    } catch (TargetUnavailableException e) {
      LOG.debug("checkpoint of {} waits: {}", senderAddress, e.getMessage());
      return true;
    }
  }

  /** See {@link #tick}. */
  boolean writeIfChanged() throws TargetUnavailableException {
    long position = positions.position();
    Map<UUID, AppliedPosition> last = positions.last();
    if (position == written.position()
        && positions.cutBy() == written.cutBy()
        && last.equals(written.lastRecords())) {
      return true;
    }
    SourceCheckpoint next =
        new SourceCheckpoint(
            written.source(),
            written.session(),
            written.pipeNumber(),
            position,
            positions.cutBy(),
            written.epochs(),
            written.targets(),
            last,
            written.pipe(),
            host.cluster().storesCoverages()
                ? positions.coverages().delivered()
                : written.coverages());
    writtenAtMs = host.clock().nowMs();
    if (!home.writeCheckpoint(next, written.session())) {
      return false;
    }
    written = next;
    lookedAtMs = writtenAtMs;
    return true;
  }

  /** The row of a stopped pipe, under a new session so that none alive writes over it. */
  static void writeStopped(SessionHost host, List<TargetRegion> targets, Frame.Notice notice)
      throws TargetUnavailableException {
    for (int i = 0; i < STOP_TRIES_MAX && !targets.isEmpty(); i++) {
      TargetRegion home = targets.get(0);
      SourceCheckpoint checkpoint = home.recall(notice.source()).checkpoint();
      if (checkpoint == null
          || checkpoint.pipeNumber() != notice.pipeNumber()
          || !checkpoint.pipe().running()
          || home.writeCheckpoint(stopped(checkpoint, host), checkpoint.session())) {
        return;
      }
    }
    throw new TargetUnavailableException(
        "another session is updating the checkpoint of this source");
  }

  private static SourceCheckpoint stopped(SourceCheckpoint checkpoint, SessionHost host) {
    SourceCheckpoint.PipeFacts pipe = checkpoint.pipe();
    return new SourceCheckpoint(
        checkpoint.source(),
        host.sessionNumbers().getAsLong(),
        checkpoint.pipeNumber(),
        checkpoint.position(),
        checkpoint.cutBy(),
        checkpoint.epochs(),
        checkpoint.targets(),
        checkpoint.lastRecords(),
        new SourceCheckpoint.PipeFacts(
            pipe.name(),
            pipe.createdAtMs(),
            pipe.senderAddress(),
            pipe.subject(),
            pipe.database(),
            false),
        checkpoint.coverages());
  }
}
