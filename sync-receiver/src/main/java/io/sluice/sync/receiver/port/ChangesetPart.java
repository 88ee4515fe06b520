package io.sluice.sync.receiver.port;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** What one target region gets of a changeset. */
public interface ChangesetPart extends AutoCloseable {
  /** The region it belongs to. */
  UUID target();

  /** Returns the series that the part changes, for which the sender needs a privilege. */
  List<DeviceSeries> changedSeries();

  /** Returns the number of points that the part brings, for metrics. */
  default long points() {
    return 0;
  }

  /**
   * Applies the part by compare-and-set on the target's applied position of {@code source}: only if
   * it is {@code expect} (null: none), and then it is {@code set}. Already being {@code set} is
   * success.
   *
   * @param via how the changeset had come to the source's cluster
   * @param overlap with what the source has delivered before
   * @return never completes exceptionally
   */
  CompletableFuture<LoadOutcome> load(
      Source source,
      Route via,
      AppliedPosition expect,
      AppliedPosition set,
      Optional<Overlap> overlap);

  /** Applies a part that is not a changeset of a pipe, and so repeats nothing. */
  default CompletableFuture<LoadOutcome> load(
      Source source, Route via, AppliedPosition expect, AppliedPosition set) {
    return load(source, via, expect, set, Optional.empty());
  }

  /** Deletes what was written for this part alone; called after the load has completed. */
  @Override
  void close();
}
