package io.sluice.datanode.replication.group;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntryBytes;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.MissingFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Collects the received and loaded points that the reset of a log cannot apply to one region. */
final class SkippedLoads implements MissingFiles {
  private final Map<Feed, Skipped> skipped = new HashMap<>();

  private record Feed(Source source, long pipe) {
    Feed(LogEntry.LoadPoints load) {
      this(load.source(), load.set().pipeNumber());
    }
  }

  private record Skipped(AppliedPosition before, Loss loss) {}

  @Override
  public void fetch(long index, LogEntry.LoadFile load, Path target) throws IOException {
    add(index, load);
    NOWHERE.fetch(index, load, target);
  }

  /**
   * A region rejects the changesets that follow a skipped one, because they expect its position.
   */
  void replayed(long index, ByteBuffer bytes) throws IOException {
    if (skipped.isEmpty() || EntryParts.isPart(bytes)) {
      return;
    }
    LogEntry entry = LogEntryBytes.decode(bytes.duplicate());
    LogEntry inner = entry instanceof LogEntry.Received received ? received.entry() : entry;
    if (inner instanceof LogEntry.LoadPoints load && skipped.containsKey(new Feed(load))) {
      add(index, load);
    }
  }

  private void add(long index, LogEntry.LoadPoints load) {
    skipped.merge(
        new Feed(load),
        new Skipped(
            load.expect(),
            new Loss(Loss.Cause.RESET, Loss.HERE, index - 1, index, load.range(), 0)),
        (first, next) -> new Skipped(first.before(), first.loss().joinedWith(next.loss())));
  }

  /**
   * Returns what no sender will miss. A sender whose position has stayed before the skipped file
   * sends it again, or records the loss itself.
   */
  Optional<Loss> loss(RegionImage image) {
    return skipped.entrySet().stream()
        .filter(
            one ->
                one.getKey().source().equals(Source.LOAD)
                    || !Objects.equals(
                        one.getValue().before(),
                        image.appliedPositions().get(one.getKey().source())))
        .map(one -> one.getValue().loss())
        .reduce(Loss::joinedWith);
  }
}
