package io.sluice.storage.repeat;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Overlap;
import io.sluice.storage.convert.ChangesetConversion;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes the changesets of pipes at a region's leader, without the parts that repeat history. */
public final class ReceivedChangesets {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final LocalRegion region;
  private final RegionReader reader;

  public ReceivedChangesets(LocalRegion region, RegionReader reader) {
    this.region = region;
    this.reader = reader;
  }

  /** Like {@link LocalRegion#propose}. It blocks while it compares a repeat with the region. */
  public CompletableFuture<ApplyResult> propose(LogEntry.Received received, WriteId write) {
    if (!(received.entry() instanceof LogEntry.LoadChangeset load)) {
      return CompletableFuture.completedFuture(
          new ApplyResult.Refused(StatusCode.PIPE_ERROR, "The entry is not a changeset."));
    }
    Overlap overlap = received.overlap();
    SourceProgress progress = region.image().sourceProgress().get(load.source());
    boolean isNew =
        progress != null && progress.deliveredTo() <= overlap.deliveredTo() && !overlap.repeats();
    var conversion = new ChangesetConversion(region, received.rescaled());
    try {
      return isNew
          ? proposeWhole(load, conversion, write)
          : proposeChecked(load, overlap, conversion, write);
    } catch (IOException | StatusException e) {
      return CompletableFuture.completedFuture(
          new ApplyResult.Unavailable(
              StatusCode.INTERNAL_ERROR,
              "Cannot compare or convert a changeset for region "
                  + region.id()
                  + ": "
                  + e.getMessage()));
    }
  }

  private CompletableFuture<ApplyResult> proposeChecked(
      LogEntry.LoadChangeset load, Overlap overlap, ChangesetConversion conversion, WriteId write)
      throws IOException, StatusException {
    ApplyResult current = region.readBarrier().join();
    if (current instanceof ApplyResult.Applied) {
      current =
          EntryRules.unlessExpected(region.image(), region.image().index(), load)
              .orElseGet(() -> track(load, overlap));
    }
    RegionImage image = region.image();
    if (!(current instanceof ApplyResult.Applied)
        || load.set().equals(image.appliedPositions().get(load.source()))) {
      if (overlap.repeats()) {
        discard(load);
      }
      return CompletableFuture.completedFuture(current);
    }
    var rules = new RepeatRules(image, load, overlap);
    if (overlap.repeats() && load instanceof LogEntry.LoadDeletion deletion) {
      return proposeLate(deletion, rules.unapplied(deletion.deletion(), image.hidden()), write);
    }
    return overlap.repeats() && rules.mayHavePoints()
        ? proposeRepeat(load, rules, conversion, write)
        : proposeWhole(load, conversion, write);
  }

  private CompletableFuture<ApplyResult> proposeLate(
      LogEntry.LoadDeletion load, List<Deletion> parts, WriteId write) {
    for (Deletion part : parts) {
      ApplyResult result =
          region
              .propose(
                  new LogEntry.LoadDeletion(
                      load.source(), load.via(), load.expect(), load.set(), part, /* late= */ true))
              .join();
      if (result instanceof ApplyResult.Unavailable no && no.code() == StatusCode.UNSUPPORTED) {
        // During an upgrade, the whole deletion is applied. The pipe sends the newer points again.
        return region.propose(load, write);
      } else if (!(result instanceof ApplyResult.Applied)) {
        return CompletableFuture.completedFuture(result);
      }
    }
    return movePosition(load, write);
  }

  private CompletableFuture<ApplyResult> movePosition(LogEntry.LoadChangeset load, WriteId write) {
    return region.propose(
        new LogEntry.LoadDeletion(
            load.source(), load.via(), load.expect(), load.set(), Deletion.NONE),
        write);
  }

  private CompletableFuture<ApplyResult> proposeWhole(
      LogEntry.LoadChangeset load, ChangesetConversion conversion, WriteId write)
      throws IOException {
    return load instanceof LogEntry.LoadPoints points
        ? conversion.propose(points, entry -> region.propose(entry, write))
        : region.propose(load, write);
  }

  private ApplyResult track(LogEntry.LoadChangeset load, Overlap overlap) {
    RegionImage image = region.image();
    Optional<LogEntry.TrackSource> entry = RepeatRules.tracking(image, load.source(), overlap);
    return entry.isEmpty()
        ? new ApplyResult.Applied(image.index())
        : region.propose(entry.get()).join();
  }

  private CompletableFuture<ApplyResult> proposeRepeat(
      LogEntry.LoadChangeset load, RepeatRules rules, ChangesetConversion conversion, WriteId write)
      throws IOException, StatusException {
    Optional<LogEntry.LoadPoints> rest;
    long readIndex;
    try (RegionView view = region.view()) {
      var filter = new RepeatFilter(reader, view, rules);
      rest =
          load instanceof LogEntry.LoadFile file
              ? filter.filter(file, region.stagingFolder())
              : filter.filter((LogEntry.LoadRows) load);
      readIndex = view.appliedIndex();
      if (filter.editedPoints() > 0) {
        LOG.info(
            "Cluster {} has sent {} points of {} again that were changed or deleted here. The changes stay.",
            load.source().clusterId(),
            filter.editedPoints(),
            region.database());
      }
    }
    if (rest.isEmpty()) {
      return movePosition(load, write);
    }
    return conversion.propose(rest.get(), entry -> proposeUnlessEdited(entry, readIndex, write));
  }

  private CompletableFuture<ApplyResult> proposeUnlessEdited(
      LogEntry.LoadPoints load, long readIndex, WriteId write) {
    return region
        .proposeUnlessEdited(load, readIndex, write)
        .thenApply(
            result -> {
              if (!(result instanceof ApplyResult.Applied
                  || result instanceof ApplyResult.Unavailable)) {
                discard(load);
              }
              return result;
            });
  }

  /** Removes the file of a repeat, because the next attempt stages it under another name. */
  private void discard(LogEntry.LoadChangeset load) {
    if (load instanceof LogEntry.LoadFile file) {
      try {
        Files.deleteIfExists(region.stagingFolder().resolve(file.stagedName()));
      } catch (IOException e) {
        LOG.warn("The staged file {} stays until the next start", file.stagedName(), e);
      }
    }
  }
}
