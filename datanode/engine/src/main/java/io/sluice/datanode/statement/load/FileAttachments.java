package io.sluice.datanode.statement.load;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes complete files part of their regions, through the same staging and log entry as the files
 * of a pipe. The source is {@link Source#LOAD}, so the points count as written in this cluster.
 * Thread-safe.
 */
final class FileAttachments {
  private static final Logger LOG = LoggerFactory.getLogger(FileAttachments.class);

  /** A new leader may lack the staged file, so an unavailable region is tried again. */
  private static final int FAILURES_MAX = 3;

  /** Each mismatch means that another node has attached a file meanwhile. */
  private static final int MISMATCHES_MAX = 100;

  private final Path scratch;

  /** Keeps the loads of this node from competing for the position of one region. */
  private final List<Object> locks = Stream.generate(Object::new).limit(64).toList();

  /** Takes over a directory for temporary files, and deletes what a crash has left in it. */
  FileAttachments(Path scratch) {
    this.scratch = scratch;
    try {
      DurableFiles.deleteTree(scratch);
    } catch (IOException e) {
      LOG.warn("Cannot delete the temporary files of LOAD in {}", scratch, e);
    }
  }

  /** Returns an unused path for a file that will be attached. */
  Path newFile() throws IOException {
    return Files.createDirectories(scratch).resolve("load-" + UUID.randomUUID() + ".tsfile");
  }

  /** Attaches a file from {@link #newFile}; on return, it is durable on a quorum. */
  void attach(RegionAccess region, Path file, SealedFileWriter.Facts facts, List<SeriesInfo> series)
      throws StatusException {
    String name = file.getFileName().toString();
    // A region takes a known position for a repeated entry, so this one must be unique.
    var position =
        new AppliedPosition(1, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), 1);
    int failures = 0;
    for (int mismatches = 0; mismatches < MISMATCHES_MAX; ) {
      region.stage(file, name);
      ApplyResult result;
      synchronized (locks.get(Math.floorMod(region.id().hashCode(), locks.size()))) {
        AppliedPosition current = region.ask(new SyncStateRequest(Source.LOAD)).applied();
        var entry =
            new LogEntry.LoadFile(
                Source.LOAD,
                current,
                position,
                name,
                facts.lengthBytes(),
                facts.crc32c(),
                series,
                facts.times());
        result = region.propose(entry).join();
      }
      if (result instanceof ApplyResult.AppliedPositionMismatch) {
        mismatches++;
      } else if (result instanceof ApplyResult.Conflicts conflicts) {
        throw new StatusException(StatusCode.METADATA_ERROR, conflicts.conflicts().get(0).reason());
      } else if (!(result instanceof ApplyResult.Unavailable) || ++failures == FAILURES_MAX) {
        WriteOutcome.of(result).orThrow();
        return;
      }
    }
    throw new StatusException(
        StatusCode.WRITE_REJECTED,
        "other DataNodes keep loading files into the same region; repeat the statement later");
  }
}
