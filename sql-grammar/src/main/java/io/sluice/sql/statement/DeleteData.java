package io.sluice.sql.statement;

import io.sluice.common.time.TimeRange;
import java.util.List;

/**
 * DELETE FROM pattern, ... [WHERE time ...]: the points of these series in {@code times}.
 *
 * @param numeric whether the condition has a number, whose unit may be mistaken
 */
public record DeleteData(List<List<String>> patterns, TimeRange times, boolean numeric)
    implements Statement {}
