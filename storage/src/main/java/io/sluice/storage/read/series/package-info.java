/**
 * The points of one series, merged from the memtables and files that have some.
 *
 * <p>Nouns: {@link io.sluice.storage.read.series.ScanSources} (where a region's points are), {@link
 * io.sluice.storage.read.series.MergedSeries} (points, of two at one time the later written),
 * {@link io.sluice.storage.read.series.SummarizedSeries} (their aggregates, from statistics if
 * possible).
 *
 * <p>Invariants: a source is read as late as possible, and no further than the merge asks; arrays
 * are handed on as they are where only one source has points.
 */
package io.sluice.storage.read.series;
