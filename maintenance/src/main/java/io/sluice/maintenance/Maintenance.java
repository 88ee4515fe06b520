package io.sluice.maintenance;

import io.sluice.common.backup.BackupProcess;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupPart;
import io.sluice.common.time.WallClock;
import io.sluice.maintenance.Arguments.UsageException;
import io.sluice.maintenance.backup.Backup;
import io.sluice.maintenance.backup.TargetCommands;
import io.sluice.maintenance.checksum.RegionChecksums;
import io.sluice.maintenance.extract.NodeLink;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.identity.NewIdentity;
import io.sluice.maintenance.model.InsertedHistory;
import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.objects.PatientStore;
import io.sluice.maintenance.repository.BackupKey;
import io.sluice.maintenance.repository.CostBench;
import io.sluice.maintenance.repository.Repository;
import io.sluice.maintenance.repository.RepositoryReader;
import io.sluice.maintenance.restore.BackupCheck;
import io.sluice.maintenance.restore.Restore;
import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.BackupSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entry point of the maintenance commands.
 *
 * @param installation the default home directory, which also has the default configuration
 */
public record Maintenance(
    Path installation, Map<String, String> environment, PrintStream out, PrintStream err) {
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  /** How long the commands wait for a store that has stopped answering. */
  private static final Duration RESTORE_PATIENCE = Duration.ofDays(1);

  private static final Duration CHECK_PATIENCE = Duration.ofMinutes(10);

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
        case "backup" ->
            backup(
                new Arguments(
                    words,
                    "--home",
                    "--conf",
                    "--to",
                    "--keep",
                    "--init",
                    "--take-over",
                    "--accept-loss",
                    "--unpin",
                    "--rescan"));
        case "backup-job" ->
            backupJob(
                new Arguments(
                    words,
                    "--home",
                    "--conf",
                    "--part",
                    "--history",
                    "--attempt",
                    "--descent-ms",
                    "--omitted"));
        case "backup-read" ->
            backupRead(
                new Arguments(
                    words,
                    "--home",
                    "--conf",
                    "--from",
                    "--to",
                    "--backup",
                    "--series",
                    "--first",
                    "--last",
                    "--prefix",
                    "--cluster",
                    "--precision",
                    "--region",
                    "--end",
                    "--length",
                    "--crc32c"));
        case "check-backup" -> check(new Arguments(words, "--from", "--key-file", "--quick"));
        case "restore" ->
            restore(
                new Arguments(
                    words,
                    "--home",
                    "--conf",
                    "--from",
                    "--backup",
                    "--node",
                    "--previous",
                    "--key-file",
                    "--closed",
                    "--standalone",
                    "--rehearsal",
                    "--accept-damage"));
        case "checksums" ->
            RegionChecksums.run(node(new Arguments(words, "--home", "--conf")), out);
        case "new-identity" -> NewIdentity.run(node(new Arguments(words, "--home", "--conf")), out);
        case "bench-history" ->
            insertHistory(
                new Arguments(words, "--home", "--conf", "--days", "--days-with-readings"));
        case "bench-backup-cost" ->
            CostBench.run(
                new Arguments(words, "--objects").number("--objects", 2_000).orElse(72_000), out);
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
    if (Stream.of("--to", "--init", "--take-over", "--unpin", "--rescan")
                .filter(arguments::has)
                .count()
            > 1
        || (arguments.has("--accept-loss") && !arguments.has("--take-over"))
        || (arguments.has("--keep") && !arguments.has("--to"))) {
      throw new UsageException(
          "give only one of --init, --take-over [--accept-loss], --unpin, --rescan and --to DIR [--keep N]");
    }
    if (arguments.has("--to")) {
      if (ObjectStore.isBucket(arguments.location("--to"))) {
        throw new UsageException(
            "--to requires a directory. For a bucket, set backup_target and omit --to");
      }
      int keep = arguments.number("--keep", 1).orElse(Integer.MAX_VALUE);
      Backup.run(
          node(arguments), arguments.path("--to").orElseThrow(), keep, WallClock.SYSTEM, out);
      return;
    }
    TargetCommands target = target(arguments);
    if (arguments.has("--init")) {
      target.init();
    } else if (arguments.has("--take-over")) {
      target.takeOver(node(arguments), arguments.has("--accept-loss"));
    } else if (arguments.has("--unpin")) {
      target.unpin(node(arguments));
    } else if (arguments.has("--rescan")) {
      target.rescan(node(arguments));
    } else if (target.settings().get(BackupParameters.TARGET).isEmpty()) {
      throw new UsageException("--to DIR is required unless backup_target is set");
    } else {
      target.backUpNow(node(arguments));
    }
  }

  private void backupJob(Arguments arguments) throws UsageException, IOException {
    BackupProcess.endWithNode(() -> {});
    var job =
        new BackupJob(
            arguments.required("--history"),
            Long.parseLong(arguments.required("--attempt")),
            BackupPart.valueOf(arguments.required("--part")));
    job.setOmitted(arguments.list("--omitted").map(Integer::valueOf).collect(Collectors.toSet()));
    arguments.list("--descent-ms").map(Long::valueOf).forEach(job::setDescentMs);
    target(arguments).runJob(node(arguments), job);
  }

  private void backupRead(Arguments arguments) throws UsageException, IOException {
    var node = new NodeLink(item -> out.println(item.line()));
    BackupProcess.endWithNode(node::fileTaken);
    new BackupRead(
            arguments, NodeHome.settings(home(arguments), conf(arguments), environment), node)
        .run();
  }

  private void insertHistory(Arguments arguments) throws UsageException, IOException {
    int days = arguments.number("--days", 1).orElse(1);
    int withReadings = arguments.number("--days-with-readings", 1).orElse(days);
    InsertedHistory.run(node(arguments), days, Math.min(days, withReadings));
  }

  private void check(Arguments arguments) throws UsageException, IOException {
    try (BackupSource source = source(arguments, key(arguments), CHECK_PATIENCE)) {
      BackupCheck.run(source, arguments.has("--quick"), out);
    }
  }

  private void restore(Arguments arguments) throws UsageException, IOException {
    Path home = home(arguments);
    boolean rehearsal = arguments.has("--rehearsal");
    var request =
        new Restore.Request(
            home,
            arguments.path("--conf").orElse(home.resolve("conf")),
            arguments.number("--backup", 1),
            arguments.number("--node", 0),
            arguments.path("--previous"),
            key(arguments),
            rehearsal || arguments.has("--standalone"),
            rehearsal || arguments.has("--closed"),
            rehearsal,
            arguments.has("--accept-damage"),
            environment);
    try (BackupSource source = source(arguments, request.key(), RESTORE_PATIENCE)) {
      Restore.run(source, request, out);
    }
  }

  /** Returns the key unless the source is a directory of unencrypted backups. */
  private static Optional<BackupKey> key(Arguments arguments) throws UsageException, IOException {
    String from = arguments.location("--from");
    if (!ObjectStore.isBucket(from) && !RepositoryReader.isIn(Path.of(from))) {
      return Optional.empty();
    }
    return Optional.of(
        BackupKey.read(
            arguments
                .path("--key-file")
                .orElseThrow(
                    () ->
                        new UsageException(
                            "these backups are encrypted, so --key-file FILE is required"))));
  }

  private BackupSource source(Arguments arguments, Optional<BackupKey> key, Duration patience)
      throws UsageException, IOException {
    if (key.isEmpty()) {
      return BackupDirectory.forReading(arguments.path("--from").orElseThrow());
    }
    var store =
        PatientStore.open(
            arguments.location("--from"),
            Path.of(""),
            patience,
            warning -> out.println("WARNING: " + warning));
    return new RepositoryReader(new Repository(store, key.get()));
  }

  private TargetCommands target(Arguments arguments) throws IOException {
    return new TargetCommands(
        NodeHome.settings(home(arguments), conf(arguments), environment), conf(arguments), out);
  }

  private NodeHome node(Arguments arguments) throws IOException {
    return NodeHome.read(home(arguments), conf(arguments), environment);
  }

  private Path home(Arguments arguments) {
    return arguments.path("--home").orElse(installation);
  }

  /** Finds the configuration as the launcher does when it starts a node. */
  private Path conf(Arguments arguments) {
    Path own = home(arguments).resolve("conf");
    return arguments
        .path("--conf")
        .orElse(Files.isDirectory(own) ? own : installation.resolve("conf"));
  }
}
