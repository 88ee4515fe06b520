package io.sluice.storage.region.image;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.image.PropertySources.Received;
import io.sluice.storage.region.image.PropertySources.Skipped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the visible value of each tag, attribute and alias of a series. This cluster's own value
 * wins, then the one with the shortest route, then the most recent one. Because shorter routes win,
 * the choices of clusters that send to each other always settle.
 */
public final class PropertyMerge {
  private final SeriesKey series;
  private final SeriesProperties own;
  private final Predicate<String> aliasIsFree;
  private final List<PropertyLayer> shown = new ArrayList<>();
  private final Set<String> decidedKeys = new HashSet<>();
  private boolean aliasDecided;
  private long length;
  private Skipped skipped;

  PropertyMerge(SeriesKey series, PropertySources sources, Predicate<String> aliasIsFree) {
    this.series = series;
    this.own = sources.own();
    this.aliasIsFree = aliasIsFree;
    decidedKeys.addAll(own.tags().keySet());
    decidedKeys.addAll(own.attributes().keySet());
    aliasDecided = own.alias() != null;
    length = own.length();
    show(Route.HERE, own.withoutDeadband());
    sources.received().stream()
        .sorted(Comparator.comparingInt(one -> one.layer().route().clusters().size()))
        .forEachOrdered(this::add);
  }

  /** Returns the visible properties of a series by route, without its deadband. */
  public static List<PropertyLayer> layers(RegionImage image, SeriesInfo series) {
    String alias = series.properties().alias();
    return new PropertyMerge(series.key(), sources(image, series), name -> name.equals(alias))
        .shown;
  }

  /** Returns where the properties of a series come from. */
  public static PropertySources sources(RegionImage image, SeriesInfo series) {
    PropertySources known = image.receivedProperties().series().get(series.key());
    return known != null ? known : new PropertySources(series.properties(), List.of(), null);
  }

  SeriesProperties visible() {
    String alias = null;
    Map<String, String> tags = new HashMap<>();
    Map<String, String> attributes = new HashMap<>();
    for (PropertyLayer layer : shown) {
      alias = alias == null ? layer.properties().alias() : alias;
      tags.putAll(layer.properties().tags());
      attributes.putAll(layer.properties().attributes());
    }
    return new SeriesProperties(alias, tags, attributes, own.deadband());
  }

  /** Returns the first property that should be visible but cannot be, or null. */
  Skipped skipped() {
    return skipped;
  }

  private void add(Received received) {
    SeriesProperties offered = received.layer().properties();
    Source source = received.source();
    show(
        received.layer().route(),
        new SeriesProperties(
            acceptAlias(offered.alias(), source),
            acceptValues(offered.tags(), source),
            acceptValues(offered.attributes(), source),
            Map.of()));
  }

  private void show(Route route, SeriesProperties properties) {
    if (!properties.isEmpty()) {
      shown.add(new PropertyLayer(route, properties));
    }
  }

  private String acceptAlias(String alias, Source source) {
    if (alias == null || aliasDecided) {
      return null;
    }
    aliasDecided = true;
    if (aliasIsFree.test(alias)) {
      return alias;
    }
    skip(
        source,
        "the alias "
            + alias
            + " of "
            + series.path()
            + " is skipped because another series has that name at the receiver. Change one of the"
            + " two aliases");
    return null;
  }

  private Map<String, String> acceptValues(Map<String, String> offered, Source source) {
    Map<String, String> accepted = new HashMap<>();
    for (Map.Entry<String, String> entry : offered.entrySet()) {
      if (!decidedKeys.add(entry.getKey())) {
        continue;
      }
      long longer = length + entry.getKey().length() + entry.getValue().length();
      if (longer <= SeriesProperties.LENGTH_MAX) {
        length = longer;
        accepted.put(entry.getKey(), entry.getValue());
      } else {
        skip(
            source,
            "tags or attributes of "
                + series.path()
                + " are skipped because the series would have more than "
                + SeriesProperties.LENGTH_MAX
                + " characters of them at the receiver. Drop some at either end");
      }
    }
    return accepted;
  }

  private void skip(Source source, String reason) {
    if (skipped == null) {
      skipped = new Skipped(source, reason);
    }
  }
}
