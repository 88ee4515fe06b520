package io.sluice.storage.region.image;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.PropertySources.Received;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Collects the changes of one log entry in a region with received properties. Each step sees the
 * image that the earlier steps have produced.
 */
final class PropertyDraft {
  private final List<Change> changes = new ArrayList<>();
  private RegionImage image;

  PropertyDraft(RegionImage image) {
    this.image = image;
  }

  RegionImage image() {
    return image;
  }

  List<Change> changes() {
    return changes;
  }

  void apply(List<Change> more) {
    image = image.replay(more);
    changes.addAll(more);
  }

  /** Replaces what a cluster has sent for an existing series. */
  void receive(Source source, PropertyUpdate update) {
    SeriesKey key = update.series().key();
    PropertySources before = PropertyMerge.sources(image, image.series(key).orElseThrow());
    Set<Received> arrived = new LinkedHashSet<>();
    for (PropertyLayer layer : update.layers()) {
      Route route = layer.route().then(source.clusterId());
      arrived.add(new Received(source, new PropertyLayer(route, layer.properties())));
    }
    // Unchanged layers keep their rank. Otherwise clusters in a ring could flip ties forever.
    List<Received> kept =
        before
            .without(
                one ->
                    one.source().clusterId().equals(source.clusterId()) && !arrived.contains(one))
            .received();
    kept.forEach(arrived::remove);
    List<Received> received = new ArrayList<>(arrived);
    received.addAll(kept);
    if (!received.equals(before.received())) {
      merge(key, new PropertySources(before.own(), received, null));
    }
  }

  /**
   * Adds the properties of an existing series from a backup. They replace nothing that their source
   * has set since.
   */
  void restore(Source source, PropertyUpdate update) {
    if (update.layers().isEmpty()) {
      return;
    }
    SeriesKey key = update.series().key();
    PropertySources now = PropertyMerge.sources(image, image.series(key).orElseThrow());
    if (source.equals(Source.LOAD)) {
      SeriesProperties own = completed(key, now.own(), update.layers().get(0).properties());
      if (!own.equals(now.own())) {
        merge(key, new PropertySources(own, now.received(), null));
      }
    } else if (now.received().stream()
        .noneMatch(one -> one.source().clusterId().equals(source.clusterId()))) {
      receive(source, update);
    }
  }

  private SeriesProperties completed(SeriesKey key, SeriesProperties own, SeriesProperties former) {
    Set<String> present = keys(own);
    SeriesProperties missing = filter(former, name -> !present.contains(name));
    Map<String, String> tags = new HashMap<>(own.tags());
    Map<String, String> attributes = new HashMap<>(own.attributes());
    if (own.length() + missing.length() <= SeriesProperties.LENGTH_MAX) {
      tags.putAll(missing.tags());
      attributes.putAll(missing.attributes());
    }
    boolean getsAlias =
        own.alias() == null && former.alias() != null && isFreeFor(key, former.alias());
    return own.with(tags, attributes).withAlias(getsAlias ? former.alias() : own.alias());
  }

  /** Removes some of the received properties of a series. */
  void withdraw(SeriesKey key, Predicate<Received> withdrawn) {
    PropertySources sources = image.receivedProperties().series().get(key);
    if (sources != null && sources.received().stream().anyMatch(withdrawn)) {
      merge(key, sources.without(withdrawn));
    }
  }

  /** Hides a received alias that has the name of a series which a pipe is about to create. */
  void freeName(SeriesKey name) {
    DeviceSchema device = image.schema().get(name.device());
    if (device == null || device.spec(name.measurement()) != null) {
      return;
    }
    var holder = new SeriesKey(name.device(), device.measurement(name.measurement()));
    PropertySources sources = image.receivedProperties().series().get(holder);
    if (sources != null) {
      merge(holder, sources, alias -> false);
    }
  }

  /**
   * Applies ALTER TIMESERIES to a series with received properties. The keys that it sets become
   * this cluster's own. A received key that it removes stays removed until its sender changes the
   * series again.
   *
   * @param altered the visible properties after the statement
   */
  void alter(SeriesInfo series, PropertyChange change, SeriesProperties altered) {
    PropertySources sources = PropertyMerge.sources(image, series);
    Set<String> ownKeys = keys(sources.own());
    Set<String> removed = keys(series.properties());
    removed.removeAll(keys(altered));
    removed.removeAll(ownKeys);
    ownKeys.addAll(change.keysSet());
    boolean setsAlias = change instanceof PropertyChange.Upsert upsert && upsert.alias() != null;
    SeriesProperties own =
        filter(altered, ownKeys::contains)
            .withAlias(setsAlias ? altered.alias() : sources.own().alias());
    List<Received> received = new ArrayList<>();
    for (Received one : sources.received()) {
      SeriesProperties kept = filter(one.layer().properties(), key -> !removed.contains(key));
      received.add(new Received(one.source(), new PropertyLayer(one.layer().route(), kept)));
    }
    merge(series.key(), new PropertySources(own, received, null));
  }

  /** Shows the skipped aliases that the changes so far have made available. */
  void retrySkipped() {
    Set<String> devices = new LinkedHashSet<>();
    for (Change change : changes) {
      if (change instanceof Change.PropertiesSet set) {
        devices.add(set.device());
      } else if (change instanceof Change.SeriesRemoved removed) {
        devices.add(removed.device());
      }
    }
    for (String device : devices) {
      for (SeriesKey key : PropertyJournal.seriesOf(device, image.receivedProperties().skipped())) {
        merge(key, image.receivedProperties().series().get(key));
      }
    }
  }

  private void merge(SeriesKey key, PropertySources sources) {
    merge(key, sources, alias -> isFreeFor(key, alias));
  }

  private boolean isFreeFor(SeriesKey key, String alias) {
    return image
        .named(new SeriesKey(key.device(), alias))
        .map(holder -> holder.key().equals(key))
        .orElse(true);
  }

  private void merge(SeriesKey key, PropertySources sources, Predicate<String> aliasIsFree) {
    var merge = new PropertyMerge(key, sources, aliasIsFree);
    var merged = new PropertySources(sources.own(), sources.received(), merge.skipped());
    if (!merged.equals(image.receivedProperties().series().get(key))) {
      apply(List.of(new Change.PropertySourcesSet(key, merged)));
    }
    SeriesProperties visible = merge.visible();
    if (!visible.equals(image.series(key).orElseThrow().properties())) {
      apply(List.of(new Change.PropertiesSet(key.device(), key.measurement(), visible)));
    }
  }

  private static Set<String> keys(SeriesProperties properties) {
    Set<String> keys = new HashSet<>(properties.tags().keySet());
    keys.addAll(properties.attributes().keySet());
    return keys;
  }

  private static SeriesProperties filter(SeriesProperties properties, Predicate<String> keep) {
    Map<String, String> tags = new HashMap<>(properties.tags());
    Map<String, String> attributes = new HashMap<>(properties.attributes());
    tags.keySet().removeIf(keep.negate());
    attributes.keySet().removeIf(keep.negate());
    return properties.with(tags, attributes);
  }
}
