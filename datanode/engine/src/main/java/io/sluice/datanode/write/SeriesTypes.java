package io.sluice.datanode.write;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.template.DeviceTemplate;
import io.sluice.datanode.template.TemplateIndex.Use;
import io.sluice.datanode.template.Templates;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Caches the types of existing series, for values that arrive without a type or with a different
 * one. Entries are short-lived and dropped when a write that used them is refused. If a series was
 * changed on another node, this costs a second lookup but never stores a wrong value, since the
 * region checks types itself. Thread-safe.
 */
public final class SeriesTypes {
  private static final int HEAP_PART = 32;
  private static final int SPEC_BYTES = 48;

  /** A request for more measurements names the whole device, because each path repeats it. */
  private static final int NAMED_MAX = 100;

  private static final Duration USED_FOR = Duration.ofSeconds(2);

  private final ClusterRegions regions;
  private final Templates templates;
  private final Cache<String, Known> devices =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(Runtime.getRuntime().maxMemory() / HEAP_PART)
          .<String, Known>weigher(
              (device, known) -> device.length() + SPEC_BYTES * (4 + known.specs().size()))
          .expireAfterWrite(USED_FOR)
          .build();
  private final AtomicLong generation = new AtomicLong();
  private volatile long catalogVersion;

  public SeriesTypes(ClusterRegions regions, Templates templates) {
    this.regions = regions;
    this.templates = templates;
  }

  /**
   * The known series of a device.
   *
   * @param aligned meaningless if there are no series
   */
  record Known(boolean aligned, Map<String, SeriesSpec> specs) {
    private static final Known NOTHING = new Known(false, Map.of());
  }

  /**
   * The given measurements as far as they exist or the device's template defines them; may include
   * others.
   */
  Known of(String device, Collection<String> measurements) throws StatusException {
    forgetAfterCatalogChange();
    Known known = devices.get(device, absent -> Known.NOTHING);
    List<String> unknown =
        measurements.stream().filter(name -> !known.specs().containsKey(name)).toList();
    return unknown.isEmpty()
        ? known
        : withTemplate(with(known, device, pathsOf(device, unknown)), device, measurements);
  }

  private static List<PathPattern> pathsOf(String device, Collection<String> measurements) {
    return measurements.size() > NAMED_MAX
        ? List.of(PathPattern.parse(device).child("*"))
        : measurements.stream().map(PathPattern.parse(device)::child).toList();
  }

  /** Reads the current state of some series, and possibly of others of their device. */
  List<SeriesInfo> read(String device, Set<String> measurements) throws StatusException {
    return read(device, pathsOf(device, measurements));
  }

  /** Returns a number that changes when this node learns that series may have been removed. */
  long generation() {
    forgetAfterCatalogChange();
    return generation.get();
  }

  /** Another node may have dropped a database, whose types must not pass to its successor. */
  private void forgetAfterCatalogChange() {
    long version = regions.catalog().getVersion();
    if (version != catalogVersion) {
      forgetAll();
      catalogVersion = version;
    }
  }

  private Known withTemplate(Known known, String device, Collection<String> measurements) {
    DeviceTemplate template = templates.now().of(device).map(Use::template).orElse(null);
    if (template == null) {
      return known;
    }
    Map<String, SeriesSpec> specs = new HashMap<>(known.specs());
    for (String measurement : measurements) {
      SeriesSpec spec = template.series().get(measurement);
      if (spec != null) {
        specs.putIfAbsent(measurement, spec);
      }
    }
    return new Known(known.specs().isEmpty() ? template.aligned() : known.aligned(), specs);
  }

  /** All series the device has now. */
  Known all(String device) throws StatusException {
    return with(Known.NOTHING, device, List.of(PathPattern.parse(device + ".*")));
  }

  private Known with(Known before, String device, List<PathPattern> paths) throws StatusException {
    Map<String, SeriesSpec> specs = new HashMap<>(before.specs());
    boolean aligned = before.aligned();
    for (SeriesInfo series : read(device, paths)) {
      SeriesSpec spec = series.spec();
      specs.put(spec.measurement(), spec);
      String alias = series.properties().alias();
      if (alias != null) {
        // Write under the requested name; the region resolves aliases.
        specs.put(alias, new SeriesSpec(alias, spec.type(), spec.encoding(), spec.compression()));
      }
      aligned = series.aligned();
    }
    Known now = new Known(aligned, specs);
    devices.put(device, now);
    return now;
  }

  public void forget(String device) {
    devices.invalidate(device);
  }

  /** Empties the cache. To be called after a statement of this node removed series. */
  public void forgetAll() {
    generation.incrementAndGet();
    devices.invalidateAll();
  }

  private List<SeriesInfo> read(String device, List<PathPattern> paths) throws StatusException {
    if (regions.databasesOf(paths).isEmpty()) {
      return List.of();
    }
    try {
      return regions.regionOf(device).ask(new SeriesRequest(paths));
    } catch (StatusException e) {
      if (e.code() == StatusCode.DATABASE_NOT_EXIST || e.code() == StatusCode.PATH_NOT_EXIST) {
        return List.of();
      }
      throw e;
    }
  }
}
