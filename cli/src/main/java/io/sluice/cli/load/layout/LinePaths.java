package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.value.BadValueException;
import io.sluice.cli.value.SeriesPath;
import io.sluice.cli.value.ValueText;
import io.sluice.common.value.Quality;
import java.util.List;

/**
 * Which device and series a line belongs to, where the line itself says it.
 *
 * @param into the device of the options, or null
 */
public record LinePaths(CsvLayout layout, String into) {
  /**
   * A line's place.
   *
   * @param series the node that the line names, or null where the header names the measurements
   */
  public record Place(String device, String series) {}

  /**
   * The place of a line.
   *
   * @throws BadValueException if its fields make no path
   */
  public Place of(List<CsvField> fields) throws BadValueException {
    if (layout.device() != CsvLayout.NONE) {
      String device = SeriesPath.visible(fields.get(layout.device()).text());
      if (!SeriesPath.isDevice(device)) {
        throw new BadValueException("not a device's path: " + ValueText.shown(device));
      }
      return new Place(device, null);
    }
    StringBuilder device = new StringBuilder(into == null ? "" : into);
    for (int node : layout.nodes()) {
      String name = SeriesPath.visible(fields.get(node).text());
      if (!name.isEmpty()) {
        device.append('.').append(SeriesPath.node(name));
      }
    }
    if (layout.series() == CsvLayout.NONE) {
      return new Place(device.toString(), null);
    }
    String series = SeriesPath.visible(fields.get(layout.series()).text());
    if (series.isEmpty()) {
      throw new BadValueException("no series is named");
    }
    if (into == null) {
      SeriesPath path =
          SeriesPath.parse(series)
              .orElseThrow(() -> new BadValueException("not a series: " + ValueText.shown(series)));
      return new Place(path.device(), path.measurement());
    }
    return new Place(device.toString(), series);
  }

  /** The measurement of a column at this place. */
  public static String measurement(Place place, CsvLayout.Column column) {
    if (place.series() == null) {
      return column.measurement();
    }
    return column.measurement().equals(Quality.SUFFIX)
        ? Quality.measurementOf(SeriesPath.node(place.series()))
        : SeriesPath.node(place.series() + column.measurement());
  }
}
