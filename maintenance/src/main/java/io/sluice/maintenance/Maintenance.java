package io.sluice.maintenance;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.time.WallClock;
import io.sluice.maintenance.Arguments.UsageException;
import io.sluice.maintenance.backup.Backup;
import io.sluice.maintenance.checksum.RegionChecksums;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.identity.NewIdentity;
import io.sluice.maintenance.restore.BackupCheck;
import io.sluice.maintenance.restore.Restore;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The entry point of the maintenance commands.
 *
 * @param installation the default home directory, which also has the default configuration
 */
public record Maintenance(
    Path installation, Map<String, String> environment, PrintStream out, PrintStream err) {
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  /** Takes the installation directory, the command and its options. */
  public static void main(String[] arguments) {
    Maintenance commands =
        new Maintenance(Path.of(arguments[0]), System.getenv(), System.out, System.err);
    System.exit(commands.run(arguments[1], List.of(arguments).subList(2, arguments.length)));
  }

  /** Runs a command and returns its exit status. */
  public int run(String command, List<String> words) {
    try {
      switch (command) {
        case "backup" -> backup(new Arguments(words, "--home", "--conf", "--to", "--keep"));
        case "check-backup" ->
            BackupCheck.run(new Arguments(words, "--from").requiredPath("--from"), out);
        case "restore" ->
            restore(
                new Arguments(
                    words, "--home", "--conf", "--from", "--backup", "--node", "--previous"));
        case "checksums" ->
            RegionChecksums.run(node(new Arguments(words, "--home", "--conf")), out);
        case "new-identity" -> NewIdentity.run(node(new Arguments(words, "--home", "--conf")), out);
        default -> throw new UsageException("unknown command " + command);
      }
      return 0;
    } catch (UsageException e) {
      err.println("sluice: " + e.getMessage());
      return EXIT_USAGE;
    } catch (IOException e) {
      err.println("sluice: " + command + " failed: " + FileTrouble.textOf(e));
      return EXIT_FAILED;
    }
  }

  private void backup(Arguments arguments) throws UsageException, IOException {
    Path directory = arguments.requiredPath("--to");
    int keep = arguments.number("--keep", 1).orElse(Integer.MAX_VALUE);
    Backup.run(node(arguments), directory, keep, WallClock.SYSTEM, out);
  }

  private void restore(Arguments arguments) throws UsageException, IOException {
    Path home = arguments.path("--home").orElse(installation);
    Restore.run(
        new Restore.Request(
            arguments.requiredPath("--from"),
            home,
            arguments.path("--conf").orElse(home.resolve("conf")),
            arguments.number("--backup", 1),
            arguments.number("--node", 0),
            arguments.path("--previous"),
            environment),
        out);
  }

  /** Finds the node as the launcher does when it starts one. */
  private NodeHome node(Arguments arguments) throws IOException {
    Path home = arguments.path("--home").orElse(installation);
    Path usualConf =
        (Files.isDirectory(home.resolve("conf")) ? home : installation).resolve("conf");
    return NodeHome.read(home, arguments.path("--conf").orElse(usualConf), environment);
  }
}
