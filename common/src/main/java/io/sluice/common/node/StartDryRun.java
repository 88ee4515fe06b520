package io.sluice.common.node;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.PortCheck;
import io.sluice.common.net.SecretStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The command {@code sluice check ROLE}, which tells whether this version can start a node with
 * this Java, configuration and free space. It also fails if an upgrade could lock out a sensor or
 * an edge. It changes no data, so another version may be running.
 */
public final class StartDryRun {
  /** Room for the native libraries, new log segments and the files that a restart seals. */
  private static final long FREE_MEGABYTES_MIN = 64;

  private StartDryRun() {}

  public static void main(String[] arguments) {
    try {
      check(Main.home(), NodeRole.ofProcess(arguments[0]));
    } catch (IOException | SettingsException | NodeStartException e) {
      System.err.println("sluice: cannot start: " + FileTrouble.textOf(e));
      System.exit(Main.EXIT_CANNOT_START);
    }
    System.out.println(arguments[0] + " can start");
    System.exit(0);
  }

  private static void check(Path home, List<String> roles)
      throws IOException, SettingsException, NodeStartException {
    requireSpace(List.of(home));
    Reconfiguration configuration = StartConfiguration.load(home, roles, "run/native-check");
    Settings settings = configuration.running();
    SecretStage stage;
    try (var certificates = ClusterCertificates.open(configuration, roles, System.getenv())) {
      stage = certificates.tls().secret().stage();
    }
    PortCheck.Rule ports = PortCheck.forNextStart();
    for (String role : roles) {
      NodeRole.named(role).dryRun(settings, ports);
    }
    if (roles.contains("confignode")) {
      requireSpace(settings.folders(Parameters.CN_SYSTEM_DIR));
    }
    if (roles.contains("datanode")) {
      requireSpace(settings.folders(Parameters.DN_SYSTEM_DIR));
      requireSpace(settings.folders(Parameters.DN_SYNC_DIR));
      requireSpace(settings.folders(Parameters.DN_DATA_DIR));
    }
    // A cluster that uses its secret has been upgraded, and has the new defaults already.
    if (!stage.hasReached(SecretStage.SHARED)) {
      printReviews(settings, roles);
      requireNoLockout(settings, roles);
    }
  }

  /** The Debian package finds these lines by their first word. */
  private static void printReviews(Settings settings, List<String> roles)
      throws IOException, NodeStartException {
    for (String role : roles) {
      if (settings.hasNode(role)) {
        NodeRole.named(role)
            .reviews(settings)
            .forEach(text -> System.out.println("review: " + text));
      }
    }
  }

  private static void requireNoLockout(Settings settings, List<String> roles)
      throws IOException, NodeStartException {
    List<String> lockouts = new ArrayList<>();
    for (String role : roles) {
      if (settings.hasNode(role)) {
        lockouts.addAll(NodeRole.named(role).lockouts(settings));
      }
    }
    if (!lockouts.isEmpty()) {
      // UPGRADE_REFUSED has room for only the first line.
      String more = lockouts.size() > 1 ? " sluice check lists further steps.\n" : "";
      throw new NodeStartException(
          lockouts.get(0) + more + String.join("\n", lockouts.subList(1, lockouts.size())), null);
    }
  }

  /**
   * One of the directories suffices, because a node runs although some of its disks have failed.
   */
  private static void requireSpace(List<Path> directories) throws IOException {
    long megabytes =
        directories.stream()
            .map(StartDryRun::existingPart)
            .filter(path -> Files.isDirectory(path) && Files.isWritable(path))
            .mapToLong(path -> path.toFile().getUsableSpace() >> 20)
            .max()
            .orElseThrow(
                () ->
                    new IOException(
                        directories.get(0) + " is not a directory to which the node may write"));
    if (megabytes < FREE_MEGABYTES_MIN) {
      throw new IOException(
          "%s has less than %d MB of free space. Free some space."
              .formatted(directories.get(0), FREE_MEGABYTES_MIN));
    }
  }

  private static Path existingPart(Path path) {
    return Files.exists(path) ? path : existingPart(path.toAbsolutePath().getParent());
  }
}
