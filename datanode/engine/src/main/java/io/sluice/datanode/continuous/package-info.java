/**
 * Runs of continuous queries. The leading ConfigNode starts a run when it is due ({@link
 * io.sluice.datanode.internal.server.ContinuousRuns}); each is a SELECT INTO of a time range, with
 * the privileges of the query's user. A run that is repeated writes the same rows.
 */
package io.sluice.datanode.continuous;
