/**
 * The measurements of EXPLAIN ANALYZE.
 *
 * <p>Plans pass each operator through {@link io.sluice.datanode.query.profile.Profile#measure},
 * which changes nothing in an ordinary query. {@link
 * io.sluice.datanode.query.profile.MeasuredRegions} counts the calls to regions, and {@link
 * io.sluice.datanode.query.profile.Analysis} runs the query and prints both.
 *
 * <p>Invariant: every line of the report comes from a call that was made. Knows no plans.
 */
package io.sluice.datanode.query.profile;
