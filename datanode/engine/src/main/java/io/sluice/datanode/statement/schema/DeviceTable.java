package io.sluice.datanode.statement.schema;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.schema.ClusterSeriesSearch.Found;
import io.sluice.datanode.template.Templates;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SeriesStatement.Filter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;

/** The results of SHOW DEVICES and COUNT DEVICES. */
record DeviceTable(ClusterRegions regions, Templates templates) {
  /** The heap for a device in a map and in a row of the result. */
  private static final int DEVICE_BYTES = 100;

  StatementResult show(SeriesStatement.ShowDevices show) throws StatusException {
    ResultTable table = new ResultTable().text("Device");
    if (show.withDatabase()) {
      table.text("Database");
    }
    table.text("IsAligned", "Template", "TTL(ms)");
    for (Found one : devices(show.pattern(), show.filter())) {
      String device = one.series().device();
      long ttlMs = one.region().ttlMs(device);
      List<Object> row = new ArrayList<>(List.of(device));
      if (show.withDatabase()) {
        row.add(one.database());
      }
      row.add(Boolean.toString(one.series().aligned()));
      row.add(templateOf(device));
      row.add(ttlMs == DatabaseTtl.FOREVER ? "INF" : Long.toString(ttlMs));
      table.row(row.toArray());
    }
    return table.slice(show.limit(), show.offset()).result();
  }

  StatementResult count(SeriesStatement.CountDevices count) throws StatusException {
    long devices = devices(count.pattern(), count.filter()).size();
    return new ResultTable().columns(TSDataType.INT64, "count(devices)").row(devices).result();
  }

  /** Returns one series of each device, ordered by device. */
  private Collection<Found> devices(List<String> pattern, Filter filter) throws StatusException {
    List<String> below = new ArrayList<>(pattern);
    below.add("*");
    List<Found> series =
        ClusterSeriesSearch.matching(regions, List.of(PathPattern.of(below)), null).stream()
            .filter(one -> accepts(filter, one.series().device()))
            .toList();
    if (filter instanceof Filter.Active active) {
      series = ActiveSeries.among(regions, series, active.times());
    }
    Map<String, Found> devices = new TreeMap<>();
    for (Found one : series) {
      if (devices.put(one.series().device(), one) == null) {
        Reservation.current().add(DEVICE_BYTES);
      }
    }
    return devices.values();
  }

  private boolean accepts(Filter filter, String device) {
    if (filter instanceof Filter.Active active) {
      return accepts(active.also(), device);
    } else if (filter instanceof Filter.Device wanted) {
      return device.toLowerCase(Locale.ROOT).contains(wanted.part().toLowerCase(Locale.ROOT));
    } else if (filter instanceof Filter.Template wanted) {
      String template = templateOf(device);
      return template == null
          ? wanted.name() == null && !wanted.negated()
          : template.equals(wanted.name()) != wanted.negated();
    }
    return true;
  }

  /** Returns null for a device without a template. */
  private String templateOf(String device) {
    return templates.now().of(device).map(use -> use.template().name()).orElse(null);
  }
}
