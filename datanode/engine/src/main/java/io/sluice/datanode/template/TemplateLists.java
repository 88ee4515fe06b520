package io.sluice.datanode.template;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.template.TemplateIndex.Use;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.storage.point.SeriesSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The results of the SHOW statements about templates, as far as one user may see them. */
public final class TemplateLists {
  private final ClusterRegions regions;
  private final Templates templates;
  private final Predicate<String> visiblePath;
  private final boolean allTemplates;

  /**
   * Creates the lists of one user.
   *
   * @param regions without the series that the user may not see
   * @param visiblePath tests a path on which a template is set
   * @param allTemplates whether templates are listed that are not set on any visible path
   */
  public TemplateLists(
      ClusterRegions regions,
      Templates templates,
      Predicate<String> visiblePath,
      boolean allTemplates) {
    this.regions = regions;
    this.templates = templates;
    this.visiblePath = visiblePath;
    this.allTemplates = allTemplates;
  }

  StatementResult.Rows names() throws StatusException {
    ResultTable table = new ResultTable().text("TemplateName");
    templates.latest().all().stream()
        .map(DeviceTemplate::name)
        .filter(this::isVisible)
        .forEach(table::row);
    return table.result();
  }

  StatementResult.Rows series(String name) throws StatusException {
    ResultTable table = new ResultTable().text("ChildNodes", "DataType", "Encoding", "Compression");
    DeviceTemplate template = known(name);
    if (!isVisible(name)) {
      return table.result();
    }
    for (SeriesSpec spec : template.series().values()) {
      table.row(
          spec.measurement(),
          spec.type().name(),
          spec.encoding().name(),
          spec.compression().name());
    }
    return table.result();
  }

  StatementResult.Rows paths(String name) throws StatusException {
    if (name != null) {
      known(name);
    }
    ResultTable table = new ResultTable().text("Paths");
    templates.latest().usesOf(name).stream().map(Use::path).filter(visiblePath).forEach(table::row);
    return table.result();
  }

  StatementResult.Rows devices(TemplateStatement.ShowDevices show) throws StatusException {
    PathPattern there = PathPattern.of(show.pattern());
    PathPattern further = PathPattern.parse(there + ".**");
    Set<PathPattern> below = new LinkedHashSet<>();
    for (Use use : templates.latest().usesOf(show.name())) {
      below.addAll(PathsBelow.of(there, use.path()));
      below.addAll(PathsBelow.of(further, use.path()));
    }
    ResultTable table = new ResultTable().text("Paths");
    if (!below.isEmpty()) {
      SelectedSeries.matching(regions, seriesOf(below)).stream()
          .map(one -> one.series().device())
          .distinct()
          .forEach(table::row);
    }
    return table.result();
  }

  static List<PathPattern> seriesOf(Set<PathPattern> devices) {
    return devices.stream().map(device -> PathPattern.parse(device + ".*")).toList();
  }

  private boolean isVisible(String template) {
    return allTemplates
        || templates.now().usesOf(template).stream().map(Use::path).anyMatch(visiblePath);
  }

  DeviceTemplate known(String name) throws StatusException {
    return templates.latest().named(name).orElseThrow(() -> TemplateDevices.unknown(name));
  }
}
