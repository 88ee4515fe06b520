package io.sluice.sync.receiver.net;

import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeScale;
import io.sluice.sync.receiver.core.SessionEffect;
import io.sluice.sync.receiver.core.SessionEvent;
import io.sluice.sync.receiver.core.SessionPositions.Step;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.LoadOutcome;
import io.sluice.sync.receiver.port.SenderUsers.Act;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parts one finished changeset after the other by target, and hands the parts over. Splitting a
 * file runs beside the session's lane, everything else on it.
 */
final class ChangesetParts {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final SessionHost host;
  private final Executor lane;
  private final SenderIdentity identity;
  private final Source source;
  private final String database;
  private final long startTime;
  private final Consumer<SessionEvent> session;

  /** Of the file that was split last, until they are handed over. */
  private final Map<UUID, ChangesetPart> parts = new HashMap<>();

  private int loadingParts;
  private Runnable whenUnloaded = () -> {};

  /**
   * @param session told on the lane what becomes of it
   */
  ChangesetParts(
      SessionHost host,
      Executor lane,
      SenderIdentity identity,
      SourceCheckpoint checkpoint,
      long startTime,
      Consumer<SessionEvent> session) {
    this.host = host;
    this.lane = lane;
    this.identity = identity;
    this.source = checkpoint.source();
    this.database = checkpoint.pipe().database();
    this.startTime = startTime;
    this.session = session;
  }

  /**
   * @param without targets that need no part
   */
  void split(Frame.FileBegin begin, Path file, Set<UUID> without) {
    try {
      host.workers().execute(() -> splitNow(begin, file, target -> !without.contains(target)));
    } catch (RejectedExecutionException e) {
      LOG.debug("closing", e);
      session.accept(new SessionEvent.NotSplit(begin.end()));
    }
  }

  private void splitNow(Frame.FileBegin begin, Path file, Predicate<UUID> wanted) {
    Act act = begin.content() == Frame.Content.DELETION ? Act.DELETE : Act.WRITE;
    attempt(begin.end(), () -> partsOf(begin, file, wanted))
        .ifPresent(found -> lane.execute(() -> found(begin.end(), act, found)));
  }

  /** A step of splitting a changeset. */
  interface Splitting<T> {
    T run() throws CorruptChangesetException, TargetUnavailableException, IOException;
  }

  /**
   * Splits rows on the lane, because that takes less time than a change of threads.
   *
   * @param unloaded runs once, when the rows are not needed any more
   */
  void splitRows(
      SessionEffect.SplitRows split, Splitting<List<SeriesPoints>> rows, Runnable unloaded) {
    whenUnloaded = unloaded;
    attempt(
            split.end(),
            () ->
                host.splitter()
                    .splitRows(rows.run(), database, target -> !split.without().contains(target)))
        .ifPresentOrElse(found -> found(split.end(), Act.WRITE, found), this::unloaded);
  }

  private void unloaded() {
    whenUnloaded.run();
    whenUnloaded = () -> {};
  }

  /** Returns the parts, or tells the session why there are none. */
  private Optional<List<ChangesetPart>> attempt(
      long end, Splitting<List<ChangesetPart>> splitting) {
    try {
      return Optional.of(splitting.run());
    } catch (CorruptChangesetException e) {
      LOG.error("changeset {} of {} is corrupt", end, source, e);
      failed(end, Refusal.DAMAGED, e.getMessage());
    } catch (TargetUnavailableException e) {
      failed(end, Refusal.UNAVAILABLE, e.getMessage());
    } catch (IOException | RuntimeException | Error e) {
      LOG.error("splitting changeset {} of {} failed", end, source, e);
      failed(end, Refusal.UNAVAILABLE, "splitting: " + e.getMessage());
    }
    return Optional.empty();
  }

  private List<ChangesetPart> partsOf(Frame.FileBegin begin, Path file, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    ChangesetSplitter splitter = host.splitter();
    return switch (begin.content()) {
      case POINTS -> splitter.split(file, begin.lengthBytes(), begin.crc32c(), database, wanted);
      case DELETION -> splitter.splitDeletion(file, begin.crc32c(), database, startTime, wanted);
      case TYPE_CHANGE -> splitter.splitTypeChange(file, begin.crc32c(), database, wanted);
    };
  }

  private void failed(long end, Refusal why, String text) {
    lane.execute(() -> session.accept(new SessionEvent.SplitFailed(end, why, text)));
  }

  /** Checks the privileges for all parts before any is loaded. */
  private void found(long end, Act act, List<ChangesetPart> found) {
    List<DeviceSeries> changed =
        found.stream().flatMap(part -> part.changedSeries().stream()).toList();
    Frame.Refused refused = identity.lacking(changed.stream(), act);
    if (refused != null) {
      found.forEach(ChangesetParts::close);
      unloaded();
      List<SeriesConflict> sources = identity.lackingOnlySources(changed, act);
      session.accept(
          sources.isEmpty()
              ? new SessionEvent.SplitFailed(end, refused.code(), refused.text())
              : new SessionEvent.SeriesRejected(end, sources));
      return;
    }
    found.forEach(part -> parts.put(part.target(), part));
    session.accept(new SessionEvent.Split(end, List.copyOf(parts.keySet())));
  }

  /** Hands each part over that a step speaks of; the others go. */
  void load(SessionEffect.Load load, TimeScale scale) {
    long end = load.end();
    List<Step> steps = load.steps();
    loadingParts = steps.size();
    if (steps.isEmpty()) {
      unloaded();
    }
    for (Step step : steps) {
      ChangesetPart part = parts.remove(step.target());
      part.load(
              source,
              load.via(),
              step.expect(),
              step.set(),
              Optional.of(load.overlap().toFine(scale)))
          .whenComplete(
              (outcome, bug) -> lane.execute(() -> loaded(end, part, step, outcome, bug)));
    }
    parts.values().forEach(ChangesetParts::close);
    parts.clear();
  }

  private void loaded(long end, ChangesetPart part, Step step, LoadOutcome outcome, Throwable bug) {
    if (outcome instanceof LoadOutcome.Applied) {
      host.appliedPoints().add(part.points());
    }
    close(part);
    if (--loadingParts == 0) {
      unloaded();
    }
    if (outcome instanceof LoadOutcome.Applied applied && applied.shared() != null) {
      session.accept(new SessionEvent.DeviceShared(applied.shared()));
    }
    session.accept(new SessionEvent.PartLoaded(end, step, known(end, outcome, bug)));
  }

  private LoadOutcome known(long end, LoadOutcome outcome, Throwable bug) {
    if (bug == null) {
      return outcome;
    }
    LOG.error("loading changeset {} of {} failed", end, source, bug);
    return new LoadOutcome.Unavailable("loading failed: " + bug);
  }

  private static void close(ChangesetPart part) {
    try {
      part.close();
    } catch (Exception e) {
      LOG.warn("a part's file stays behind", e);
    }
  }
}
