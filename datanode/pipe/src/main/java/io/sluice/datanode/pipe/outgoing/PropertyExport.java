package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.image.OmittedSeries;
import io.sluice.storage.region.image.PropertyJournal.Revision;
import io.sluice.storage.region.image.PropertyMerge;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the batches of tags, attributes and aliases that a pipe sends of a region. */
final class PropertyExport {
  /** A batch ends after this many characters, so that it delays points only briefly. */
  private static final int BATCH_CHARS = 32 << 10;

  private PropertyExport() {}

  /**
   * Returns the current properties of the next series that were revised after the receiver's
   * position and up to a log index, or nothing if there are none.
   */
  static Optional<Frame.Properties> next(
      RegionImage image, List<PropertyPosition> received, long upToIndex, Wanted wanted)
      throws IOException {
    // While an insert is being applied, its revisions precede the image's index.
    long logIndex = Math.max(image.index(), image.propertyJournal().last().logIndex());
    long after =
        received.stream()
            .mapToLong(one -> one.revisionFor(wanted.pipeNumber(), image.epochs(), logIndex))
            .min()
            .orElse(0);
    List<Revision> due = dueRevisions(image, after, upToIndex);
    if (due.isEmpty()) {
      return Optional.empty();
    }
    OmittedSeries quarantined = image.quarantine().of(wanted.pipeNumber());
    PatternSet selected = wanted.scope().selection().series();
    List<PropertyUpdate> updates =
        due.stream()
            .map(Revision::series)
            .filter(key -> !quarantined.holds(key) && selected.matches(key.path()))
            .flatMap(key -> image.series(key).stream())
            .map(series -> update(image, series, wanted))
            .toList();
    Revision last = due.get(due.size() - 1);
    ByteBuffer content = PropertyBatchBytes.encode(updates);
    if (content.remaining() > Frame.Properties.CONTENT_BYTES_MAX) {
      throw new IOException("the alias of " + last.series().path() + " is too long. Shorten it");
    }
    long epoch = image.epochs().numberAt(logIndex);
    var position = new PropertyPosition(wanted.pipeNumber(), last.number(), logIndex, epoch);
    return Optional.of(new Frame.Properties(position, content));
  }

  private static List<Revision> dueRevisions(RegionImage image, long after, long upToIndex) {
    List<Revision> due = new ArrayList<>();
    long chars = 0;
    for (Map.Entry<Long, Revision> entry : image.propertyJournal().revisions().from(after + 1)) {
      Revision revision = entry.getValue();
      if (revision.logIndex() > upToIndex || chars >= BATCH_CHARS) {
        break;
      }
      due.add(revision);
      chars += revision.series().path().length();
      chars += image.series(revision.series()).map(PropertyExport::chars).orElse(0L);
    }
    return due;
  }

  private static long chars(SeriesInfo series) {
    String alias = series.properties().alias();
    return series.properties().length() + (alias == null ? 0 : alias.length());
  }

  private static PropertyUpdate update(RegionImage image, SeriesInfo series, Wanted wanted) {
    List<PropertyLayer> layers =
        PropertyMerge.layers(image, series).stream()
            .filter(layer -> !layer.route().passes(wanted.receiver()))
            .toList();
    String device = wanted.scope().prefix().map(series.device());
    return new PropertyUpdate(new SeriesInfo(device, series.aligned(), series.spec()), layers);
  }
}
