package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Delivery;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.defer.Deferrals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The state of a region, except its points in memory, as of one log index. Immutable, so that
 * readers can keep one while entries are applied.
 *
 * @param term of {@code index}
 * @param index the last entry it holds, {@link #NOTHING} before the first
 * @param lastDataIndex the last entry that changed points or schema, 0 for none
 * @param schema by device
 * @param schemaBytes the estimated heap of {@code schema} and {@code tags}
 * @param tags the schema's series by their tags
 * @param propertyJournal the order in which properties changed, for pipes that send them
 * @param receivedProperties the properties that pipes have brought
 * @param hidden deletions by series
 * @param typeChanges those of the existing series, by log index
 * @param appliedPositions last applied changeset by source
 * @param sourceProgress what each tracked source has delivered
 * @param horizons how far the senders are complete
 * @param quarantine series that pipes have quarantined, and rows that they send again
 * @param baselines by pipe number
 * @param deliveries by pipe number
 * @param deferrals what pipes have passed and send later, by pipe number
 * @param writes ids of the writes that were applied
 * @param reachedMs the latest time stamp written since the region has a series with a deadband
 *     (LOSS=SDT), {@link #NOTHING_REACHED} while it has none
 * @param droppedIndex log index at which its database was dropped, {@link #NOT_DROPPED} while it
 *     exists
 * @param unsentDrops files that were removed unsent, oldest first, at most {@link
 *     #UNSENT_DROPS_MAX}: the first sums up all before it
 * @param files by ascending end
 * @param orders the merges and removals that have yet to change the files
 */
public record RegionImage(
    long term,
    long index,
    long lastDataIndex,
    PersistentMap<String, DeviceSchema> schema,
    long schemaBytes,
    TagIndex tags,
    Samplings samplings,
    PropertyJournal propertyJournal,
    ReceivedProperties receivedProperties,
    Tombstones hidden,
    PersistentMap<Long, TypeChange> typeChanges,
    Map<Source, AppliedPosition> appliedPositions,
    Map<Source, SourceCheckpoint> checkpoints,
    Map<Source, SourceHistory> sourceHistories,
    PersistentMap<Source, SourceProgress> sourceProgress,
    SourceHorizons horizons,
    EpochHistory epochs,
    Quarantine quarantine,
    Map<Long, Baseline> baselines,
    Map<Long, Delivery> deliveries,
    Map<Long, Deferrals> deferrals,
    AppliedWrites writes,
    long reachedMs,
    long droppedIndex,
    List<UnsentDrop> unsentDrops,
    Removals removals,
    List<SealedFile> files,
    FileOrders orders) {

  private static final int UNSENT_DROPS_MAX = 64;

  /** The heap of a map entry and a change with short names. */
  private static final int TYPE_CHANGE_BYTES = 256;

  /** Index of the image before the first entry: the log begins at 0. */
  public static final long NOTHING = -1;

  /** Value of {@link #reachedMs} in a region without such a series. */
  public static final long NOTHING_REACHED = Long.MIN_VALUE;

  /** Value of {@link #droppedIndex} in a region whose database exists. */
  public static final long NOT_DROPPED = 0;

  public static final RegionImage EMPTY =
      new RegionImage(
          0,
          NOTHING,
          0,
          PersistentMap.empty(),
          0,
          TagIndex.EMPTY,
          Samplings.NONE,
          PropertyJournal.NOT_STARTED,
          ReceivedProperties.NONE,
          Tombstones.NONE,
          PersistentMap.empty(),
          Map.of(),
          Map.of(),
          Map.of(),
          PersistentMap.empty(),
          SourceHorizons.NONE,
          EpochHistory.EMPTY,
          Quarantine.EMPTY,
          Map.of(),
          Map.of(),
          Map.of(),
          AppliedWrites.NONE,
          NOTHING_REACHED,
          NOT_DROPPED,
          List.of(),
          Removals.NONE,
          List.of(),
          FileOrders.NONE);

  public RegionImage replay(List<? extends Change> changes) {
    RegionImage image = this;
    List<Change.PointsHidden> ofDevice = new ArrayList<>();
    for (Change change : changes) {
      // A manifest of 0.2.0 has a change for each deleted series; copy a device once for all of
      // them.
      if (change instanceof Change.PointsHidden points) {
        if (!ofDevice.isEmpty() && !ofDevice.get(0).device().equals(points.device())) {
          image = image.withDeletions(ofDevice);
          ofDevice.clear();
        }
        ofDevice.add(points);
      } else {
        image = image.replay(change);
      }
    }
    return ofDevice.isEmpty() ? image : image.withDeletions(ofDevice);
  }

  public RegionImage replay(Change change) {
    if (change instanceof Change.SeriesAdded added) {
      return withDevice(extended(added)).withSamplingFitted(added.device());
    } else if (change instanceof Change.SeriesRemoved removed) {
      DeviceSchema rest = schema.get(removed.device()).without(removed.measurements());
      ReceivedProperties received =
          receivedProperties.without(removed.device(), removed.measurements());
      return withTagsOf(rest, removed.measurements())
          .withDevice(rest)
          .withSamplingFitted(removed.device())
          .withReceived(received)
          .withoutTypeChanges(removed)
          .withoutOutages(removed);
    } else if (change instanceof Change.TypeChanged changed) {
      return with(copy -> copy.typeChanges = typeChanges.with(changed.index(), changed.change()));
    } else if (change instanceof Change.PropertiesSet set) {
      DeviceSchema device = schema.get(set.device()).with(set.measurement(), set.properties());
      return withTagsOf(device, List.of(set.measurement())).withDevice(device);
    } else if (change instanceof Change.SamplingSet set) {
      return withSampling(set);
    } else if (change instanceof Change.PropertyJournalStarted) {
      return with(copy -> copy.propertyJournal = propertyJournal.start());
    } else if (change instanceof Change.PropertiesRevised revised) {
      return with(copy -> copy.propertyJournal = propertyJournal.with(revised.revision()));
    } else if (change instanceof Change.PropertySourcesSet set) {
      return withReceived(receivedProperties.with(set.series(), set.sources()));
    } else if (change instanceof Change.PropertyPositionSet set) {
      return withReceived(receivedProperties.with(set.source(), set.position()));
    } else if (change instanceof Change.PointsHidden points) {
      return withDeletions(List.of(points));
    } else if (change instanceof Change.DeviceWritten written) {
      DeviceSchema device = schema.get(written.device());
      return withDevice(device.writtenFrom(written.origin()));
    } else if (change instanceof Change.AppliedPositionSet set) {
      return withAppliedPositions(replaced(appliedPositions, set.source(), set.position()));
    } else if (change instanceof Change.CheckpointSet set) {
      return withCheckpoints(replaced(checkpoints, set.checkpoint().source(), set.checkpoint()));
    } else if (change instanceof Change.CheckpointRemoved removed) {
      return withCheckpoints(replaced(checkpoints, removed.source(), null));
    } else if (change instanceof Change.SourceHistorySet set) {
      return with(
          copy -> copy.sourceHistories = replaced(sourceHistories, set.source(), set.history()));
    } else if (change instanceof Change.SourceProgressSet set) {
      return with(
          copy ->
              copy.sourceProgress = sourceProgress.with(set.progress().source(), set.progress()));
    } else if (change instanceof Change.HorizonSet set) {
      return with(copy -> copy.horizons = horizons.with(set.horizon()));
    } else if (change instanceof Change.TimesRecovered recovered) {
      return with(copy -> copy.horizons = horizons.with(recovered.recovery()));
    } else if (change instanceof Change.LeaderBegan leader) {
      return withEpochHistory(epochs.with(leader.firstIndex(), leader.number()));
    } else if (change instanceof Change.SeriesQuarantined held) {
      return withQuarantine(
          quarantine.with(
              held.pipeNumber(), held.series().stream().map(this::sharingNames).toList()));
    } else if (change instanceof Change.ResendAsked asked) {
      return withQuarantine(quarantine.with(asked.pipeNumber(), asked.resend()));
    } else if (change instanceof Change.SelectionStepAdded added) {
      return withQuarantine(quarantine.with(added.pipeNumber(), added.step()));
    } else if (change instanceof Change.BaselineSet set) {
      return withBaseline(set.pipeNumber(), set.baseline());
    } else if (change instanceof Change.DeliverySet set) {
      return withDelivery(set.pipeNumber(), set.delivery());
    } else if (change instanceof Change.DeferralsSet set) {
      return withDeferrals(set.pipeNumber(), set.deferrals());
    } else if (change instanceof Change.PipeForgotten forgotten) {
      return withQuarantine(quarantine.without(forgotten.pipeNumber()))
          .withBaseline(forgotten.pipeNumber(), null)
          .withDelivery(forgotten.pipeNumber(), null)
          .withDeferrals(forgotten.pipeNumber(), null);
    } else if (change instanceof Change.WritesApplied applied) {
      return with(copy -> copy.writes = applied.writes());
    } else if (change instanceof Change.TimesReached reached) {
      return with(copy -> copy.reachedMs = reached.lastMs());
    } else if (change instanceof Change.DatabaseDropped dropped) {
      return droppedAt(dropped.index());
    } else if (change instanceof Change.UnsentDropped unsent) {
      return withUnsentDrop(unsent.drop());
    } else if (change instanceof Change.RemovalsRecorded recorded) {
      return with(
          copy -> {
            copy.removals = removals.with(recorded.added(), key -> series(key).isPresent());
            copy.horizons =
                horizons.afterLossOf(recorded.added().ownLosses().map(Loss::times).toList());
          });
    } else if (change instanceof Change.FileAdded added) {
      return withAddedFiles(List.of(added.file()));
    } else if (change instanceof Change.FilesMerged merge) {
      return withFiles(replaced(merge.ends(), merge.merged()));
    } else if (change instanceof Change.OrdersSet set) {
      return withOrders(set.orders());
    } else if (change instanceof Change.Advanced advanced) {
      return at(advanced.term(), advanced.index(), advanced.lastDataIndex());
    }
    throw new IllegalArgumentException("unknown change " + change);
  }

  /** Returns the estimated heap of the schema, including the deletions of its series. */
  public long schemaHeapBytes() {
    return schemaBytes
        + samplings.heapBytes()
        + hidden.heapBytes()
        + quarantine.heapBytes()
        + (long) TYPE_CHANGE_BYTES * typeChanges.size()
        + propertyJournal.heapBytes()
        + receivedProperties.heapBytes();
  }

  /** Returns whether the region holds state that must be removed when the pipe is dropped. */
  public boolean knowsPipe(long pipeNumber) {
    return baselines.containsKey(pipeNumber)
        || deliveries.containsKey(pipeNumber)
        || deferrals.containsKey(pipeNumber)
        || quarantine.pipes().contains(pipeNumber);
  }

  /**
   * Returns the index up to which a pipe is known to apply deletions to the points that it sends.
   *
   * @param deletions whether the pipe has SyncDelOp
   */
  public long deletedUpTo(long pipeNumber, boolean deletions) {
    return deletions
        ? Long.MAX_VALUE
        : baselines.getOrDefault(pipeNumber, Baseline.NONE).certainIndex();
  }

  /** Returns the log index of the newest deletion, or 0. */
  public long lastDeletion() {
    return hidden.lastIndex();
  }

  /** Replaces the names that were decoded from a log or a manifest with the schema's strings. */
  private QuarantinedSeries sharingNames(QuarantinedSeries one) {
    DeviceSchema device = schema.get(one.key().device());
    SeriesSpec spec = device == null ? null : device.spec(one.key().measurement());
    return new QuarantinedSeries(
        spec == null ? one.key() : new SeriesKey(device.device(), spec.measurement()),
        one.sinceIndex(),
        one.rejoinIndex(),
        one.sinceMs(),
        one.reason(),
        one.discardedTo());
  }

  private DeviceSchema extended(Change.SeriesAdded added) {
    DeviceSchema now = schema.get(added.device());
    return now == null
        ? DeviceSchema.of(added.device(), added.aligned(), added.specs())
        : now.with(added.specs());
  }

  private List<SealedFile> replaced(List<Long> ends, List<SealedFile> added) {
    Set<Long> gone = Set.copyOf(ends);
    List<SealedFile> now = new ArrayList<>(files.size() + added.size());
    for (SealedFile file : files) {
      if (!gone.contains(file.end())) {
        now.add(file);
      }
    }
    now.addAll(added);
    now.sort(Comparator.comparingLong(SealedFile::end));
    return List.copyOf(now);
  }

  private static <K, V> Map<K, V> replaced(Map<K, V> map, K key, V value) {
    Map<K, V> copy = new HashMap<>(map);
    if (value == null) {
      copy.remove(key);
    } else {
      copy.put(key, value);
    }
    return Map.copyOf(copy);
  }

  /** The first file whose end is above {@code after}. */
  public Optional<SealedFile> firstFileAfter(long after) {
    int from = 0;
    int to = files.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (files.get(middle).end() > after) {
        to = middle;
      } else {
        from = middle + 1;
      }
    }
    return from < files.size() ? Optional.of(files.get(from)) : Optional.empty();
  }

  /** Series that any pattern matches, by path or alias, ordered by key. */
  public List<SeriesInfo> series(List<PathPattern> patterns) {
    if (patterns.stream().anyMatch(PathPattern::hasWildcard)) {
      return SeriesSearch.matching(schema, patterns);
    }
    Map<SeriesKey, SeriesInfo> found = new TreeMap<>();
    for (PathPattern path : patterns) {
      find(path).ifPresent(info -> found.put(info.key(), info));
    }
    return List.copyOf(found.values());
  }

  /** Lists the matching series within the meter. The filter may be null. */
  public List<SeriesInfo> listSeries(
      List<PathPattern> patterns, TagFilter filter, ListingMeter meter) throws StatusException {
    if (filter == null) {
      return patterns.stream().anyMatch(PathPattern::hasWildcard)
          ? SeriesSearch.matching(schema, patterns, meter)
          : series(patterns);
    }
    List<SeriesInfo> found = new ArrayList<>();
    for (SeriesKey key : tags.matching(filter)) {
      Optional<SeriesInfo> series =
          series(key).filter(info -> patterns.stream().anyMatch(info::matchedBy));
      if (series.isPresent()) {
        meter.reserve(key.device(), 1);
        found.add(series.get());
      }
    }
    found.sort(Comparator.comparing(SeriesInfo::key));
    return found;
  }

  private Optional<SeriesInfo> find(PathPattern path) {
    List<String> nodes = path.nodes();
    if (nodes.size() < 2) {
      return Optional.empty();
    }
    String device = String.join(".", nodes.subList(0, nodes.size() - 1));
    return named(new SeriesKey(device, nodes.get(nodes.size() - 1)));
  }

  /** The series with that measurement or alias. */
  Optional<SeriesInfo> named(SeriesKey name) {
    DeviceSchema device = schema.get(name.device());
    return device == null
        ? Optional.empty()
        : series(new SeriesKey(name.device(), device.measurement(name.measurement())));
  }

  public Optional<SeriesInfo> series(SeriesKey key) {
    DeviceSchema device = schema.get(key.device());
    SeriesSpec spec = device == null ? null : device.spec(key.measurement());
    return spec == null ? Optional.empty() : Optional.of(device.info(spec));
  }

  /** Replaces a device, or removes it if it has no series left. */
  private RegionImage withDevice(DeviceSchema now) {
    DeviceSchema before = schema.get(now.device());
    boolean removed = now.specs().isEmpty();
    long grownBytes = (removed ? 0 : now.heapBytes()) - (before == null ? 0 : before.heapBytes());
    return with(
        copy -> {
          copy.schema = removed ? schema.without(now.device()) : schema.with(now.device(), now);
          copy.schemaBytes += grownBytes;
        });
  }

  private RegionImage withSampling(Change.SamplingSet set) {
    DeviceSchema device = schema.get(set.device());
    Samplings now = samplings.with(set, device == null ? SpecTable.EMPTY : device.specs());
    RegionImage image = with(copy -> copy.samplings = now);
    return device == null ? image : image.withDevice(device.with(now.of(set.device())));
  }

  /** Adapts the sampling of a device to series that were added or removed. */
  private RegionImage withSamplingFitted(String device) {
    return samplings.tables().containsKey(device)
        ? withSampling(new Change.SamplingSet(device, List.of(), SamplingLayers.NONE))
        : this;
  }

  /** Updates the tag index for the changed series of a device. */
  private RegionImage withTagsOf(DeviceSchema now, List<String> measurements) {
    DeviceProperties before = schema.get(now.device()).properties();
    TagIndex all = tags.replaced(now.device(), measurements, before, now.properties());
    return all == tags ? this : with(copy -> copy.tags = all);
  }

  private RegionImage withoutOutages(Change.SeriesRemoved removed) {
    return removed.measurements().stream()
            .anyMatch(name -> removals.outages().containsKey(new SeriesKey(removed.device(), name)))
        ? replay(new Change.RemovalsRecorded(Removals.NONE))
        : this;
  }

  private RegionImage withoutTypeChanges(Change.SeriesRemoved removed) {
    return with(
        copy ->
            typeChanges.forEach(
                (at, change) -> {
                  if (change.device().equals(removed.device())
                      && removed.measurements().contains(change.spec().measurement())) {
                    copy.typeChanges = copy.typeChanges.without(at);
                  }
                }));
  }

  private RegionImage withReceived(ReceivedProperties now) {
    return with(copy -> copy.receivedProperties = now);
  }

  private RegionImage withDeletions(List<Change.PointsHidden> ofDevice) {
    List<Long> bounds = new ArrayList<>(quarantine.deletionBounds());
    baselines.values().forEach(baseline -> bounds.add(baseline.certainIndex()));
    bounds.addAll(orders.deletionBounds());
    Tombstones now = hidden.with(ofDevice, bounds);
    return with(copy -> copy.hidden = now);
  }

  private RegionImage withAppliedPositions(Map<Source, AppliedPosition> now) {
    return with(copy -> copy.appliedPositions = now);
  }

  private RegionImage withCheckpoints(Map<Source, SourceCheckpoint> now) {
    return with(copy -> copy.checkpoints = now);
  }

  private RegionImage withEpochHistory(EpochHistory now) {
    return with(copy -> copy.epochs = now);
  }

  private RegionImage withQuarantine(Quarantine now) {
    return with(copy -> copy.quarantine = now);
  }

  private RegionImage withBaseline(long pipeNumber, Baseline now) {
    return with(copy -> copy.baselines = replaced(baselines, pipeNumber, now));
  }

  private RegionImage withDelivery(long pipeNumber, Delivery now) {
    return with(copy -> copy.deliveries = replaced(deliveries, pipeNumber, now));
  }

  private RegionImage withDeferrals(long pipeNumber, Deferrals now) {
    return with(copy -> copy.deferrals = replaced(deferrals, pipeNumber, now));
  }

  public Deferrals deferralsOf(long pipeNumber) {
    return deferrals.getOrDefault(pipeNumber, Deferrals.NONE);
  }

  /** Returns this image with further files. */
  public RegionImage withAddedFiles(List<SealedFile> added) {
    return withFiles(replaced(List.of(), added));
  }

  /** This image with other files. */
  public RegionImage withFiles(List<SealedFile> now) {
    return with(copy -> copy.files = now);
  }

  /** Returns this image for a cluster with another ID. */
  public RegionImage forNewSender() {
    return with(copy -> copy.removals = removals.forNewSender());
  }

  /** Returns this image with other pending orders. */
  public RegionImage withOrders(FileOrders now) {
    return with(copy -> copy.orders = now);
  }

  private RegionImage at(long newTerm, long newIndex, long newLastDataIndex) {
    return with(
        copy -> {
          copy.term = newTerm;
          copy.index = newIndex;
          copy.lastDataIndex = newLastDataIndex;
        });
  }

  private RegionImage withUnsentDrop(UnsentDrop drop) {
    List<UnsentDrop> all = new ArrayList<>(unsentDrops);
    all.add(drop);
    if (all.size() > UNSENT_DROPS_MAX) {
      UnsentDrop oldest = all.remove(0);
      all.set(0, oldest.summedUp(all.get(0)));
    }
    return with(
        copy -> {
          copy.unsentDrops = List.copyOf(all);
          copy.horizons = horizons.afterLossOf(List.of(drop.times()));
        });
  }

  private RegionImage droppedAt(long dropped) {
    return with(copy -> copy.droppedIndex = dropped);
  }

  private RegionImage with(Consumer<Copy> change) {
    Copy copy = new Copy(this);
    change.accept(copy);
    return copy.image();
  }

  public boolean dropped() {
    return droppedIndex != NOT_DROPPED;
  }

  /** A mutable copy of an image, for replacing some of its parts. */
  private static final class Copy {
    private long term;
    private long index;
    private long lastDataIndex;
    private PersistentMap<String, DeviceSchema> schema;
    private long schemaBytes;
    private TagIndex tags;
    private Samplings samplings;
    private PropertyJournal propertyJournal;
    private ReceivedProperties receivedProperties;
    private Tombstones hidden;
    private PersistentMap<Long, TypeChange> typeChanges;
    private Map<Source, AppliedPosition> appliedPositions;
    private Map<Source, SourceCheckpoint> checkpoints;
    private Map<Source, SourceHistory> sourceHistories;
    PersistentMap<Source, SourceProgress> sourceProgress;
    private SourceHorizons horizons;
    private EpochHistory epochs;
    private Quarantine quarantine;
    private Map<Long, Baseline> baselines;
    private Map<Long, Delivery> deliveries;
    Map<Long, Deferrals> deferrals;
    private AppliedWrites writes;
    private long reachedMs;
    private long droppedIndex;
    private List<UnsentDrop> unsentDrops;
    private Removals removals;
    private List<SealedFile> files;
    private FileOrders orders;

    Copy(RegionImage image) {
      term = image.term;
      index = image.index;
      lastDataIndex = image.lastDataIndex;
      schema = image.schema;
      schemaBytes = image.schemaBytes;
      tags = image.tags;
      samplings = image.samplings;
      propertyJournal = image.propertyJournal;
      receivedProperties = image.receivedProperties;
      hidden = image.hidden;
      typeChanges = image.typeChanges;
      appliedPositions = image.appliedPositions;
      checkpoints = image.checkpoints;
      sourceHistories = image.sourceHistories;
      sourceProgress = image.sourceProgress;
      horizons = image.horizons;
      epochs = image.epochs;
      quarantine = image.quarantine;
      baselines = image.baselines;
      deliveries = image.deliveries;
      deferrals = image.deferrals;
      writes = image.writes;
      reachedMs = image.reachedMs;
      droppedIndex = image.droppedIndex;
      unsentDrops = image.unsentDrops;
      removals = image.removals;
      files = image.files;
      orders = image.orders;
    }

    RegionImage image() {
      return new RegionImage(
          term,
          index,
          lastDataIndex,
          schema,
          schemaBytes,
          tags,
          samplings,
          propertyJournal,
          receivedProperties,
          hidden,
          typeChanges,
          appliedPositions,
          checkpoints,
          sourceHistories,
          sourceProgress,
          horizons,
          epochs,
          quarantine,
          baselines,
          deliveries,
          deferrals,
          writes,
          reachedMs,
          droppedIndex,
          unsentDrops,
          removals,
          files,
          orders);
    }
  }

  /** Returns the index up to which a pipe is recorded to have delivered to this receiver, or 0. */
  public long recordedDelivery(long pipeNumber, UUID receiver) {
    Delivery delivery = deliveries().get(pipeNumber);
    return delivery != null && delivery.receiver().equals(receiver) ? delivery.index() : 0;
  }
}
