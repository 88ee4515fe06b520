/**
 * Decides when a cluster is backed up ({@code BackupSchedule}), which nodes a backup can omit
 * ({@code BackupQuorum}), and what the metadata becomes if a cluster is restored as one node
 * ({@code SingleMachine}).
 *
 * <p><b>Invariant.</b> A complete backup contains every write that was acknowledged before it
 * began.
 *
 * <p><b>Why it holds.</b> Such a write is on a quorum of its replicas. A backup copies a quorum of
 * the ConfigNodes and of each region, and any two quorums share a node. A follower can have an
 * entry without its file, however. The edges may therefore free their points only if the backup
 * also includes the leader of each log that has an omitted replica.
 */
package io.sluice.confignode.core.backup;
