/**
 * What the console's Explore page needs besides SQL: the search for series, the data of charts, and
 * saved views (ADR 108).
 *
 * <p>Nouns: {@code SearchText} (the words that a user has typed), {@code Span} (a stretch of a
 * line, with its extremes), {@code Trend} (the spans of one series).
 *
 * <p>{@link io.sluice.datanode.http.explore.TrendApi} learns how each series reports, and {@code
 * TrendReader} reads its held values as windows or as rows.
 *
 * <p>Invariants: time between two spans is unknown. The extremes of the spans include every value
 * that is not of bad quality. The size of an answer does not depend on the number of points.
 *
 * <p>Reaches data through the session API only.
 */
package io.sluice.datanode.http.explore;
