package io.sluice.datanode.template;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.template.TemplateIndex.Use;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the series of templates for devices. Thread-safe. */
public final class TemplateDevices {
  private static final int DEVICES_MAX = 100_000;

  /** After this time a device is checked again, since a pipe's deletion may have removed series. */
  private static final Duration KNOWN_FOR = Duration.ofMinutes(10);

  /** Devices in one request, whose series are created by one entry. */
  private static final int DEVICES_AT_ONCE_MAX = 100;

  private static final int SERIES_AT_ONCE_MAX = 2_000;

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final Templates templates;

  /** Devices that had all series of their template at the last check. */
  private final Cache<String, Seen> complete =
      Caffeine.newBuilder().maximumSize(DEVICES_MAX).expireAfterWrite(KNOWN_FOR).build();

  /**
   * The version of a template. Templates only grow, so that the number of series identifies a
   * version.
   */
  private record Seen(long generation, int series) {
    static Seen of(Use use) {
      return new Seen(use.generation(), use.template().series().size());
    }
  }

  /**
   * A device, and the series that a write has points for.
   *
   * @param valid false if the write is going to be rejected for its content; evaluated only for a
   *     write that would extend a template
   */
  public record Written(String device, List<SeriesSpec> columns, BooleanSupplier valid) {}

  /** Decides whether the writing user may add a measurement to a template. */
  @FunctionalInterface
  public interface ExtensionCheck {
    /**
     * Returns if the user may.
     *
     * @param created patterns of all series that the new measurement can create
     */
    void check(String template, String measurement, List<PathPattern> created)
        throws StatusException;
  }

  public TemplateDevices(ClusterRegions regions, ConfigNodeClient configNode, Templates templates) {
    this.regions = regions;
    this.configNode = configNode;
    this.templates = templates;
  }

  /**
   * Extends the templates by new measurements and creates the series the devices lack. Call this
   * before writing points.
   *
   * @return the failures by device; writes to the other devices may proceed
   */
  public <T> Map<String, ApplyResult> prepare(
      List<T> writes, Function<T, Written> written, ExtensionCheck check) {
    TemplateIndex index = templates.now();
    return index.nowhereSet()
        ? Map.of()
        : prepare(index, writes.stream().map(written).toList(), check);
  }

  private Map<String, ApplyResult> prepare(
      TemplateIndex index, List<Written> writes, ExtensionCheck check) {
    Set<String> devices = new LinkedHashSet<>();
    Map<String, ApplyResult> refused = new HashMap<>();
    TemplateExtensions extensions =
        new TemplateExtensions(
            regions, templates, check, (device, more) -> create(index, List.of(device), more));
    for (Written write : writes) {
      DeviceTemplate template = index.of(write.device()).map(Use::template).orElse(null);
      if (template == null || refused.containsKey(write.device())) {
        continue;
      }
      List<SeriesSpec> unknown =
          write.columns().stream()
              .filter(column -> !template.series().containsKey(column.measurement()))
              .toList();
      if (unknown.isEmpty()) {
        devices.add(write.device());
      } else if (write.valid().getAsBoolean()) {
        devices.add(write.device());
        extensions
            .add(write.device(), template.name(), unknown)
            .ifPresent(why -> refused.put(write.device(), why));
      }
    }
    extensions
        .accepted()
        .forEach(
            (template, series) -> {
              try {
                extend(template, series.values());
              } catch (StatusException e) {
                if (e.code() == StatusCode.SERIES_LIMIT) {
                  // The template has grown. The regions reject the values of the missing series.
                  return;
                }
                devices.stream()
                    .filter(
                        device -> index.of(device).orElseThrow().template().name().equals(template))
                    .forEach(device -> refused.put(device, refusal(e)));
              }
            });
    devices.removeAll(refused.keySet());
    refused.putAll(complete(devices));
    return refused;
  }

  /**
   * Creates all missing series of devices. A template that grows meanwhile either finds the device
   * or is known here afterwards, so the templates are checked again at the end.
   */
  private Map<String, ApplyResult> complete(Set<String> devices) {
    Map<String, ApplyResult> refused = new HashMap<>();
    Map<String, Seen> made = new HashMap<>();
    while (true) {
      TemplateIndex index = templates.now();
      Map<UUID, List<String>> byRegion = new LinkedHashMap<>();
      for (String device : devices) {
        Seen wanted = index.of(device).map(Seen::of).orElse(null);
        boolean done =
            wanted == null
                || refused.containsKey(device)
                || wanted.equals(made.get(device))
                || wanted.equals(complete.getIfPresent(device));
        if (!done) {
          made.put(device, wanted);
          try {
            UUID region = regions.regionForWriting(device).id();
            byRegion.computeIfAbsent(region, id -> new ArrayList<>()).add(device);
          } catch (StatusException e) {
            refused.put(device, refusal(e));
          }
        }
      }
      if (byRegion.isEmpty()) {
        return refused;
      }
      for (List<String> ofRegion : byRegion.values()) {
        for (int from = 0; from < ofRegion.size(); from += DEVICES_AT_ONCE_MAX) {
          int to = Math.min(ofRegion.size(), from + DEVICES_AT_ONCE_MAX);
          List<String> some = ofRegion.subList(from, to);
          try {
            createOrKeepWritable(index, some, refused);
          } catch (StatusException e) {
            some.forEach(device -> refused.put(device, refusal(e)));
          }
        }
      }
    }
  }

  /**
   * Like {@link #create(TemplateIndex, List)}. At the schema's limit, only devices without any
   * series are rejected, so that a grown template does not block writes to existing series.
   */
  private void createOrKeepWritable(
      TemplateIndex index, List<String> devices, Map<String, ApplyResult> refused)
      throws StatusException {
    try {
      create(index, devices);
    } catch (StatusException e) {
      if (e.code() != StatusCode.SERIES_LIMIT) {
        throw e;
      }
      Set<String> active = existing(regions.regionForWriting(devices.get(0)), devices).keySet();
      devices.stream()
          .filter(device -> !active.contains(device))
          .forEach(device -> refused.put(device, refusal(e)));
    }
  }

  private static Map<String, List<SeriesInfo>> existing(RegionAccess region, List<String> devices)
      throws StatusException {
    List<PathPattern> all =
        devices.stream().map(device -> PathPattern.parse(device + ".*")).toList();
    return region.ask(new SeriesRequest(all)).stream()
        .collect(Collectors.groupingBy(SeriesInfo::device));
  }

  /**
   * Creates the series that these devices of one region lack.
   *
   * @return the number of created series
   */
  int create(TemplateIndex index, List<String> devices) throws StatusException {
    return create(index, devices, List.of());
  }

  private int create(TemplateIndex index, List<String> devices, List<SeriesSpec> more)
      throws StatusException {
    RegionAccess region = regions.regionForWriting(devices.get(0));
    Map<String, List<SeriesInfo>> there = existing(region, devices);
    List<SeriesInfo> missing = new ArrayList<>();
    for (String device : devices) {
      DeviceTemplate template = index.of(device).orElseThrow().template();
      List<SeriesInfo> has = there.getOrDefault(device, List.of());
      boolean aligned = has.isEmpty() ? template.aligned() : has.get(0).aligned();
      Set<String> names =
          has.stream().map(one -> one.spec().measurement()).collect(Collectors.toSet());
      Stream.concat(template.series().values().stream(), more.stream())
          .filter(spec -> !names.contains(spec.measurement()))
          .forEach(spec -> missing.add(new SeriesInfo(device, aligned, spec)));
    }
    create(region, missing);
    devices.forEach(device -> complete.put(device, Seen.of(index.of(device).orElseThrow())));
    return missing.size();
  }

  private static void create(RegionAccess region, List<SeriesInfo> series) throws StatusException {
    for (int from = 0; from < series.size(); from += SERIES_AT_ONCE_MAX) {
      int to = Math.min(series.size(), from + SERIES_AT_ONCE_MAX);
      List<SeriesInfo> some = List.copyOf(series.subList(from, to));
      check(region.propose(new LogEntry.CreateSeries(some, true)).join());
    }
  }

  /**
   * Adds series to a template and to every device that uses it. Series that the template has
   * already do not change, but devices that lack them after an interrupted attempt get them.
   */
  void extend(String name, Collection<SeriesSpec> added) throws StatusException {
    DeviceTemplate wanted = DeviceTemplate.of(name, false, added);
    RemoteFailure.check(configNode.call(leader -> leader.extendTemplate(wanted.info())));
    TemplateIndex index = templates.latest();
    DeviceTemplate template = index.named(name).orElseThrow(() -> unknown(name));
    List<SeriesSpec> series =
        wanted.series().keySet().stream()
            .map(template.series()::get)
            .filter(Objects::nonNull)
            .toList();
    // Every device that uses a template has its first series.
    String first = template.series().keySet().iterator().next();
    List<PathPattern> patterns = new ArrayList<>();
    for (Use use : index.usesOf(name)) {
      patterns.add(PathPattern.parse(use.path() + "." + first));
      patterns.add(PathPattern.parse(use.path() + ".**." + first));
    }
    Map<UUID, List<SeriesInfo>> missing = new LinkedHashMap<>();
    Map<UUID, RegionAccess> access = new HashMap<>();
    for (SelectedSeries.Found one : SelectedSeries.matching(regions, patterns)) {
      access.put(one.region().id(), one.region());
      List<SeriesInfo> ofRegion =
          missing.computeIfAbsent(one.region().id(), id -> new ArrayList<>());
      for (SeriesSpec spec : series) {
        ofRegion.add(new SeriesInfo(one.series().device(), one.series().aligned(), spec));
      }
    }
    for (Map.Entry<UUID, List<SeriesInfo>> ofRegion : missing.entrySet()) {
      create(access.get(ofRegion.getKey()), ofRegion.getValue());
    }
  }

  static StatusException unknown(String template) {
    return new StatusException(
        StatusCode.METADATA_ERROR, "Template " + template + " does not exist");
  }

  private static ApplyResult refusal(StatusException e) {
    return new ApplyResult.Refused(e.code(), e.getMessage());
  }

  /**
   * @throws StatusException when the region has not applied the entry
   */
  static void check(ApplyResult result) throws StatusException {
    if (result instanceof ApplyResult.Refused refused) {
      throw new StatusException(refused.code(), refused.message());
    } else if (result instanceof ApplyResult.Unavailable unavailable) {
      throw new StatusException(unavailable.code(), unavailable.message());
    }
  }
}
