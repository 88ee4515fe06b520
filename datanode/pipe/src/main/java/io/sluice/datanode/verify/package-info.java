/**
 * VERIFY PIPE: finds where a region and its pipe's receiver differ, by exchanging hashes. Nouns: a
 * {@link io.sluice.datanode.verify.Receiver} answers for the other cluster, a {@link
 * io.sluice.datanode.verify.RowDifference} is a run of rows that differ, a {@link
 * io.sluice.datanode.verify.RegionReport} what one region's comparison found.
 *
 * <p>One region: wait until the pipe has shipped what is there; hash everything in large cuts on
 * both sides; cut what differs finer until single rows are compared; wait again, and report only
 * rows that are still different and did not change here meanwhile.
 *
 * <p>Invariants: rows still being shipped, or rewritten during the comparison, are not reported;
 * memory, requests and the number of differences are bounded, and a report says whether it is
 * complete.
 *
 * <p>Knows {@code routing} and the digests of {@code common}; not how a receiver is reached ({@code
 * pipe}), nor how a statement presents the report ({@code statement}).
 */
package io.sluice.datanode.verify;
