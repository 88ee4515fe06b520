/**
 * Finds and repairs corrupt sealed files: {@link io.sluice.datanode.replication.scrub.Scrubber}
 * compares them with the manifest's checksums, one at a time on a thread of its own, and keeps its
 * place in {@link io.sluice.datanode.replication.scrub.ScrubCheckpoint}; {@link
 * io.sluice.datanode.replication.scrub.FileRepair} replaces a corrupt file by what another replica
 * holds of the same log indexes.
 */
package io.sluice.datanode.replication.scrub;
