package io.sluice.datanode.template;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.TemplatePathInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One version of the catalog's templates, with indexes for fast look-ups. Immutable. */
public final class TemplateIndex {
  private final Map<String, DeviceTemplate> templates = new TreeMap<>();
  private final TreeMap<String, Use> uses = new TreeMap<>();

  /**
   * A template at one of the paths it is set on.
   *
   * @param generation changes whenever series below the path are removed
   */
  public record Use(String path, long generation, DeviceTemplate template) {}

  TemplateIndex(Catalog catalog) {
    if (catalog.isSetTemplates()) {
      for (TemplateInfo info : catalog.getTemplates()) {
        templates.put(info.getName(), DeviceTemplate.of(info));
      }
    }
    if (catalog.isSetTemplatePaths()) {
      for (TemplatePathInfo path : catalog.getTemplatePaths()) {
        DeviceTemplate template = templates.get(path.getTemplate());
        uses.put(path.getPath(), new Use(path.getPath(), path.getGeneration(), template));
      }
    }
  }

  /** Whether no template is set anywhere. */
  public boolean nowhereSet() {
    return uses.isEmpty();
  }

  /** By name. */
  Collection<DeviceTemplate> all() {
    return templates.values();
  }

  Optional<DeviceTemplate> named(String name) {
    return Optional.ofNullable(templates.get(name));
  }

  /**
   * Where a template is set, by path.
   *
   * @param template null for any
   */
  List<Use> usesOf(String template) {
    return uses.values().stream()
        .filter(use -> template == null || use.template().name().equals(template))
        .toList();
  }

  /** The template that is set on the path or above it. */
  public Optional<Use> of(String path) {
    if (uses.isEmpty()) {
      return Optional.empty();
    }
    boolean quoted = false;
    for (int i = 0; i < path.length(); i++) {
      char c = path.charAt(i);
      if (c == '`') {
        quoted = !quoted;
      } else if (c == '.' && !quoted) {
        String above = path.substring(0, i);
        String next = uses.ceilingKey(above);
        if (next == null || !next.startsWith(above)) {
          return Optional.empty();
        }
        if (next.equals(above)) {
          return Optional.of(uses.get(above));
        }
      }
    }
    return Optional.ofNullable(uses.get(path));
  }

  /** A template on, above or below the path, which prevents single series there. */
  public Optional<Use> inTheWayOf(String path) {
    String below = uses.ceilingKey(path + ".");
    return below != null && below.startsWith(path + ".") ? Optional.of(uses.get(below)) : of(path);
  }
}
