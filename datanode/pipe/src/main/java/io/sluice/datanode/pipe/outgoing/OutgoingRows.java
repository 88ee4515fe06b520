package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.verify.RowsFiles;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Resend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Writes rows for a receiver's corrupt files, into the folder of outgoing files. Thread-safe. */
public final class OutgoingRows implements RowsFiles {
  private final ReleasedChangeset changesets;
  private final Path outgoing;

  public OutgoingRows(ReleasedChangeset changesets, Path outgoing) {
    this.changesets = changesets;
    this.outgoing = outgoing;
  }

  @Override
  public Optional<Written> write(
      RegionAccess region, List<Resend.Part> parts, Predicate<SeriesKey> sent)
      throws IOException, StatusException {
    Path target = outgoing.resolve(region.id() + "-rows-" + UUID.randomUUID() + ".tsfile");
    return changesets
        .write(region, parts, sent, target)
        .map(facts -> new Written(target, facts.lengthBytes(), facts.crc32c()));
  }
}
