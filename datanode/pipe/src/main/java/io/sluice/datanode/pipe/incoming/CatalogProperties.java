package io.sluice.datanode.pipe.incoming;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.SeriesSlot;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.common.time.Sampling;
import io.sluice.datanode.pipe.outgoing.PropertyBatchBytes;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetProperties;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the tags, attributes and aliases of one source in the regions of a database. */
record CatalogProperties(ClusterRegions regions, TargetCalls calls, Source source, String database)
    implements TargetProperties {

  @Override
  public Map<UUID, PropertyState> states() throws TargetUnavailableException {
    if (!regions.features().supports(Feature.REPLICATED_PROPERTIES)) {
      throw new TargetUnavailableException(
          regions.features().rejection(Feature.REPLICATED_PROPERTIES));
    }
    Map<UUID, PropertyState> states = new LinkedHashMap<>();
    for (RegionAccess region : targets()) {
      states.put(region.id(), new RoutedTarget(region, calls).syncState(source).properties());
    }
    return states;
  }

  private List<RegionAccess> targets() throws TargetUnavailableException {
    try {
      return regions.regions(database);
    } catch (StatusException e) {
      throw new TargetUnavailableException("database " + database + ": " + e.getMessage(), e);
    }
  }

  @Override
  public Batch decode(ByteBuffer content) throws CorruptChangesetException {
    try {
      PropertyBatchBytes.Content batch = PropertyBatchBytes.decode(content);
      batch.updates().forEach(this::validate);
      batch.samplings().forEach(update -> validate(update.device(), update.measurements()));
      return new Updates(this, batch);
    } catch (IOException | IllegalArgumentException e) {
      throw new CorruptChangesetException("a batch was rejected because " + e.getMessage(), e);
    }
  }

  private void validate(String device, List<String> measurements) {
    if (!(device + ".").startsWith(database + ".")) {
      throw new IllegalArgumentException(device + " is not in the database " + database);
    }
    PathPattern.split(device).forEach(CatalogProperties::requireNode);
    measurements.forEach(CatalogProperties::requireNode);
  }

  private void validate(PropertyUpdate update) {
    validate(update.series().device(), List.of(update.series().spec().measurement()));
    for (PropertyLayer layer : update.layers()) {
      if (layer.properties().alias() != null) {
        requireNode(layer.properties().alias());
      }
    }
  }

  private static void requireNode(String name) {
    boolean quoted = name.length() > 2 && name.startsWith("`") && name.endsWith("`");
    if (PathPattern.split(name).size() != 1 || !(quoted || PathPattern.plain(name))) {
      throw new IllegalArgumentException(name + " is not a legal node of a path");
    }
  }

  /** Every region gets an entry, even without series, so that its position advances. */
  private List<SeriesConflict> load(
      PropertyBatchBytes.Content batch, Map<UUID, PropertyState> expect, PropertyPosition set)
      throws TargetUnavailableException {
    if (set.equals(PropertyPosition.NONE)) {
      // A region would take it for a restore, and create series that no privilege was checked for.
      throw new TargetUnavailableException("a batch of properties has no position");
    }
    List<RegionAccess> targets = targets();
    if (!targets.stream().map(RegionAccess::id).allMatch(expect::containsKey)) {
      throw new TargetUnavailableException("the regions of " + database + " have changed");
    }
    int slots = regions.catalog().getSeriesSlotNum();
    Function<String, Integer> targetOf = device -> SeriesSlot.of(device, slots) % targets.size();
    Map<Integer, List<PropertyUpdate>> updates =
        batch.updates().stream()
            .collect(Collectors.groupingBy(one -> targetOf.apply(one.series().device())));
    Map<Integer, List<SamplingUpdate>> samplings =
        batch.samplings().stream()
            .collect(Collectors.groupingBy(one -> targetOf.apply(one.device())));
    List<SeriesConflict> conflicts = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      RegionAccess region = targets.get(i);
      PropertyPosition position = expect.get(region.id()).position();
      var entry =
          new LogEntry.LoadProperties(
              source,
              position,
              set,
              updates.getOrDefault(i, List.of()),
              samplings.getOrDefault(i, List.of()));
      ApplyResult result = new RoutedTarget(region, calls).propose(entry);
      if (result instanceof ApplyResult.Conflicts rejected) {
        conflicts.addAll(rejected.conflicts());
      } else if (result instanceof ApplyResult.Refused refused) {
        throw new TargetUnavailableException("region " + region.id() + ": " + refused.message());
      }
    }
    return conflicts;
  }

  private record Updates(CatalogProperties target, PropertyBatchBytes.Content batch)
      implements Batch {
    @Override
    public List<DeviceSeries> series() {
      Stream<DeviceSeries> described =
          batch.updates().stream()
              .filter(update -> !update.layers().isEmpty())
              .map(update -> update.series().key())
              .map(key -> new DeviceSeries(key.device(), List.of(key.measurement())));
      Stream<DeviceSeries> sampled =
          batch.samplings().stream()
              .filter(update -> !update.sampling().equals(Sampling.UNDECIDED))
              .map(update -> new DeviceSeries(update.device(), update.measurements()));
      return Stream.concat(described, sampled).toList();
    }

    @Override
    public List<SeriesConflict> load(Map<UUID, PropertyState> expect, PropertyPosition set)
        throws TargetUnavailableException {
      return target.load(batch, expect, set);
    }
  }
}
