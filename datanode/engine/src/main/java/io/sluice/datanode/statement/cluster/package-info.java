/**
 * Statements about the cluster: its nodes and regions, its version and settings, moving replicas
 * and removing nodes. Most are answered by the leading ConfigNode, which records its decisions
 * before it answers.
 */
package io.sluice.datanode.statement.cluster;
