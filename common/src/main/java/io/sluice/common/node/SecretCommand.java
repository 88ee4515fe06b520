package io.sluice.common.node;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.SecretFile;
import java.io.IOException;

/** The command {@code sluice secret}, which prints the cluster secret that a node has stored. */
public final class SecretCommand {
  private SecretCommand() {}

  public static void main(String[] arguments) {
    try {
      Settings settings = Settings.ofThisProcess();
      SecretFile.Content stored =
          new SecretSources(settings, System.getenv())
              .stored(SecretSources.BOTH_ROLES)
              .orElseThrow(
                  () ->
                      new IOException(
                          "No node in %s has one. A new node gets it at its first start, and an upgraded one when all nodes of its cluster run 0.7.0 or later. To add a node before that, start it with SLUICE_CLUSTER_SECRET=pending."
                              .formatted(settings.home())));
      System.out.println(stored.secret().text());
    } catch (IOException | SettingsException e) {
      System.err.println("sluice: cannot print the cluster secret: " + FileTrouble.textOf(e));
      System.exit(1);
    }
  }
}
