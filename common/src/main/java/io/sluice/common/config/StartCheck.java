package io.sluice.common.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stops a start, before anything is written, if a configuration from IoTDB would do harm. */
public final class StartCheck {
  /** For each role, its directories, each with an entry that a node creates there. */
  private static final Map<String, List<Map.Entry<Parameter<String>, String>>> DIRECTORIES =
      Map.of(
          "confignode",
          List.of(Map.entry(Parameters.CN_SYSTEM_DIR, "identity")),
          "datanode",
          List.of(
              Map.entry(Parameters.DN_SYSTEM_DIR, "system.properties"),
              Map.entry(Parameters.DN_DATA_DIR, "regions.lock"),
              Map.entry(Parameters.DN_SYNC_DIR, "outgoing")));

  private StartCheck() {}

  /**
   * Checks the settings of a process.
   *
   * @param roles {@code confignode}, {@code datanode} or both
   * @throws SettingsException if a directory belongs to IoTDB, or as {@link #requireSupported}
   */
  public static void run(Settings settings, List<String> roles)
      throws IOException, SettingsException {
    List<String> errors = new ArrayList<>();
    for (String role : roles) {
      NodePlacement placement = NodePlacement.OF_ROLE.get(role);
      boolean exists = placement.hasNode(settings.folder(placement.systemDirectory()));
      for (Map.Entry<Parameter<String>, String> own : DIRECTORIES.get(role)) {
        for (Path directory : settings.folders(own.getKey())) {
          // Earlier versions did not check, so a node may already have its data there.
          boolean inUse = exists && Files.exists(directory.resolve(own.getValue()));
          Optional<Path> foreign = inUse ? Optional.empty() : IotdbDirectories.around(directory);
          if (foreign.isPresent()) {
            errors.add(
                "%s=%s is in IoTDB's directory %s"
                    .formatted(own.getKey().key(), directory, foreign.get()));
          }
        }
      }
    }
    if (!errors.isEmpty()) {
      throw new SettingsException(
          String.join("; ", errors)
              + ". Sluice does not open or change IoTDB's directories. Choose other directories or"
              + " another --home, and then copy the data with LOAD.",
          null);
    }
    requireSupported(settings);
  }

  /** Throws if ignoring a setting of IoTDB would change the meaning of data or the access to it. */
  public static void requireSupported(Settings settings) throws SettingsException {
    if (!settings.unsupported().isEmpty()) {
      throw new SettingsException(
          String.join("; ", settings.unsupported())
              + ". Remove these settings if that behavior is acceptable.",
          null);
    }
  }
}
