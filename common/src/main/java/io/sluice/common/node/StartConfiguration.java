package io.sluice.common.node;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.config.StartCheck;
import io.sluice.common.config.StoredSettings;
import io.sluice.common.metrics.MetricsAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The first step of a start and of its dry run. It changes no data. */
final class StartConfiguration {
  private StartConfiguration() {}

  /**
   * Reads and checks the settings, and loads the native libraries.
   *
   * @param nativeDirectory below the home; no other process may use it
   */
  static Reconfiguration load(Path home, List<String> roles, String nativeDirectory)
      throws IOException, SettingsException, NodeStartException {
    Path conf = Path.of(System.getProperty("sluice.conf", "conf"));
    new UnfinishedCommand(home).requireNone();
    Settings fromFiles = Settings.read(conf, home, System.getenv());
    StartCheck.run(fromFiles, roles);
    var libraries = new NativeLibraries(home.resolve(nativeDirectory));
    if (roles.contains("datanode")) {
      libraries.loadZstd();
    }
    Reconfiguration.Source source =
        () -> {
          Settings fresh = Settings.read(conf, home, System.getenv());
          StartCheck.requireSupported(fresh);
          return fresh;
        };
    var reconfiguration =
        new Reconfiguration(source, fromFiles, StoredSettings.of(fromFiles, roles));
    for (String role : roles) {
      NodeRole.named(role).check(reconfiguration.running());
    }
    MetricsAccess.of(reconfiguration.running(), host -> false);
    return reconfiguration;
  }
}
