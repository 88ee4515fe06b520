/**
 * The table behind SHOW SENDERS: one row for each pipe of another cluster that sends to this one.
 *
 * <p>DataNodes report their contacts to the leading ConfigNode, whose {@code SenderTable} derives
 * the state of each row. {@code SenderMonitor} stores the rows in the metadata log: changes of
 * state at once, and times and backlogs at a limited rate. Peers that have not authenticated are
 * kept apart in {@code RefusedPeers} and never become rows of the metadata.
 */
package io.sluice.confignode.senders;
