/**
 * Writes clients' points to the logs of their regions.
 *
 * <p>Nouns: {@link io.sluice.datanode.write.PointWriter} (rows and tablets in, a {@link
 * io.sluice.datanode.write.WriteOutcome} for each out).
 *
 * <p>An INSERT takes these steps: values are converted to the types of their series, or to inferred
 * ones; rows are grouped by region; each region gets one log entry; each row gets an outcome.
 *
 * <p>Invariant: an entry contains no decision that replicas could make differently; it is made
 * before the entry is proposed.
 */
package io.sluice.datanode.write;
