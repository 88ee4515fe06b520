package io.sluice.storage.tsfile.read;

import io.sluice.common.time.TimeRange;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.statistics.Statistics;

/**
 * The statistics that a file has of consecutive points of a series: those of a chunk or of a page.
 *
 * @param times of the first and the last one
 * @param count how many, at least one
 * @param statistics of their values, unless these are texts
 */
public record ToldPoints(TSDataType type, TimeRange times, int count, Statistics<?> statistics) {}
