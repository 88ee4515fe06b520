/**
 * Space quotas of databases. The ConfigNodes store the limits, every DataNode measures the
 * databases that have one, and the leader of a region rejects the entries that would exceed it.
 */
package io.sluice.datanode.quota;
