/**
 * The DataNode: holds regions, answers clients on 6667, runs a sender for each running pipe and
 * region it leads, and receives from other clusters' senders.
 *
 * <p>A row: client frame → {@code rpc} → {@code statement} → {@code routing} (to the region's
 * leader) → {@code replication} (log) → the module {@code storage} (memtable, file). A query:
 * {@code statement} → {@code query} → {@code routing} → {@code storage}. A pipe's file: {@code
 * storage} → {@code pipe} → sync-sender → network → sync-receiver → {@code pipe} → {@code routing}.
 */
package io.sluice.datanode;
