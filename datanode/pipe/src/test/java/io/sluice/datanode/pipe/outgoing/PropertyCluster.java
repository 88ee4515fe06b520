package io.sluice.datanode.pipe.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.ReplicatedPropertyRules;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** A cluster that is reduced to the image of one region, for tests of replicated properties. */
final class PropertyCluster {
  static final String DEVICE = "root.x.d";

  Source source = new Source(UUID.randomUUID(), UUID.randomUUID());
  RegionImage image = RegionImage.EMPTY;
  PipeScope scope = new PipeScope(PipeScope.from(0).selection(), PipeScope.from(0).prefix(), true);
  boolean acceptsSampling = true;
  long pipeNumber = 1;

  PropertyCluster() {
    newLeader();
  }

  void newLeader() {
    apply(new LogEntry.NewLeader(UUID.randomUUID().getMostSignificantBits()));
  }

  ApplyResult tryApply(LogEntry entry) {
    long index = Math.max(1, image.index() + 1);
    EntryRules.Decision decision = ReplicatedPropertyRules.decide(image, index, entry);
    image = image.replay(decision.changes()).replay(new Change.Advanced(1, index, index));
    return decision.result();
  }

  void apply(LogEntry entry) {
    assertThat(tryApply(entry)).isInstanceOf(ApplyResult.Applied.class);
  }

  static SeriesInfo series(String name) {
    var spec = new SeriesSpec(name, TSDataType.INT64, TSEncoding.PLAIN, CompressionType.LZ4);
    return new SeriesInfo(DEVICE, false, spec);
  }

  void create(String name, String alias, Map<String, String> tags) {
    var properties = new SeriesProperties(alias, tags, Map.of(), Map.of());
    apply(new LogEntry.CreateSeries(List.of(series(name).with(properties)), false));
  }

  void alter(String name, PropertyChange change) {
    apply(new LogEntry.AlterSeries(new SeriesKey(DEVICE, name), change));
  }

  void tag(String name, String key, String value) {
    alter(name, new PropertyChange.Upsert(null, Map.of(key, value), Map.of()));
  }

  void drop(String name, String key) {
    alter(name, new PropertyChange.Drop(List.of(key)));
  }

  void alias(String name, String alias) {
    alter(name, new PropertyChange.Upsert(alias, Map.of(), Map.of()));
  }

  SeriesProperties properties(String name) {
    return image.series(new SeriesKey(DEVICE, name)).orElseThrow().properties();
  }

  Map<String, String> tags(String name) {
    return properties(name).tags();
  }

  String warningFor(PropertyCluster sender) {
    return image.receivedProperties().state(sender.source).warning();
  }

  /** Returns the entry for the receiver's next batch of the changes up to a log index. */
  Optional<LogEntry.LoadProperties> batchFor(PropertyCluster receiver, long upToIndex)
      throws IOException {
    PropertyPosition position = receiver.image.receivedProperties().state(source).position();
    var wanted = new Wanted(pipeNumber, scope, true, receiver.source.clusterId());
    if (receiver.acceptsSampling && PropertyExport.missedSampling(List.of(position), wanted)) {
      apply(new LogEntry.ResendSampling());
    }
    Optional<Frame.Properties> batch =
        PropertyExport.next(image, List.of(position), upToIndex, receiver.acceptsSampling, wanted);
    if (batch.isEmpty()) {
      return Optional.empty();
    }
    PropertyBatchBytes.Content content = PropertyBatchBytes.decode(batch.get().content());
    return Optional.of(
        new LogEntry.LoadProperties(
            source, position, batch.get().position(), content.updates(), content.samplings()));
  }

  /** Sends all changes, and returns the names of the series that crossed the link. */
  List<String> sendTo(PropertyCluster receiver) throws IOException {
    apply(new LogEntry.StartPropertyJournal());
    List<String> sent = new ArrayList<>();
    for (var batch = batchFor(receiver, Long.MAX_VALUE);
        batch.isPresent();
        batch = batchFor(receiver, Long.MAX_VALUE)) {
      receiver.apply(batch.get());
      batch.get().updates().forEach(update -> sent.add(update.series().spec().measurement()));
    }
    return sent;
  }
}
