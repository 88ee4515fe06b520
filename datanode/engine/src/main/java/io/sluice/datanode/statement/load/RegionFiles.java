package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.write.PointWriter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.tsfile.cut.ImportedFile;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * Collects copied pages in one file for each region, and attaches the files when they are large
 * enough. Files of one region are attached in order, so a later slice wins. Not thread-safe.
 */
final class RegionFiles implements AutoCloseable {
  /** Small enough to reach the other replicas, and to be sent by a pipe, in reasonable time. */
  private static final long FILE_BYTES_MAX = 64 << 20;

  private static final int OPEN_FILES_MAX = 32;

  /** The index entries of the open files may use a 64th of the heap, at 400 bytes each. */
  private static final long CHUNKS_MAX =
      Math.min(50_000, Runtime.getRuntime().maxMemory() / 64 / 400);

  private final FileAttachments attachments;
  private final PointWriter writer;
  private final LongConsumer attachedPoints;
  private final Map<UUID, Open> open = new LinkedHashMap<>();

  private record Open(RegionAccess region, Path path, ImportedFile file) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      file.close();
      Files.deleteIfExists(path);
    }
  }

  /**
   * Starts without files.
   *
   * @param attachedPoints receives the number of points of each file when it is durable
   */
  RegionFiles(FileAttachments attachments, PointWriter writer, LongConsumer attachedPoints) {
    this.attachedPoints = attachedPoints;
    this.attachments = attachments;
    this.writer = writer;
  }

  /** Returns the file to which a slice must be added, after attaching those that are full. */
  ImportedFile fileFor(RegionAccess region, ImportedFile.Slice slice)
      throws StatusException, IOException {
    Open current = open.get(region.id());
    if (open.values().stream().mapToLong(one -> one.file().chunks()).sum() >= CHUNKS_MAX
        || (current == null && open.size() == OPEN_FILES_MAX)) {
      attachAll();
    } else if (current != null
        && (!current.file().accepts(slice) || current.file().lengthBytes() >= FILE_BYTES_MAX)) {
      attach(region.id());
    }
    if (!open.containsKey(region.id())) {
      Path path = attachments.newFile();
      open.put(region.id(), new Open(region, path, new ImportedFile(path)));
    }
    return open.get(region.id()).file();
  }

  /** Makes all added slices durable and visible. */
  void attachAll() throws StatusException, IOException {
    for (UUID region : List.copyOf(open.keySet())) {
      attach(region);
    }
  }

  private void attach(UUID region) throws StatusException, IOException {
    try (Open complete = open.remove(region)) {
      List<SeriesInfo> series = complete.file().series();
      if (!series.isEmpty()) {
        SealedFileWriter.Facts facts = complete.file().commit();
        writer.prepareTemplates(series);
        attachments.attach(complete.region(), complete.path(), facts, series);
        attachedPoints.accept(facts.points());
      }
    }
  }

  /** Deletes the files that were not attached. */
  @Override
  public void close() throws IOException {
    for (Open unfinished : open.values()) {
      unfinished.close();
    }
    open.clear();
  }
}
