package io.sluice.datanode.statement.load;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.template.DeviceTemplate;
import io.sluice.datanode.template.TemplateIndex;
import io.sluice.datanode.template.Templates;
import io.sluice.sql.statement.LoadFiles.Conversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.WiderType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/**
 * The types and alignments that the files of one LOAD give their series, compared with each other
 * and with the schema. Not thread-safe.
 */
final class LoadedTypes {
  /** A map entry. Names and origins are shared among series. */
  private static final int SERIES_BYTES = 48;

  private final long seriesMax;
  private final Map<String, Map<String, Origin>> devices = new LinkedHashMap<>();

  /** The origins of a series that differ from its first one. */
  private final Map<SeriesKey, List<Origin>> variants = new HashMap<>();

  private final Map<Origin, Origin> origins = new HashMap<>();

  /** The new series that {@link #compare} has given a wider type than some of their files have. */
  private final Map<SeriesKey, TSDataType> widened = new HashMap<>();

  private long seriesCount;

  /** The type and alignment of a series, and the first file that has them. */
  private record Origin(TSDataType type, boolean aligned, Path file) {
    boolean isLike(Origin other) {
      return type == other.type && aligned == other.aligned;
    }
  }

  /**
   * What the cluster knows of a device.
   *
   * @param aligned null for a new device without a template
   */
  private record Existing(Boolean aligned, Map<String, TSDataType> types, Set<String> aliases) {}

  LoadedTypes(long heapBytesMax) {
    this.seriesMax = heapBytesMax / SERIES_BYTES;
  }

  /** Records the type and the alignment of a chunk. */
  void add(SeriesInfo series, Path file) throws StatusException {
    Origin origin =
        origins.computeIfAbsent(
            new Origin(series.spec().type(), series.aligned(), file), same -> same);
    Origin first =
        devices
            .computeIfAbsent(series.device(), device -> new HashMap<>())
            .putIfAbsent(series.spec().measurement().intern(), origin);
    if (first == null && ++seriesCount > seriesMax) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          ("The files have more than %s series, too many to compare their types in memory; nothing"
                  + " is loaded. Load fewer files at a time, or raise SLUICE_HEAP.")
              .formatted(seriesMax));
    }
    if (first != null && !first.isLike(origin)) {
      List<Origin> others = variants.computeIfAbsent(series.key(), key -> new ArrayList<>());
      if (others.stream().noneMatch(origin::isLike)) {
        others.add(origin);
      }
    }
  }

  /** Returns the devices that have points. */
  Set<String> devices() {
    return devices.keySet();
  }

  /** Returns the series that have points. */
  List<SeriesKey> series() {
    List<SeriesKey> all = new ArrayList<>();
    devices.forEach(
        (device, series) -> series.keySet().forEach(name -> all.add(new SeriesKey(device, name))));
    return all;
  }

  /**
   * Returns the devices whose chunks cannot be copied, because a type or the alignment differs or a
   * measurement is an alias.
   *
   * @param verified whether to reject a type that cannot be converted
   */
  Set<String> compare(ClusterRegions regions, boolean verified, Conversion conversion)
      throws StatusException {
    TemplateIndex templates = new Templates(regions).now();
    Set<String> differing = new HashSet<>();
    for (Map.Entry<String, Map<String, Origin>> entry : devices.entrySet()) {
      String device = entry.getKey();
      Existing existing = existing(regions, templates, device);
      boolean aligned =
          existing.aligned() != null
              ? existing.aligned()
              : entry.getValue().values().iterator().next().aligned();
      for (Map.Entry<String, Origin> series : entry.getValue().entrySet()) {
        SeriesKey key = new SeriesKey(device, series.getKey());
        Origin first = series.getValue();
        TSDataType here = existing.types().get(key.measurement());
        List<Origin> all = new ArrayList<>(List.of(first));
        all.addAll(variants.getOrDefault(key, List.of()));
        if (here == null && conversion != Conversion.NONE) {
          widest(all).ifPresent(widest -> widened.put(key, widest));
        }
        TSDataType type = here == null ? widened.getOrDefault(key, first.type()) : here;
        for (Origin origin : all) {
          if (origin.aligned() != aligned && conversion == Conversion.NONE) {
            throw otherAlignment(device, origin);
          }
          if (verified && !widened.containsKey(key)) {
            requireType(
                key, type, here == null ? "in " + first.file() : "here", origin, conversion);
          }
          if (origin.type() != type
              || origin.aligned() != aligned
              || existing.aliases().contains(key.measurement())) {
            differing.add(device);
          }
        }
      }
    }
    return differing;
  }

  /** IoTDB can change the type of a series, and its older files then keep theirs. */
  private static Optional<TSDataType> widest(List<Origin> origins) {
    List<TSDataType> types = origins.stream().map(Origin::type).distinct().toList();
    return types.stream()
        .filter(
            to -> types.size() > 1 && types.stream().allMatch(from -> WiderType.takes(to, from)))
        .findFirst();
  }

  /** Returns the types of the new series whose files have several. Follows {@link #compare}. */
  Map<SeriesKey, TSDataType> widened() {
    return widened;
  }

  private static Existing existing(ClusterRegions regions, TemplateIndex templates, String device)
      throws StatusException {
    Map<String, TSDataType> types = new HashMap<>();
    Set<String> aliases = new HashSet<>();
    Boolean aligned = null;
    DeviceTemplate template = templates.of(device).map(TemplateIndex.Use::template).orElse(null);
    if (template != null) {
      aligned = template.aligned();
      template.series().forEach((name, spec) -> types.put(name, spec.type()));
    }
    List<PathPattern> all = List.of(PathPattern.parse(device + ".*"));
    if (!regions.databasesOf(all).isEmpty()) {
      for (SeriesInfo known : regions.regionOf(device).ask(new SeriesRequest(all))) {
        aligned = known.aligned();
        types.put(known.spec().measurement(), known.spec().type());
        if (known.properties().alias() != null) {
          types.put(known.properties().alias(), known.spec().type());
          aliases.add(known.properties().alias());
        }
      }
    }
    return new Existing(aligned, types, aliases);
  }

  private static void requireType(
      SeriesKey series, TSDataType type, String where, Origin other, Conversion conversion)
      throws StatusException {
    boolean converts = conversion == Conversion.ALIGNMENT_AND_TYPES;
    if (type == other.type() || (converts && WiderType.takes(type, other.type()))) {
      return;
    }
    throw new StatusException(
        StatusCode.SEMANTIC_ERROR,
        "%s is %s %s and %s in %s; nothing is loaded. %s"
            .formatted(
                series.path(),
                type,
                where,
                other.type(),
                other.file(),
                converts
                    ? "convert-on-type-mismatch converts only to a wider type. Use"
                        + " 'verify'='false' to load the points whose types match."
                    : WiderType.takes(type, other.type())
                        ? "Use WITH ('convert-on-type-mismatch'='true') to convert the points."
                        : "Use VERIFY=false to load the points whose types match."));
  }

  private static StatusException otherAlignment(String device, Origin origin) {
    return new StatusException(
        StatusCode.ALIGNMENT_ERROR,
        ("The device %s is %s in %s, but otherwise %s; nothing is loaded. Use"
                + " 'convert-on-type-mismatch'='true' to load it anyway.")
            .formatted(
                device,
                origin.aligned() ? "aligned" : "not aligned",
                origin.file(),
                origin.aligned() ? "not aligned" : "aligned"));
  }
}
