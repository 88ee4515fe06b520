package io.sluice.maintenance.backup;

import io.sluice.common.backup.BackupReport;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Rehearsal;
import io.sluice.common.config.Settings;
import io.sluice.common.node.UnfinishedCommand;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupPart;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.KeepAccess;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.raft.Descent;
import io.sluice.confignode.raft.KeptAccessFile;
import io.sluice.confignode.raft.StoredMetadata;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.objects.DirectoryStore;
import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.repository.BackupKey;
import io.sluice.maintenance.repository.Ownership;
import io.sluice.maintenance.repository.RegularCheck;
import io.sluice.maintenance.repository.Repository;
import io.sluice.maintenance.repository.RepositoryRun;
import io.sluice.maintenance.repository.RepositorySetup;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.store.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The commands that work on the repository in {@code backup_target}. */
public record TargetCommands(Settings settings, Path conf, PrintStream out) {
  /** {@code backup --init}. */
  public void init() throws IOException {
    try (ObjectStore store = openStore()) {
      if (store instanceof DirectoryStore directory) {
        createForNodeUser(directory.root());
      }
      createForNodeUser(keyFile().getParent());
      if (RepositorySetup.run(store, keyFile())) {
        giveToNodeUser(keyFile());
        out.println(
            "Created the key "
                + keyFile()
                + ". Keep a copy on another machine: without it, no backup can be restored.");
      }
      if (store instanceof DirectoryStore directory) {
        giveToNodeUser(directory.root());
      }
      out.println(store + " is ready for backups.");
      warnIf(isInHome(store));
    }
  }

  private void createForNodeUser(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createForNodeUser(directory.getParent());
      PrivateFiles.createDirectories(directory);
      giveToNodeUser(directory);
    }
  }

  /** The command may run under sudo, but the backups run as the user of the node. */
  private void giveToNodeUser(Path top) throws IOException {
    Path run = settings.belowHome("run");
    if (!"root".equals(System.getProperty("user.name")) || Files.notExists(settings.home())) {
      return;
    }
    UserPrincipal user = Files.getOwner(Files.exists(run) ? run : settings.home());
    try (Stream<Path> files = Files.walk(top, 1)) {
      for (Path file : files.filter(file -> !Files.isSymbolicLink(file)).toList()) {
        if (Files.getOwner(file).getName().equals("root")) {
          Files.setOwner(file, user);
        }
      }
    }
  }

  /** {@code backup --take-over}. */
  public void takeOver(NodeHome home, boolean acceptsLoss) throws IOException {
    ClusterImage image = requireMetadata(home);
    // Version 0.5.0 has not recorded the descent.
    long descentMs = descent().read().orElse(image.backups().unprotectedSinceMs());
    try (ObjectStore store = openStore()) {
      List<Integer> pinned =
          Ownership.takeOver(
              new Repository(store, BackupKey.read(keyFile())),
              ownerOf(home, image),
              descentMs,
              acceptsLoss);
      if (!pinned.isEmpty()) {
        out.println(
            "The backups "
                + pinned
                + " have writes that this copy lacks. They are kept until you run sluice backup --unpin.");
      }
      out.println(
          "This cluster now owns "
              + store
              + ". No other copy of it can add or remove backups there.");
      out.println("Run START BACKUP, so that the latest backup is one of this copy.");
    }
  }

  /** {@code backup --unpin}. */
  public void unpin(NodeHome home) throws IOException {
    BackupCatalog.Owner owner = ownerOf(home, requireMetadata(home));
    try (ObjectStore store = openStore()) {
      List<Integer> released =
          Ownership.unpin(new Repository(store, BackupKey.read(keyFile())), owner);
      out.println(
          released.isEmpty()
              ? "No backup is pinned."
              : "The backups " + released + " now expire according to backup_keep.");
    }
  }

  /** {@code backup --rescan}. */
  public void rescan(NodeHome home) throws IOException {
    BackupCatalog.Owner owner = ownerOf(home, requireMetadata(home));
    try (ObjectStore store = openStore()) {
      Ownership.requireListing(new Repository(store, BackupKey.read(keyFile())), owner);
      out.println(
          "The next backup lists all objects in "
              + store
              + ", and replaces those that are missing.");
    }
  }

  private ClusterImage requireMetadata(NodeHome home) throws IOException {
    return metadata(home)
        .orElseThrow(() -> new IOException("Run this command in the home of a ConfigNode."));
  }

  private Descent descent() {
    return new Descent(settings.folder(Parameters.CN_SYSTEM_DIR));
  }

  /** {@code backup} without a directory, for a cluster that has only this home. */
  public void backUpNow(NodeHome home) throws IOException {
    ClusterImage image =
        metadata(home)
            .filter(
                cluster ->
                    cluster.nodes().configNodes().size() == 1
                        && cluster.nodes().dataNodes().size() == home.dataNode().stream().count())
            .orElseThrow(
                () ->
                    new IOException(
                        "This cluster has several nodes. Run the statement START BACKUP instead."));
    BackupReport report =
        copy(
            home,
            new BackupJob(ownerOf(home, image).history().toString(), 0, BackupPart.HOME),
            out);
    BackupUsage month = report.cost().month();
    out.printf(
        Locale.ROOT,
        "It made %,d requests and downloaded %,d bytes. This month: %,d requests, %,d bytes uploaded and %,d downloaded.%n",
        report.cost().own().requests(),
        report.cost().own().downloadedBytes(),
        month.requests(),
        month.uploadedBytes(),
        month.downloadedBytes());
    if (!report.damage().isEmpty()) {
      out.println("WARNING: " + report.damage() + ".");
    }
    warnIf(report.targetInHome());
  }

  private boolean isInHome(ObjectStore store) {
    return store instanceof DirectoryStore directory
        && TargetPlace.isInHome(directory.root(), settings);
  }

  private void warnIf(boolean inHome) {
    if (inHome) {
      out.println(
          TargetPlace.WARNING
              + " Set backup_target to s3://BUCKET/PREFIX, or to a directory on another machine.");
    }
  }

  /**
   * Makes the copy that the leading ConfigNode has requested, and reports to the node that has
   * started this process.
   */
  public void runJob(NodeHome home, BackupJob job) throws IOException {
    var silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    out.println(copy(home, job, silent).line());
  }

  private BackupReport copy(NodeHome home, BackupJob job, PrintStream messages) throws IOException {
    Path local = settings.belowHome("run");
    PrivateFiles.createDirectories(local);
    var terms =
        new RepositoryRun.Terms(
            new BackupCatalog.Owner(home.clusterId(), UUID.fromString(job.getHistory())),
            job.getAttempt(),
            job.getDescentMs(),
            settings.get(BackupParameters.KEEP),
            new RegularCheck(
                settings.get(BackupParameters.INTERVAL),
                settings.get(BackupParameters.CHECK_INTERVAL),
                settings.get(BackupParameters.CHECK_BUDGET)),
            local.resolve("backup-cache"),
            home.configNode().isPresent() ? Optional.of(descent()) : Optional.empty());
    try (ObjectStore store = openStore();
        FileChannel lock = PrivateFiles.create(local.resolve("backup.lock"))) {
      if (lock.tryLock() == null) {
        out.println("Waiting for another backup of this node.");
        lock.lock();
      }
      var run =
          new RepositoryRun(
              new Repository(store, BackupKey.read(keyFile())), terms, WallClock.SYSTEM.nowMs());
      Set<Integer> omitted = job.isSetOmitted() ? job.getOmitted() : Set.of();
      var backup = new Backup(home, job.getPart(), omitted, run, WallClock.SYSTEM, messages);
      try (run) {
        backup.copyUntilConsistent();
      }
      return run.report(backup.corruptFiles(), isInHome(store));
    }
  }

  /** Returns the metadata, including what a restore has left for the first start. */
  private Optional<ClusterImage> metadata(NodeHome home) throws IOException {
    new UnfinishedCommand(home.directory()).requireNone();
    if (home.configNode().isEmpty()) {
      return Optional.empty();
    }
    Optional<KeepAccess> kept =
        new KeptAccessFile(settings.folder(Parameters.CN_SYSTEM_DIR)).read();
    ClusterImage image = new StoredMetadata(home.metadataLog(home.clusterId())).image();
    List<MetadataRecord> waiting = kept.map(changes -> changes.decide(image, 0)).orElse(List.of());
    if (!waiting.isEmpty() && image.nodes().configNodes().size() > 1) {
      throw new IOException("Start the restored ConfigNodes first.");
    }
    return Optional.of(image.replay(waiting));
  }

  private static BackupCatalog.Owner ownerOf(NodeHome home, ClusterImage image) throws IOException {
    return new BackupCatalog.Owner(home.clusterId(), image.backups().history(home.clusterId()));
  }

  private String requireTarget() throws IOException {
    String target = settings.get(BackupParameters.TARGET);
    if (target.isEmpty()) {
      throw new IOException("backup_target is not set for this node. See docs/operate/backup.md.");
    }
    return target;
  }

  private ObjectStore openStore() throws IOException {
    if (settings.isRehearsal()) {
      throw new IOException(
          Rehearsal.NO_BACKUPS + ". See \"Rehearse a restore\" in docs/operate/backup.md.");
    }
    ObjectStore store = ObjectStore.open(requireTarget(), settings.home());
    if (store instanceof DirectoryStore directory) {
      TargetPlace.requireOutside(directory.root(), settings, conf);
      if (keyFile().startsWith(directory.root())) {
        throw new IOException("backup_key_file must not be inside backup_target.");
      }
    }
    return store;
  }

  private Path keyFile() {
    return settings.belowHome(settings.get(BackupParameters.KEY_FILE));
  }
}
