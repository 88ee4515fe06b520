package io.sluice.common.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The values that {@code sluice join} and {@code sluice authority} have chosen. Each replaces the
 * default of its parameter, so any other value in the configuration files takes precedence.
 */
public final class AdoptedSettings {
  private static final String FILE = "adopted.properties";

  private AdoptedSettings() {}

  /** Stores a value durably in the DataNode's system directory. It applies from the next start. */
  public static void adopt(Settings settings, Parameter<String> parameter, String value)
      throws IOException {
    Path file = settings.folder(Parameters.DN_SYSTEM_DIR).resolve(FILE);
    Map<Parameter<?>, String> values = new HashMap<>(PropertiesFile.read(file));
    values.put(parameter, value);
    PropertiesFile.write(file, values, "Values that replace the defaults of this node");
  }

  /** Returns whether neither a ConfigNode nor a DataNode has started with these settings. */
  public static boolean isNewNode(Settings settings) throws IOException {
    for (NodePlacement placement : NodePlacement.OF_ROLE.values()) {
      if (placement.hasNode(settings.folder(placement.systemDirectory()))) {
        return false;
      }
    }
    return true;
  }

  /** Replaces the defaults among {@code texts}, except for the parameters of the environment. */
  static void applyTo(Map<Parameter<?>, String> texts, Set<Parameter<?>> fromEnvironment, Path home)
      throws IOException {
    String directory =
        texts.getOrDefault(Parameters.DN_SYSTEM_DIR, Parameters.DN_SYSTEM_DIR.defaultText());
    PropertiesFile.read(home.resolve(directory).resolve(FILE))
        .forEach(
            (parameter, value) -> {
              String standard = parameter.defaultText();
              if (!fromEnvironment.contains(parameter)
                  && texts.getOrDefault(parameter, standard).equals(standard)) {
                texts.put(parameter, value);
              }
            });
  }
}
