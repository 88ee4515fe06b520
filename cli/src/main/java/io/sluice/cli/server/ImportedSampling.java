package io.sluice.cli.server;

import io.sluice.cli.value.SeriesPath;
import io.sluice.common.time.Sampling;
import io.sluice.common.value.Quality;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Notes the series that an import writes, in order to set their sampling afterwards. */
public final class ImportedSampling {
  private final Sampling sampling;

  /** Tablets are written by another thread. */
  private final Set<String> series = ConcurrentHashMap.newKeySet();

  public ImportedSampling(Sampling sampling) {
    this.sampling = sampling;
  }

  /** Returns a sink that writes to {@code target}, and notes the series of each stored tablet. */
  public TabletSink watch(TabletSink target) {
    return (tablet, aligned) -> {
      target.write(tablet, aligned);
      tablet
          .getSchemas()
          .forEach(column -> series.add(tablet.getDeviceId() + "." + column.getMeasurementName()));
    };
  }

  /** Sets the sampling of the noted series, except for those that record gaps. */
  public void store(ServerAddress address) throws RefusedException, UnreachableException {
    String clause =
        switch (sampling.mode()) {
          case ON_CHANGE -> "ON CHANGE";
          case UNDECIDED -> "AUTO";
          case SAMPLED ->
              sampling.intervalNs() == 0 ? "IRREGULAR" : "EVERY " + sampling.intervalText();
        };
    try (ServerConnection connection = ServerConnection.open(address)) {
      for (String path : series) {
        if (!Quality.isReserved(SeriesPath.parse(path).orElseThrow().measurement())) {
          connection.execute(
              "ALTER TIMESERIES %s SET SAMPLING %s BY IMPORT"
                  .formatted(SeriesPath.quoted(path), clause),
              ZoneOffset.UTC);
        }
      }
    }
  }
}
