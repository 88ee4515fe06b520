package io.sluice.datanode.template;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Collects the measurements that the writes of one call add to templates. An extension cannot be
 * undone and affects every device of the template, so it is accepted only if the user may make it
 * and the region of the written device has accepted the new series. Not thread-safe.
 */
final class TemplateExtensions {
  private final ClusterRegions regions;
  private final Templates templates;
  private final TemplateDevices.ExtensionCheck check;
  private final DeviceSeries series;
  private final Map<String, Map<String, SeriesSpec>> accepted = new LinkedHashMap<>();
  private final Map<UUID, ApplyResult> probes = new HashMap<>();

  /** Fetched at the first extension: another node may just have set the template on a new path. */
  private TemplateIndex latest;

  /** Gives a device the series of its template and some more. */
  @FunctionalInterface
  interface DeviceSeries {
    void create(String device, List<SeriesSpec> more) throws StatusException;
  }

  TemplateExtensions(
      ClusterRegions regions,
      Templates templates,
      TemplateDevices.ExtensionCheck check,
      DeviceSeries series) {
    this.series = series;
    this.regions = regions;
    this.templates = templates;
    this.check = check;
  }

  /** Adds the new measurements of one write, or returns why the write is rejected. */
  Optional<ApplyResult> add(String device, String template, List<SeriesSpec> columns) {
    try {
      List<SeriesSpec> extending = new ArrayList<>();
      for (SeriesSpec column : columns) {
        if (extendsTemplate(template, column.measurement())) {
          checkPrivilege(template, column.measurement());
          extending.add(column);
        }
      }
      ApplyResult probe = probe(regions.regionForWriting(device));
      if (!(probe instanceof ApplyResult.Applied)) {
        return Optional.of(probe);
      }
      if (!extending.isEmpty()) {
        series.create(device, extending);
      }
    } catch (StatusException e) {
      // At the schema's limit the write proceeds, and the region stores only its existing series.
      return e.code() == StatusCode.SERIES_LIMIT
          ? Optional.empty()
          : Optional.of(new ApplyResult.Refused(e.code(), e.getMessage()));
    }
    Map<String, SeriesSpec> added =
        accepted.computeIfAbsent(template, name -> new LinkedHashMap<>());
    columns.forEach(column -> added.putIfAbsent(column.measurement(), column));
    return Optional.empty();
  }

  /** Returns the accepted series by template and measurement. */
  Map<String, Map<String, SeriesSpec>> accepted() {
    return accepted;
  }

  /** Returns false if an earlier write of this call, or another node, has added the measurement. */
  private boolean extendsTemplate(String template, String measurement) throws StatusException {
    if (latest == null) {
      latest = templates.latest();
    }
    return !accepted.getOrDefault(template, Map.of()).containsKey(measurement)
        && latest.named(template).filter(now -> now.series().containsKey(measurement)).isEmpty();
  }

  private void checkPrivilege(String template, String measurement) throws StatusException {
    List<PathPattern> created = new ArrayList<>();
    for (TemplateIndex.Use use : latest.usesOf(template)) {
      created.add(PathPattern.parse(use.path() + "." + measurement));
      created.add(PathPattern.parse(use.path() + ".**." + measurement));
    }
    check.check(template, measurement, created);
  }

  /** Proposes an entry without effect, which a full or leaderless region rejects like a write. */
  private ApplyResult probe(RegionAccess region) {
    return probes.computeIfAbsent(
        region.id(), id -> region.propose(new LogEntry.CreateSeries(List.of(), true)).join());
  }
}
