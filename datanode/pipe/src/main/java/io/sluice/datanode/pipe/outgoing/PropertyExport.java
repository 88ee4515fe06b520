package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.OmittedSeries;
import io.sluice.storage.region.image.PropertyJournal.Revision;
import io.sluice.storage.region.image.PropertyMerge;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SamplingTable;
import io.sluice.storage.region.image.Samplings;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Builds the batches of tags, attributes, aliases and sampling that a pipe sends of a region.
 *
 * <p>A receiver that is too old for the sampling passes its revisions too. Its position then has a
 * negated pipe number, by which the sender recognizes after the upgrade that it must repeat them.
 */
final class PropertyExport {
  /** A batch ends after this many characters, so that it delays points only briefly. */
  private static final int BATCH_CHARS = 32 << 10;

  private PropertyExport() {}

  /** Returns whether a receiver has passed revisions of the sampling without storing them. */
  static boolean missedSampling(List<PropertyPosition> received, Wanted wanted) {
    return received.stream().anyMatch(one -> one.pipeNumber() == -wanted.pipeNumber());
  }

  /**
   * Returns the current state of the next series that were revised after the receiver's position
   * and up to a log index, or nothing if there are none.
   *
   * @param withSampling whether the receiver accepts the sampling. If it has {@linkplain
   *     #missedSampling missed} some, the caller must have revised all of it.
   */
  static Optional<Frame.Properties> next(
      RegionImage image,
      List<PropertyPosition> received,
      long upToIndex,
      boolean withSampling,
      Wanted wanted)
      throws IOException {
    // While an insert is being applied, its revisions precede the image's index.
    long logIndex = Math.max(image.index(), image.propertyJournal().last().logIndex());
    long pipe = wanted.pipeNumber();
    long after =
        received.stream()
            .mapToLong(one -> one.revisionFor(pipe, image.epochs(), logIndex))
            .min()
            .orElse(0);
    List<Revision> due = dueRevisions(image, after, upToIndex, wanted);
    boolean missed = missedSampling(received, wanted);
    if (due.isEmpty() && !(missed && withSampling)) {
      return Optional.empty();
    }
    OmittedSeries quarantined = image.quarantine().of(pipe);
    PatternSet selected = wanted.scope().selection().series();
    Predicate<SeriesKey> sent = key -> !quarantined.holds(key) && selected.matches(key.path());
    List<PropertyUpdate> updates = new ArrayList<>();
    List<SamplingUpdate> samplings = new ArrayList<>();
    for (Revision revision : due) {
      SeriesKey key = revision.series();
      if (Samplings.isPart(key)) {
        missed = true;
        samplings.addAll(withSampling ? samplings(image, key, sent, wanted) : List.of());
      } else if (wanted.scope().syncProperties() && sent.test(key)) {
        image.series(key).ifPresent(series -> updates.add(update(image, series, wanted)));
      }
    }
    Revision last = due.isEmpty() ? null : due.get(due.size() - 1);
    ByteBuffer content =
        PropertyBatchBytes.encode(
            new PropertyBatchBytes.Content(updates, SamplingUpdate.combined(samplings)));
    if (content.remaining() > Frame.Properties.CONTENT_BYTES_MAX) {
      throw new IOException("the alias of " + last.series().path() + " is too long. Shorten it");
    }
    var position =
        new PropertyPosition(
            missed && !withSampling ? -pipe : pipe,
            last == null ? after : last.number(),
            logIndex,
            image.epochs().numberAt(logIndex));
    return Optional.of(new Frame.Properties(position, content));
  }

  /** The sampling overtakes a backlog of points, but not a deletion that could withdraw it. */
  private static List<Revision> dueRevisions(
      RegionImage image, long after, long upToIndex, Wanted wanted) {
    List<Revision> due = new ArrayList<>();
    long chars = 0;
    for (Map.Entry<Long, Revision> entry : image.propertyJournal().revisions().from(after + 1)) {
      Revision revision = entry.getValue();
      SeriesKey key = revision.series();
      boolean overtakes =
          (Samplings.isPart(key) || !wanted.scope().syncProperties())
              && image.lastDeletion() <= upToIndex;
      if ((revision.logIndex() > upToIndex && !overtakes) || chars >= BATCH_CHARS) {
        break;
      }
      due.add(revision);
      chars += key.path().length();
      chars +=
          Samplings.isPart(key)
              ? image.samplings().measurementsOf(key).stream().mapToLong(String::length).sum()
              : image.series(key).map(PropertyExport::chars).orElse(0L);
    }
    return due;
  }

  private static List<SamplingUpdate> samplings(
      RegionImage image, SeriesKey part, Predicate<SeriesKey> sent, Wanted wanted) {
    SamplingTable table = image.samplings().of(part.device());
    DeviceSchema device = image.schema().get(part.device());
    boolean writtenHere = device != null && device.origins().contains(DeviceSchema.HERE);
    String target = wanted.scope().prefix().map(part.device());
    return image.samplings().measurementsOf(part).stream()
        .filter(name -> sent.test(new SeriesKey(part.device(), name)))
        .map(
            name ->
                table.of(name).sentTo(wanted.receiver(), new SeriesKey(target, name), writtenHere))
        .toList();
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
