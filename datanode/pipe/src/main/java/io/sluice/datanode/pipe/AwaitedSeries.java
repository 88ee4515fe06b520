package io.sluice.datanode.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import java.util.List;

/** Knows the series that do not exist yet, but that the cluster is about to create. */
@FunctionalInterface
public interface AwaitedSeries {
  /** Returns whether one of the patterns can match such a series. */
  boolean overlap(List<PathPattern> patterns) throws StatusException;
}
