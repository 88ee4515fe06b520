package io.sluice.datanode.template;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.TemplateMeasurement;
import io.sluice.common.rpc.TemplatePathInfo;
import io.sluice.common.status.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The templates of a fake ConfigNode, with the errors that statements rely on. */
public final class FakeTemplates {
  private static final Status OK = new Status(StatusCode.SUCCESS, "");

  private final TreeMap<String, TemplateInfo> templates = new TreeMap<>();
  private final TreeMap<String, TemplatePathInfo> paths = new TreeMap<>();
  private long generation;

  /** Adds a copy of the current templates to the catalog. */
  public synchronized Catalog into(Catalog catalog) {
    return catalog
        .setTemplates(templates.values().stream().map(TemplateInfo::new).toList())
        .setTemplatePaths(List.copyOf(paths.values()));
  }

  public synchronized Status create(TemplateInfo template) {
    return templates.putIfAbsent(template.getName(), template) == null
        ? OK
        : refused("Duplicated template name: " + template.getName());
  }

  public synchronized Status extend(TemplateInfo added) {
    TemplateInfo template = templates.get(added.getName());
    if (template == null) {
      return refused("Template " + added.getName() + " does not exist");
    }
    List<TemplateMeasurement> all = new ArrayList<>(template.getMeasurements());
    added.getMeasurements().stream()
        .filter(one -> all.stream().noneMatch(old -> old.getName().equals(one.getName())))
        .forEach(all::add);
    templates.put(added.getName(), new TemplateInfo(template).setMeasurements(all));
    return OK;
  }

  public synchronized Status drop(String name) {
    if (paths.values().stream().anyMatch(path -> path.getTemplate().equals(name))) {
      return refused("Template [%s] has been set on MTree, cannot be dropped now.".formatted(name));
    }
    return templates.remove(name) == null ? refused("Template " + name + " does not exist") : OK;
  }

  public synchronized Status set(String name, String path) {
    if (paths.containsKey(path)) {
      return refused("Template already exists on " + path);
    }
    if (!templates.containsKey(name)) {
      return refused("Template " + name + " does not exist");
    }
    paths.put(path, new TemplatePathInfo(path, name, ++generation));
    return OK;
  }

  public synchronized Status unset(String path) {
    return paths.remove(path) == null
        ? new Status(StatusCode.TEMPLATE_NOT_SET, "No template on " + path)
        : OK;
  }

  public synchronized Status renew(List<String> renewed) {
    for (String path : renewed) {
      paths.put(path, new TemplatePathInfo(paths.get(path)).setGeneration(++generation));
    }
    return OK;
  }

  private static Status refused(String text) {
    return new Status(StatusCode.METADATA_ERROR, text);
  }
}
