package io.sluice.sync.sender.port;

import io.sluice.common.time.TimeRange;
import java.util.List;

/**
 * The content of a changeset that deletes.
 *
 * @param series whether the series themselves are deleted too
 * @param paths the full paths of the series
 */
public record DeletedPoints(TimeRange times, boolean series, List<String> paths) {}
