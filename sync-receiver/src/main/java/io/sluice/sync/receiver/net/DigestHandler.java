package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.core.SourceState;
import io.sluice.sync.receiver.port.TargetDigests;
import io.sluice.sync.receiver.port.TargetRegion;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.List;
import java.util.Optional;

/**
 * Answers one sender's questions about what this cluster holds: only of databases that it has fed,
 * and of few senders at a time, since loads need the same threads. Used on the session's lane.
 */
final class DigestHandler {
  /** What a question counts for while it waits. */
  static final long QUESTION_BYTES = 256 << 10;

  private final SessionHost host;

  private final FedDatabases fed;

  /** The last asker; null before the first question. */
  private Frame.Asker asker;

  /** Keeps the cutoffs that {@link #asker} has been sent. */
  private TargetDigests digests;

  DigestHandler(SessionHost host, FedDatabases fed) {
    this.host = host;
    this.fed = fed;
  }

  static boolean isFor(Frame.FromSender frame) {
    return frame instanceof Frame.DigestsWanted
        || frame instanceof Frame.RowsWanted
        || frame instanceof Frame.TtlsWanted
        || frame instanceof Frame.HoldingsWanted;
  }

  /**
   * @param frame one of those {@link #isFor} is true of
   */
  Frame.FromReceiver answer(Frame.FromSender frame) throws TargetUnavailableException {
    Frame.Asker asking = ((Frame.Question) frame).asker();
    if (!asking.equals(asker)) {
      asker = asking;
      digests = host.cluster().digests(asker.source().clusterId());
    }
    if (frame instanceof Frame.HoldingsWanted) {
      return new Frame.Holds(holdings());
    }
    Optional<String> database = fed.databaseOf(asker);
    if (database.isEmpty()) {
      return FedDatabases.neverFed(asker);
    }
    if (frame instanceof Frame.TtlsWanted) {
      return new Frame.Ttls(digests.fixCutoffs(database.get()).below(asker.database()));
    }
    if (!host.comparing().tryAcquire()) {
      return new Frame.Wait();
    }
    try {
      return held(frame, database.get());
    } finally {
      host.comparing().release();
    }
  }

  private Holdings holdings() throws TargetUnavailableException {
    String database = host.cluster().existingDatabase(asker.database()).orElse(null);
    List<TargetRegion> targets = database == null ? List.of() : host.cluster().targets(database);
    SourceState state =
        targets.isEmpty() ? SourceState.NONE : new SourceTargets(asker.source(), targets).read();
    long position =
        state.startOf(asker.pipeNumber(), targets.stream().map(TargetRegion::id).toList());
    return position == 0
        ? Holdings.nothingOf(asker.database())
        : digests.holdings(database, asker.database(), position);
  }

  private Frame.FromReceiver held(Frame.FromSender frame, String database)
      throws TargetUnavailableException {

    if (frame instanceof Frame.DigestsWanted wanted) {
      for (DigestSpans part : wanted.parts()) {
        if (!below(database, part.part())) {
          return refused(part.part().device() + " is not of database " + database);
        }
      }
      return new Frame.Digests(digests.ranges(wanted.parts()));
    }
    Frame.RowsWanted wanted = (Frame.RowsWanted) frame;
    return below(database, wanted.part())
        ? new Frame.Rows(digests.rows(wanted.part(), wanted.span()))
        : refused(wanted.part().device() + " is not of database " + database);
  }

  private static boolean below(String database, DigestPart part) {
    return part.device().equals(database) || part.device().startsWith(database + ".");
  }

  static Frame.Refused refused(String why) {
    return new Frame.Refused(Refusal.PROTOCOL, "not to be compared: " + why);
  }
}
