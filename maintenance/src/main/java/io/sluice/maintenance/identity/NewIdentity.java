package io.sluice.maintenance.identity;

import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.SoleConfigNode;
import io.sluice.common.config.StoredSettings;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.SecretFile;
import io.sluice.common.net.SecretStage;
import io.sluice.common.node.NodeRole;
import io.sluice.common.node.UnfinishedCommand;
import io.sluice.common.raft.log.LiveLog;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.confignode.core.backup.SingleMachine;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Identity;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.PipeSink;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.raft.StoredMetadata;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.home.StoppedNode;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.RegionFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * {@code ./sluice new-identity}: replaces the cluster ID in every file of a stopped standalone
 * node, and removes all that would make it contact the original or its surroundings. Each step is
 * atomic and idempotent, so the command can be repeated after an interruption.
 */
public final class NewIdentity {
  private static final String COMMAND = "new-identity";

  /**
   * The drops that are the original's to announce, the receivers to which even a stopped pipe sends
   * heartbeats, and their directives, one of which may probe an address.
   */
  private static final List<String> SYNC_STATE_OF_ORIGINAL =
      List.of("dropped", "receivers", "agendas");

  /** The original's OPC UA subscriptions, and the record by which this node is its copy. */
  private static final List<String> SYSTEM_STATE_OF_ORIGINAL =
      List.of("collectors", WaitingCopy.FINGERPRINT_FILE);

  private final NodeHome home;
  private final UUID oldId;
  private final UUID newId;

  private NewIdentity(NodeHome home, UUID oldId, UUID newId) {
    this.home = home;
    this.oldId = oldId;
    this.newId = newId;
  }

  /** Runs the command. If it is interrupted, the node does not start until it is run again. */
  public static void run(NodeHome home, PrintStream out) throws IOException {
    if (home.configNode().isEmpty() || home.dataNode().isEmpty()) {
      throw notStandalone(home);
    }
    List<Path> locked =
        Stream.of(Parameters.CN_SYSTEM_DIR, Parameters.DN_DATA_DIR)
            .flatMap(parameter -> home.settings().folders(parameter).stream())
            .toList();
    try (StoppedNode stopped = StoppedNode.require(home.directory(), locked)) {
      UnfinishedCommand marker = new UnfinishedCommand(home.directory());
      Optional<List<String>> ids = marker.resume(COMMAND);
      NewIdentity change =
          ids.isPresent()
              ? new NewIdentity(
                  home, UUID.fromString(ids.get().get(0)), UUID.fromString(ids.get().get(1)))
              : new NewIdentity(home, home.clusterId(), UUID.randomUUID());
      change.apply(marker, out);
    }
  }

  private static IOException notStandalone(NodeHome home) {
    return new IOException(
        ("The node in %s is one of several in its cluster. Only a standalone node can get a new"
                + " identity. Set up a new cluster, and import the data.")
            .formatted(home.directory()));
  }

  private void apply(UnfinishedCommand marker, PrintStream out) throws IOException {
    // Everything is read first, so that a damaged node is left as it is.
    Path log = home.metadataLog(Files.exists(home.metadataLog(newId)) ? newId : oldId);
    StoredMetadata metadata = readMetadata(log);
    List<RegionFolder> regions = readRegions();
    String name = newName(metadata.image());

    marker.begin(COMMAND, List.of(oldId.toString(), newId.toString()));
    ClusterImage before = metadata.image();
    metadata.replace(SingleMachine.detached(before).replay(changes(before, name)));
    Files.move(log, home.metadataLog(newId), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(log.getParent());
    for (RegionFolder region : regions) {
      Manifest.changeCluster(region.root(), region.files(), newId);
    }
    delete(Parameters.DN_SYNC_DIR, SYNC_STATE_OF_ORIGINAL);
    delete(Parameters.DN_SYSTEM_DIR, SYSTEM_STATE_OF_ORIGINAL);
    new SoleConfigNode(home.settings().folder(Parameters.CN_SYSTEM_DIR)).mark();
    if (hasBackups(before)) {
      StoredSettings stored = StoredSettings.of(home.settings(), NodeRole.ofProcess("standalone"));
      Map<Parameter<?>, String> values = stored.read();
      values.put(BackupParameters.TARGET, "");
      stored.write(values);
    }
    home.configNode().orElseThrow().changeCluster(newId, name);
    home.dataNode().orElseThrow().changeCluster(newId, name);
    replaceSecret();
    marker.finish();
    report(before, name, out);
  }

  private void delete(Parameter<String> parameter, List<String> names) throws IOException {
    Path directory = home.settings().folder(parameter);
    if (Files.isDirectory(directory)) {
      for (String name : names) {
        DurableFiles.deleteTree(directory.resolve(name));
      }
      DurableFiles.syncFolder(directory);
    }
  }

  /** The target may be in a variable that only the node has. */
  private boolean hasBackups(ClusterImage image) {
    return image.backups().isScheduled() || !home.settings().get(BackupParameters.TARGET).isEmpty();
  }

  /**
   * The original must not admit its copy, and the two must not have the same generated password.
   */
  private void replaceSecret() throws IOException {
    var content = new SecretFile.Content(ClusterSecret.random(), SecretStage.REQUIRED);
    for (String role : NodeRole.ofProcess("standalone")) {
      new SecretFile(home.settings().systemDirectory(role)).write(content);
    }
  }

  /** The default is ignored, because it may only mean that the node's environment is not set. */
  private String newName(ClusterImage image) throws IOException {
    String configured = home.settings().get(Parameters.CLUSTER_NAME);
    if (configured.contains("\n")) {
      throw new IOException("cluster_name must not contain a line break.");
    }
    return configured.equals(Parameters.CLUSTER_NAME.defaultText())
        ? image.identity().orElseThrow().clusterName()
        : configured;
  }

  private StoredMetadata readMetadata(Path log) throws IOException {
    long snapshotIndex = StoredMetadata.latestSnapshot(log).orElse(LiveLog.Position.NONE).index();
    if (!LogRecovery.recover(log, snapshotIndex)) {
      LogRecovery.dropUpTo(log, snapshotIndex);
    }
    StoredMetadata metadata = new StoredMetadata(log);
    if (metadata.image().identity().isEmpty()) {
      throw new IOException(
          "The metadata log in " + log + " is missing. See docs/operate/recovery.md.");
    }
    NodesImage nodes = metadata.image().nodes();
    if (nodes.configNodes().size() > 1 || nodes.dataNodes().size() > 1) {
      throw notStandalone(home);
    }
    return metadata;
  }

  /** Returns the directories of all logs and regions, after checking their manifests. */
  private List<RegionFolder> readRegions() throws IOException {
    List<RegionFolder> regions = new ArrayList<>();
    for (RegionFolder region : home.regions()) {
      Optional<Path> manifest = Manifest.newestIn(region.root());
      if (manifest.isPresent()) {
        ManifestListing.read(manifest.get(), region.files());
        regions.add(region);
      }
    }
    return regions;
  }

  private List<MetadataRecord> changes(ClusterImage image, String name) {
    Identity old = image.identity().orElseThrow();
    List<MetadataRecord> records = new ArrayList<>();
    records.add(
        new MetadataRecord.ClusterFounded(
            new Identity(newId, name, old.seriesSlotNum(), old.foundedAtMs(), old.precision())));
    // The pings of a copy would hide the death of the original.
    image
        .problems()
        .webhooks()
        .keySet()
        .forEach(hook -> records.add(new MetadataRecord.WebhookGone(hook)));
    // A stopped pipe sends heartbeats if it knows its receiver.
    for (PipeSink sink : image.pipes().sinks().values()) {
      var anyReceiver = new PipeSink.Move(sink.host(), sink.port(), Optional.empty());
      records.add(new MetadataRecord.PipeSinkSet(sink.moved(anyReceiver)));
    }
    long version = image.pipes().version() + 1;
    for (Pipe pipe : image.pipes().pipes().values()) {
      Pipe.Status status = pipe.status() == Pipe.Status.RUNNING ? Pipe.Status.STOP : pipe.status();
      records.add(new MetadataRecord.PipeSet(pipe.with(status, version)));
    }
    return records;
  }

  private void report(ClusterImage image, String name, PrintStream out) {
    out.println("This node now has the cluster ID " + newId + " instead of " + oldId + ".");
    out.println("Its name is " + name + ".");
    out.println(
        "It has a new cluster secret. Remove SLUICE_CLUSTER_SECRET and cluster_secret_file if they"
            + " are set, because they would bring back that of the original.");
    if (!image.users().users().containsKey(User.ROOT)) {
      out.println(
          "With that secret, root has a new password. After the next start, ./sluice password prints it.");
    }
    if (!image.problems().webhooks().isEmpty()) {
      out.println(
          "Its webhooks are dropped: %s. Create those that it needs again."
              .formatted(String.join(", ", image.problems().webhooks().keySet())));
    }
    if (hasBackups(image)) {
      out.println(
          "It makes no scheduled backups. To give it its own, run SET CONFIGURATION 'backup_target'='...', and then ./sluice backup --init.");
    }
    List<String> pipes = image.pipes().pipes().values().stream().map(Pipe::name).toList();
    if (!pipes.isEmpty()) {
      out.println("Its pipes are stopped: " + String.join(", ", pipes) + ".");
      out.println(
          """
          To admit a revoked box again, start it and run ./sluice join with its former name and a token that has replace=true. Keep its rows and its pipe.
          If this node is a copy of another one:
          Do not start them: they would write into the series of the original node. Give this node its own
          credentials. Then drop each pipe, delete the original's rows, and create the pipe again with its own
          prefix and a start time.
          See "Give a clone a new identity" in docs/operate/backup.md.""");
    }
  }
}
