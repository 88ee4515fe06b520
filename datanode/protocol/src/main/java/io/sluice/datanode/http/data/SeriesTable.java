package io.sluice.datanode.http.data;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import java.util.List;

/** Writes a row for each series. */
record SeriesTable(CellFormat format, CsvBody body) {
  void write(List<SeriesInfo> series) throws StatusException {
    body.beginRow(CellFormat.NAMES).add(List.of("type", "unit", "alias")).endRow();
    for (SeriesInfo one : series) {
      SeriesProperties properties = one.properties();
      String unit = properties.attributes().getOrDefault("unit", properties.tags().get("unit"));
      String alias = properties.alias() == null ? null : PathPattern.nameOf(properties.alias());
      body.beginRow(format.names(one))
          .add(one.spec().type().name())
          .add(format.name(unit))
          .add(format.name(alias))
          .endRow();
    }
  }
}
