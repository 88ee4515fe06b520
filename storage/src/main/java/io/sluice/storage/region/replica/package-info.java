/**
 * The interfaces through which a DataNode uses the replicas on its own node, and through which a
 * replica reaches its peers. The replication and cluster modules implement them.
 */
package io.sluice.storage.region.replica;
