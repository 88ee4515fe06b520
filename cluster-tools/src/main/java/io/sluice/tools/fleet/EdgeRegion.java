package io.sluice.tools.fleet;

import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.sync.sender.port.Backlog;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.QuarantineSize;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;

/** A region that consists of sealed files alone. Thread-safe. */
class EdgeRegion implements SourceRegion {
  private final UUID id;
  private final String database;
  private final EpochHistory epochs;

  /** By the ends of their ranges. */
  private final TreeMap<Long, Sealed> files = new TreeMap<>();

  private record Sealed(long start, Path path, long lengthBytes, int crc32c)
      implements ChangesetFile {
    @Override
    public void close() {
      // The file stays: a receiver may ask for it again.
    }
  }

  EdgeRegion(UUID id, String database) {
    this.id = id;
    this.database = database;
    this.epochs = EpochHistory.EMPTY.with(1, 1 + (id.getMostSignificantBits() >>> 1));
  }

  /** Ships {@code file} after those that are there. */
  void add(Path file, int logEntries) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    synchronized (this) {
      long start = logEnd();
      files.put(start + logEntries, new Sealed(start, file, bytes.length, (int) crc.getValue()));
    }
  }

  @Override
  public UUID id() {
    return id;
  }

  @Override
  public String database() {
    return database;
  }

  @Override
  public boolean shippedBy(long pipeNumber) {
    return true;
  }

  @Override
  public EpochHistory epochs() {
    return epochs;
  }

  @Override
  public synchronized long logEnd() {
    return files.isEmpty() ? 0 : files.lastKey();
  }

  @Override
  public long lastDataIndex() {
    return logEnd();
  }

  @Override
  public synchronized Backlog backlog(long pipeNumber, long position, long filesAfter) {
    long index = Math.max(position, filesAfter);
    var left = files.tailMap(index, false).values();
    return new Backlog(left.size(), left.stream().mapToLong(Sealed::lengthBytes).sum(), 0, 0);
  }

  @Override
  public synchronized Optional<ReadyRange> openNextAfter(long index, Wanted wanted) {
    Map.Entry<Long, Sealed> next = files.higherEntry(index);
    return next == null
        ? Optional.empty()
        : Optional.of(
            new ReadyRange(
                next.getValue().start(),
                next.getKey(),
                0,
                Route.HERE,
                Optional.of(next.getValue())));
  }

  @Override
  public int quarantine(long pipeNumber, long sinceIndex, List<SeriesConflict> series)
      throws IOException {
    throw new IOException("the receiver refuses " + series);
  }

  @Override
  public QuarantineSize quarantined(long pipeNumber) {
    return QuarantineSize.NONE;
  }

  @Override
  public void forgetPipe(long pipeNumber, long destination) {
    // Nothing is quarantined.
  }

  @Override
  public void sealSoon() {
    // Everything is sealed.
  }
}
