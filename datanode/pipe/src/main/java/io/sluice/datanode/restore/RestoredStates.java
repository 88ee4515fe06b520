package io.sluice.datanode.restore;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.BackedUpState;
import io.sluice.storage.point.BoundarySearch;
import java.io.IOException;
import java.util.List;

/** Keeps the state of held series at the boundaries of a restored range. */
public interface RestoredStates {
  /** Called when the series exist, and before any of their points is added. */
  void prepare(List<BackedUpState> states) throws StatusException;

  /** Called for each restored file before its points are added, the latest of a region first. */
  void read(BoundarySearch.Points<IOException> file, TimeRange fileTimes)
      throws IOException, StatusException;

  /** Called when all points have been added. */
  void finish() throws StatusException;
}
