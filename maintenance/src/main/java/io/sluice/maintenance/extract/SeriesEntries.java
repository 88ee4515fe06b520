package io.sluice.maintenance.extract;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.time.Sampling;
import io.sluice.storage.point.PropertyLayer;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.LoadProperties;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.PropertyMerge;
import io.sluice.storage.region.image.PropertySources;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.image.SamplingLayers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Turns series of a backup into the log entries that bring them back with their properties. */
final class SeriesEntries {
  private static final int SERIES_MAX = 1_000;
  private static final int CHARS_MAX = 256 << 10;

  private final RegionImage image;
  private final PathPrefix prefix;
  private final boolean keepsOrigins;
  private final Consumer<LogEntry> entries;

  private final List<SeriesInfo> withDeadband = new ArrayList<>();
  private final Map<Source, List<PropertyUpdate>> definitions = new LinkedHashMap<>();
  private final Map<Source, List<PropertyUpdate>> properties = new LinkedHashMap<>();
  private final List<SamplingUpdate> samplings = new ArrayList<>();
  private int count;
  private long chars;

  /**
   * Prepares the entries for the series of one region.
   *
   * @param keepsOrigins whether what a pipe has brought stays its sender's, who can then change it
   */
  SeriesEntries(
      RegionImage image, PathPrefix prefix, boolean keepsOrigins, Consumer<LogEntry> entries) {
    this.image = image;
    this.prefix = prefix;
    this.keepsOrigins = keepsOrigins;
    this.entries = entries;
  }

  void addAll(List<SeriesInfo> all) {
    for (SeriesInfo series : all) {
      add(series);
      chars += series.key().path().length() + series.properties().length();
      if (++count == SERIES_MAX || chars >= CHARS_MAX) {
        flush();
      }
    }
    flush();
  }

  private void add(SeriesInfo series) {
    var target = new SeriesInfo(prefix.map(series.device()), series.aligned(), series.spec());
    Map<String, String> deadband = series.properties().deadband();
    if (!deadband.isEmpty()) {
      withDeadband.add(target.with(new SeriesProperties(null, Map.of(), Map.of(), deadband)));
    }
    addSampling(series, target);
    add(definitions, creatorOf(series.device()), target, List.of());

    PropertySources sources =
        keepsOrigins
            ? PropertyMerge.sources(image, series)
            : new PropertySources(series.properties(), List.of(), null);
    SeriesProperties own = sources.own().withoutDeadband();
    if (!own.isEmpty()) {
      add(properties, Source.LOAD, target, List.of(new PropertyLayer(Route.HERE, own)));
    }
    Map<Source, List<PropertyLayer>> received = new LinkedHashMap<>();
    for (PropertySources.Received one : sources.received()) {
      received
          .computeIfAbsent(one.source(), source -> new ArrayList<>())
          .add(new PropertyLayer(one.layer().route().beforeLast(), one.layer().properties()));
    }
    // The sender that has described the series last wins, and is listed first.
    List<Source> senders = new ArrayList<>(received.keySet());
    if (senders.size() > 1) {
      Collections.reverse(senders);
      flush();
    }
    senders.forEach(sender -> add(properties, sender, target, received.get(sender)));
  }

  private void addSampling(SeriesInfo series, SeriesInfo target) {
    String name = series.spec().measurement();
    SamplingLayers layers = image.samplings().of(series.device()).of(name);
    if (keepsOrigins) {
      samplings.add(SamplingUpdate.of(target.key(), layers.user()));
      samplings.add(SamplingUpdate.of(target.key(), layers.own()));
      samplings.add(
          new SamplingUpdate(target.device(), List.of(name), layers.received(), layers.route()));
    } else {
      samplings.add(SamplingUpdate.of(target.key(), layers.visible()));
    }
  }

  private static void add(
      Map<Source, List<PropertyUpdate>> updates,
      Source source,
      SeriesInfo series,
      List<PropertyLayer> layers) {
    updates
        .computeIfAbsent(source, absent -> new ArrayList<>())
        .add(new PropertyUpdate(series, layers));
  }

  /** A sender may delete or widen a series only if nobody else has written its device. */
  private Source creatorOf(String device) {
    Set<UUID> origins = image.schema().get(device).origins();
    return keepsOrigins && origins.size() == 1 && !origins.contains(DeviceSchema.HERE)
        ? Source.ofFetch(origins.iterator().next())
        : Source.LOAD;
  }

  private void flush() {
    if (!withDeadband.isEmpty()) {
      entries.accept(new LogEntry.CreateSeries(List.copyOf(withDeadband), /* ifNotExists= */ true));
    }
    for (Map<Source, List<PropertyUpdate>> updates : List.of(definitions, properties)) {
      updates.forEach((source, some) -> entries.accept(LoadProperties.restored(source, some)));
      updates.clear();
    }
    samplings.removeIf(update -> update.sampling().equals(Sampling.UNDECIDED));
    if (!samplings.isEmpty()) {
      entries.accept(
          new LogEntry.SetSampling(SamplingUpdate.combined(samplings), /* restored= */ true));
    }
    samplings.clear();
    withDeadband.clear();
    count = 0;
    chars = 0;
  }
}
