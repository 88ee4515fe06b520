package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Template;
import io.sluice.confignode.core.metadata.TemplatePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Wishes about schema templates. What of them depends on the series there are is the DataNode's to
 * check: it can ask the regions.
 */
public sealed interface TemplateCommand extends Command {
  /** All of them are in every DataNode's catalog. */
  int TEMPLATES_MAX = 1_000;

  int MEASUREMENTS_MAX = 10_000;

  int PATHS_MAX = 10_000;

  record CreateTemplate(Template template) implements TemplateCommand {

    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.TEMPLATES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (image.templates().templates().containsKey(template.name())) {
        throw refused("Duplicated template name: " + template.name());
      }
      if (image.templates().templates().size() >= TEMPLATES_MAX) {
        throw refused("The limit of " + TEMPLATES_MAX + " templates is reached. Drop one first.");
      }
      requireSize(template);
      return List.of(new MetadataRecord.TemplateSet(template));
    }
  }

  /** Adds measurements; those that the template has already stay as they are. */
  record ExtendTemplate(String name, List<Template.Measurement> added) implements TemplateCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Template template = known(image, name);
      List<Template.Measurement> all = new ArrayList<>(template.measurements());
      for (Template.Measurement one : added) {
        if (template.measurement(one.name()).isEmpty()) {
          all.add(one);
        }
      }
      if (all.size() == template.measurements().size()) {
        return List.of();
      }
      Template extended = new Template(name, template.aligned(), all);
      requireSize(extended);
      return List.of(new MetadataRecord.TemplateSet(extended));
    }
  }

  record DropTemplate(String name) implements TemplateCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      known(image, name);
      if (image.templates().paths().values().stream()
          .anyMatch(one -> one.template().equals(name))) {
        throw refused(
            "Template [%s] has been set on MTree, cannot be dropped now.".formatted(name));
      }
      return List.of(new MetadataRecord.TemplateGone(name));
    }
  }

  /** Within a database, and neither above nor below another path with a template. */
  record SetTemplate(String name, String path) implements TemplateCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Optional<TemplatePath> taken =
          image.templates().paths().values().stream()
              .filter(one -> one.holds(path) || TemplatePath.below(one.path(), path))
              .findFirst();
      if (taken.isPresent()) {
        throw refused("Template already exists on " + taken.get().path());
      }
      known(image, name);
      if (image.databases().databases().keySet().stream()
          .noneMatch(database -> TemplatePath.below(path, database))) {
        throw new StatusException(
            StatusCode.DATABASE_NOT_EXIST,
            "Database is not set for current seriesPath: [%s]".formatted(path));
      }
      if (image.templates().paths().size() >= PATHS_MAX) {
        throw refused(
            "Templates are already set on the maximum of "
                + PATHS_MAX
                + " paths. Unset one first.");
      }
      return List.of(placed(image, path, name));
    }
  }

  record UnsetTemplate(String name, String path) implements TemplateCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      known(image, name);
      TemplatePath set = image.templates().paths().get(path);
      if (set == null || !set.template().equals(name)) {
        throw new StatusException(StatusCode.TEMPLATE_NOT_SET, "No template on " + path);
      }
      return List.of(new MetadataRecord.TemplatePathGone(path));
    }
  }

  /** Series below these paths were removed, so that DataNodes have to look at the devices anew. */
  record RenewPaths(List<String> paths) implements TemplateCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      List<MetadataRecord> records = new ArrayList<>();
      for (String path : paths) {
        TemplatePath set = image.templates().paths().get(path);
        if (set != null) {
          records.add(placed(image, path, set.template()));
        }
      }
      return records;
    }
  }

  /** The revision rises with every decision, so no path has the same generation twice. */
  private static MetadataRecord placed(ClusterImage image, String path, String template) {
    return new MetadataRecord.TemplatePathSet(new TemplatePath(path, template, image.revision()));
  }

  private static Template known(ClusterImage image, String name) throws StatusException {
    Template template = image.templates().templates().get(name);
    if (template == null) {
      throw refused("Template " + name + " does not exist");
    }
    return template;
  }

  private static void requireSize(Template template) throws StatusException {
    if (template.measurements().size() > MEASUREMENTS_MAX) {
      throw refused(
          "Template %s would exceed the limit of %d measurements"
              .formatted(template.name(), MEASUREMENTS_MAX));
    }
  }

  private static StatusException refused(String text) {
    return new StatusException(StatusCode.METADATA_ERROR, text);
  }
}
