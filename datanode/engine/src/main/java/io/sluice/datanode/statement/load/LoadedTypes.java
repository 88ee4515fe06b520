package io.sluice.datanode.statement.load;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.template.Templates;
import io.sluice.storage.point.SeriesInfo;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/**
 * The types that the files of one LOAD give their series. They must agree with each other and with
 * the schema. Not thread-safe.
 */
final class LoadedTypes {
  /** A map entry. Names and origins are shared among series. */
  private static final int SERIES_BYTES = 48;

  private final long seriesMax;
  private final Map<String, Map<String, Origin>> devices = new HashMap<>();
  private final Map<Origin, Origin> origins = new HashMap<>();
  private long seriesCount;

  /** The type of a series, and the first file that has it. */
  private record Origin(TSDataType type, Path file) {}

  LoadedTypes(long heapBytesMax) {
    this.seriesMax = heapBytesMax / SERIES_BYTES;
  }

  /** Records the type of a series, and rejects it if an earlier chunk had another one. */
  void add(SeriesInfo series, Path file) throws StatusException {
    Origin origin = origins.computeIfAbsent(new Origin(series.spec().type(), file), same -> same);
    Origin first =
        devices
            .computeIfAbsent(series.device(), device -> new HashMap<>())
            .putIfAbsent(series.spec().measurement().intern(), origin);
    if (first != null) {
      requireSame(series.key().path(), first.type(), "in " + first.file(), origin);
    } else if (++seriesCount > seriesMax) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          ("The files have more than %s series, too many to compare their types in memory; nothing"
                  + " is loaded. Load fewer files at a time, or use VERIFY=false.")
              .formatted(seriesMax));
    }
  }

  /** Rejects types that differ from those of existing series or of a device's template. */
  void requireFit(ClusterRegions regions) throws StatusException {
    Templates templates = new Templates(regions);
    for (Map.Entry<String, Map<String, Origin>> entry : devices.entrySet()) {
      String device = entry.getKey();
      Map<String, TSDataType> existing = new HashMap<>();
      templates
          .now()
          .of(device)
          .ifPresent(
              use ->
                  use.template().series().forEach((name, spec) -> existing.put(name, spec.type())));
      List<PathPattern> all = List.of(PathPattern.parse(device + ".*"));
      if (!regions.databasesOf(all).isEmpty()) {
        for (SeriesInfo known : regions.regionOf(device).ask(new SeriesRequest(all))) {
          existing.put(known.spec().measurement(), known.spec().type());
          if (known.properties().alias() != null) {
            existing.put(known.properties().alias(), known.spec().type());
          }
        }
      }
      for (Map.Entry<String, Origin> series : entry.getValue().entrySet()) {
        TSDataType type = existing.get(series.getKey());
        if (type != null) {
          requireSame(device + "." + series.getKey(), type, "here", series.getValue());
        }
      }
    }
  }

  private static void requireSame(String series, TSDataType type, String where, Origin other)
      throws StatusException {
    if (type != other.type()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          ("%s is %s %s and %s in %s; nothing is loaded. Use VERIFY=false to load the"
                  + " points whose types match.")
              .formatted(series, type, where, other.type(), other.file()));
    }
  }
}
