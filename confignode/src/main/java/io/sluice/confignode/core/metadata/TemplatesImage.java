package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;

/** Templates by name, and by path where they are set: never one below another. */
public record TemplatesImage(
    PersistentMap<String, Template> templates, PersistentMap<String, TemplatePath> paths) {
  static final TemplatesImage EMPTY =
      new TemplatesImage(PersistentMap.empty(), PersistentMap.empty());

  TemplatesImage with(Template template) {
    return new TemplatesImage(templates.with(template.name(), template), paths);
  }

  TemplatesImage without(String template) {
    return new TemplatesImage(templates.without(template), paths);
  }

  TemplatesImage with(TemplatePath path) {
    return new TemplatesImage(templates, paths.with(path.path(), path));
  }

  TemplatesImage withoutPath(String path) {
    return new TemplatesImage(templates, paths.without(path));
  }
}
