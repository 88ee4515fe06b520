package io.sluice.confignode.core.command;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import java.util.ArrayList;
import java.util.List;

/**
 * Registers a DataNode after comparing what it remembers with this metadata, which may have been
 * restored from a backup (ADR 38). A version of 0 or less means that the DataNode has none.
 *
 * @param catalogVersion the highest that the DataNode has received
 * @param pipeTableVersion the highest that the DataNode has received
 * @param storedPipeTableVersion the highest in the DataNode's copy of the pipe table, which remains
 *     when the operator accepts older metadata
 */
public record CheckedRegistration(
    NodeCommand.RegisterDataNode registration,
    long catalogVersion,
    long pipeTableVersion,
    long storedPipeTableVersion)
    implements Command {
  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
    List<MetadataRecord> records = new ArrayList<>(registration.decide(image, nowMs));
    if (catalogVersion > image.catalogVersion() || pipeTableVersion > image.pipes().version()) {
      throw olderThanDataNode(image);
    }
    if (storedPipeTableVersion > image.pipes().version()) {
      records.addAll(supersedeStoredPipeTable(image.replay(records)));
    }
    return records;
  }

  /** Makes every pipe newer than the DataNode's copy, and skips the numbers of lost pipes. */
  private List<MetadataRecord> supersedeStoredPipeTable(ClusterImage image) {
    long version = storedPipeTableVersion + 1;
    List<MetadataRecord> records = new ArrayList<>();
    for (Pipe pipe : image.pipes().pipes().values()) {
      records.add(new MetadataRecord.PipeSet(pipe.with(pipe.status(), version)));
    }
    records.add(
        new MetadataRecord.CountersSet(
            image.nodes().nextId(),
            image.databases().nextRegionId(),
            image.databases().nextGeneration(),
            // Each new pipe raises the version, so no lost pipe had a number above it.
            Math.max(image.pipes().nextPipeNumber(), version),
            image.pipes().nextProcedureId(),
            version,
            image.catalogVersion(),
            image.revision()));
    return records;
  }

  private StatusException olderThanDataNode(ClusterImage image) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER,
        "The ConfigNodes' metadata (catalog version "
            + image.catalogVersion()
            + ", pipe table version "
            + image.pipes().version()
            + ") is older than what DataNode "
            + registration.node().id()
            + " has already received ("
            + catalogVersion
            + ", "
            + pipeTableVersion
            + "), so cn_system_dir was probably restored from a backup. Put the newer"
            + " cn_system_dir back, or restore this DataNode from the same backup. To continue"
            + " without the later databases, pipes, users and TTL changes, delete the file"
            + " metadata-versions in this DataNode's dn_system_dir. See docs/operate/recovery.md.");
  }
}
