package io.sluice.datanode.template;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.DeletionPatterns;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.template.TemplateIndex.Use;
import io.sluice.sql.statement.SeriesStatement.Definition;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Executes statements about templates, and the corresponding client calls. Thread-safe. */
public final class TemplateStatements {
  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final Templates templates;
  private final TemplateDevices devices;
  private final Definitions definitions;
  private final TemplateLists lists;

  /** Converts the definition of a series in a statement. */
  public interface Definitions {
    /**
     * @throws StatusException 507 when the encoding or compression does not support the type
     */
    SeriesSpec spec(Definition definition) throws StatusException;
  }

  public TemplateStatements(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      Templates templates,
      TemplateDevices devices,
      Definitions definitions) {
    this(
        regions,
        configNode,
        templates,
        devices,
        definitions,
        new TemplateLists(regions, templates, path -> true, true));
  }

  private TemplateStatements(
      ClusterRegions regions,
      ConfigNodeClient configNode,
      Templates templates,
      TemplateDevices devices,
      Definitions definitions,
      TemplateLists lists) {
    this.lists = lists;
    this.regions = regions;
    this.configNode = configNode;
    this.templates = templates;
    this.devices = devices;
    this.definitions = definitions;
  }

  /** Returns the same statements, except that SHOW takes its results from {@code visible}. */
  public TemplateStatements listing(TemplateLists visible) {
    return new TemplateStatements(regions, configNode, templates, devices, definitions, visible);
  }

  public StatementResult execute(TemplateStatement statement) throws StatusException {
    if (statement instanceof TemplateStatement.ShowAll) {
      return lists.names();
    } else if (statement instanceof TemplateStatement.ShowNodes show) {
      return lists.series(show.name());
    } else if (statement instanceof TemplateStatement.ShowPaths show) {
      return lists.paths(show.name());
    } else if (statement instanceof TemplateStatement.ShowDevices show) {
      return lists.devices(show);
    } else if (statement instanceof TemplateStatement.Create create) {
      create(create);
    } else if (statement instanceof TemplateStatement.Extend extend) {
      extend(extend);
    } else if (statement instanceof TemplateStatement.Drop drop) {
      change(leader -> leader.dropTemplate(drop.name()));
    } else if (statement instanceof TemplateStatement.Set set) {
      set(set.name(), String.join(".", set.path()));
    } else if (statement instanceof TemplateStatement.Unset unset) {
      unset(unset.name(), String.join(".", unset.path()));
    } else if (statement instanceof TemplateStatement.Use use) {
      use(List.of(String.join(".", use.device())));
    } else {
      deactivate((TemplateStatement.Deactivate) statement);
    }
    return new StatementResult.Done();
  }

  private void change(ConfigNodeClient.Call<Status> call) throws StatusException {
    RemoteFailure.check(configNode.call(call));
    regions.refresh();
  }

  // ---- the templates themselves

  private void create(TemplateStatement.Create create) throws StatusException {
    List<SeriesSpec> series = new ArrayList<>();
    for (Definition one : create.series()) {
      try {
        series.add(definitions.spec(one));
      } catch (StatusException e) {
        throw e.code() == StatusCode.METADATA_ERROR
            ? new StatusException(
                StatusCode.CREATE_TEMPLATE_ERROR, "create template error -" + e.getMessage(), e)
            : e;
      }
    }
    create(create.name(), create.aligned(), series);
  }

  /**
   * @throws StatusException 507 when there is one of that name
   */
  public void create(String name, boolean aligned, List<SeriesSpec> series) throws StatusException {
    DeviceTemplate template = DeviceTemplate.of(name, aligned, series);
    if (template.series().size() < series.size()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Measurement under template is not allowed to have the same measurement name");
    }
    change(leader -> leader.createTemplate(template.info()));
  }

  private void extend(TemplateStatement.Extend extend) throws StatusException {
    List<SeriesSpec> series = new ArrayList<>();
    for (Definition one : extend.series()) {
      series.add(definitions.spec(one));
    }
    extend(extend.name(), series);
  }

  /**
   * Adds series to a template and to the devices that use it.
   *
   * @throws StatusException 526 when the template has some of them, and the others were added
   */
  public void extend(String name, List<SeriesSpec> series) throws StatusException {
    Set<String> names = new LinkedHashSet<>();
    for (SeriesSpec one : series) {
      if (!names.add(one.measurement())) {
        throw new StatusException(
            StatusCode.METADATA_ERROR,
            "Duplicated measurement [%s] in schema template alter request"
                .formatted(one.measurement()));
      }
    }
    names.retainAll(lists.known(name).series().keySet());
    devices.extend(name, series);
    if (!names.isEmpty()) {
      throw new StatusException(
          StatusCode.MEASUREMENT_IN_TEMPLATE,
          "Measurement %s already exist in schema template %s".formatted(names, name));
    }
  }

  // ---- where they are set

  /** Sets a template on a path, which must not have series yet. */
  private void set(String name, String path) throws StatusException {
    boolean refusedAnyway = templates.latest().inTheWayOf(path).isPresent();
    if (!refusedAnyway && !seriesAt(path).isEmpty()) {
      throw new StatusException(
          StatusCode.TEMPLATE_INCOMPATIBLE,
          ("Cannot set schema template [%s] to path [%s] since there's timeseries under path [%s].")
              .formatted(name, path, path));
    }
    change(leader -> leader.setTemplate(name, path));
  }

  private void unset(String name, String path) throws StatusException {
    boolean set = templates.latest().usesOf(name).stream().anyMatch(use -> use.path().equals(path));
    if (set && !seriesAt(path).isEmpty()) {
      throw inUse(path);
    }
    change(leader -> leader.unsetTemplate(name, path));
  }

  private List<SelectedSeries.Found> seriesAt(String path) throws StatusException {
    return SelectedSeries.matching(
        regions, List.of(PathPattern.parse(path), PathPattern.parse(path + ".**")));
  }

  private static StatusException inUse(String path) {
    return new StatusException(StatusCode.TEMPLATE_IS_IN_USE, "Template is in use on " + path);
  }

  // ---- devices

  /**
   * Creates the series of devices, one device after another.
   *
   * @throws StatusException 507 when no template is set for a device, then nothing was done; 515
   *     when a device has its series already
   */
  public void use(List<String> names) throws StatusException {
    TemplateIndex index = templates.latest();
    for (String device : names) {
      if (index.of(device).isEmpty()) {
        throw new StatusException(
            StatusCode.METADATA_ERROR,
            "Path [%s] has not been set any template.".formatted(device));
      }
    }
    for (String device : names) {
      boolean nothing = index.of(device).orElseThrow().template().series().isEmpty();
      if (devices.create(index, List.of(device)) == 0 && !nothing) {
        throw inUse(device);
      }
    }
  }

  private void deactivate(TemplateStatement.Deactivate statement) throws StatusException {
    List<PathPattern> patterns = statement.patterns().stream().map(PathPattern::of).toList();
    Set<PathPattern> below = new LinkedHashSet<>();
    List<Use> uses = new ArrayList<>();
    for (Use use : templates.latest().usesOf(statement.name())) {
      int before = below.size();
      patterns.forEach(pattern -> below.addAll(PathsBelow.of(pattern, use.path())));
      if (below.size() > before) {
        uses.add(use);
      }
    }
    if (uses.isEmpty()) {
      throw new StatusException(
          StatusCode.TEMPLATE_NOT_SET,
          "Schema Template %s is not set on any prefix path of %s"
              .formatted(statement.name() == null ? "*" : statement.name(), patterns));
    }
    List<PathPattern> series = TemplateLists.seriesOf(below);
    Map<UUID, RegionAccess> found = new LinkedHashMap<>();
    List<SelectedSeries.Found> matching = SelectedSeries.matching(regions, series);
    matching.forEach(one -> found.put(one.region().id(), one.region()));
    if (found.isEmpty()) {
      if (uses.stream().allMatch(use -> use.template().series().isEmpty())) {
        return;
      }
      throw new StatusException(
          StatusCode.TEMPLATE_NOT_ACTIVATED,
          "Target schema Template is not activated on any path matched by given path pattern");
    }
    var deletion =
        new LogEntry.DeleteSeries(
            DeletionPatterns.forLog(
                regions, series, matching.stream().map(SelectedSeries.Found::series)));
    List<CompletableFuture<ApplyResult>> removed =
        found.values().stream().map(region -> region.propose(deletion)).toList();
    List<ApplyResult> results = removed.stream().map(CompletableFuture::join).toList();
    change(leader -> leader.renewTemplatePaths(uses.stream().map(Use::path).toList()));
    for (ApplyResult result : results) {
      TemplateDevices.check(result);
    }
  }
}
