package io.sluice.common.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads {@code iotdb-system.properties}, the single configuration file of IoTDB 1.3.3 and later. It
 * supplies the parameters that neither the other files nor the environment set.
 */
final class SystemFile {
  static final String NAME = "iotdb-system.properties";

  private SystemFile() {}

  /**
   * Returns the values to use for parameters that are not in {@code explicit}.
   *
   * @param explicit the values of the other files and the environment
   * @param ignored receives a warning for each line that has no effect
   */
  static Map<Parameter<?>, String> read(
      Path path,
      Path home,
      Map<Parameter<?>, String> explicit,
      IotdbSettings iotdb,
      Consumer<String> ignored)
      throws IOException {
    Map<Parameter<?>, String> inFile = PropertiesFile.read(path, iotdb, ignored);
    Map<Parameter<?>, String> values = new HashMap<>(inFile);
    for (NodePlacement placement : new TreeMap<>(NodePlacement.OF_ROLE).values()) {
      Optional<Map<Parameter<?>, String>> saved = existingNode(placement, home, explicit, inFile);
      if (saved.isPresent()) {
        values.keySet().removeAll(placement.parameters());
        saved.get().forEach(values::putIfAbsent);
      }
    }
    values.keySet().removeAll(explicit.keySet());
    inFile.forEach(
        (parameter, text) -> {
          String used =
              explicit.getOrDefault(
                  parameter, values.getOrDefault(parameter, parameter.defaultText()));
          if (!used.equals(text)) {
            String warning =
                "%s=%s in %s is ignored: %s"
                    .formatted(
                        parameter.key(),
                        parameter.shown(text),
                        path,
                        reason(parameter, used, explicit.containsKey(parameter)));
            if (!iotdb.examineOverridden(parameter, text, used, warning)) {
              ignored.accept(warning);
            }
          }
        });
    return values;
  }

  private static String reason(Parameter<?> parameter, String used, boolean explicit) {
    String file = parameter.file().fileName();
    return explicit
        ? "the value '%s' from %s or the environment takes precedence (change or remove it there)"
            .formatted(parameter.shown(used), file)
        : "this node already exists and keeps '%s' (to change it, set it in %s)"
            .formatted(used, file);
  }

  /** Looks for the node first where it would be without this file. */
  private static Optional<Map<Parameter<?>, String>> existingNode(
      NodePlacement placement,
      Path home,
      Map<Parameter<?>, String> explicit,
      Map<Parameter<?>, String> inFile)
      throws IOException {
    Parameter<String> directory = placement.systemDirectory();
    String standard = directory.defaultText();
    for (String candidate : List.of(standard, inFile.getOrDefault(directory, standard))) {
      Optional<Map<Parameter<?>, String>> saved =
          placement.saved(home.resolve(explicit.getOrDefault(directory, candidate)));
      if (saved.isPresent()) {
        // The directory may have been moved since the node saved its name.
        saved.get().put(directory, candidate);
        return saved;
      }
    }
    return Optional.empty();
  }
}
