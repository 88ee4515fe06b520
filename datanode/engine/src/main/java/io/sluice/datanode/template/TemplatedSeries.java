package io.sluice.datanode.template;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.template.TemplateIndex.Use;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import java.util.List;
import java.util.Optional;

/** Refuses changes of single series where a template is set. */
public record TemplatedSeries(Templates templates) {
  /**
   * @throws StatusException 516 when a template is set at, above or below one of them
   */
  public void refuseCreating(List<SeriesInfo> series) throws StatusException {
    TemplateIndex index = templates.now();
    for (SeriesInfo one : series) {
      Optional<Use> use = index.inTheWayOf(one.key().path());
      if (use.isEmpty() && one.properties().alias() != null) {
        use = index.inTheWayOf(one.device() + "." + one.properties().alias());
      }
      if (use.isPresent()) {
        throw refusal("Cannot create timeseries", one.key(), use.get());
      }
    }
  }

  /**
   * @throws StatusException 516 when the series is a template's
   */
  public void refuseAltering(SeriesKey series) throws StatusException {
    Optional<Use> use = templates.now().inTheWayOf(series.path());
    if (use.isPresent()) {
      throw refusal("Cannot alter template timeseries", series, use.get());
    }
  }

  private static StatusException refusal(String what, SeriesKey series, Use use) {
    return new StatusException(
        StatusCode.TEMPLATE_INCOMPATIBLE,
        "%s [%s] since schema template [%s] already set on path [%s]."
            .formatted(what, series.path(), use.template().name(), use.path()));
  }

  /** The series that do not belong to a template. */
  public List<SelectedSeries.Found> without(List<SelectedSeries.Found> found) {
    TemplateIndex index = templates.now();
    return index.nowhereSet()
        ? found
        : found.stream().filter(one -> index.of(one.series().device()).isEmpty()).toList();
  }
}
