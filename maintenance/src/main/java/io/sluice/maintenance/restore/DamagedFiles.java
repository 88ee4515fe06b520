package io.sluice.maintenance.restore;

import io.sluice.common.config.Parameters;
import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.core.metadata.Identity;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.raft.StoredMetadata;
import io.sluice.maintenance.home.IdentityFile;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.LocalChunks;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Makes a node start although some of its restored files have holes, and says what each of them
 * costs.
 */
final class DamagedFiles {
  private static final String CREATED = "  The file is created again. No point is lost.";

  private final NodeBackup node;
  private final ClusterState cluster;
  private final Destination destination;
  private final PrintStream out;
  private final LostPoints lost;
  private final Set<UUID> brokenLogs = new TreeSet<>();
  private final Set<Path> brokenRegions = new TreeSet<>();
  private boolean brokenMetadata;

  DamagedFiles(NodeBackup node, ClusterState cluster, Destination destination, PrintStream out) {
    this.node = node;
    this.cluster = cluster;
    this.destination = destination;
    this.out = out;
    this.lost = new LostPoints(cluster.metadata().precision());
  }

  /** Handles the holes in the given files. */
  void handle(
      List<Download.Hole> holes, Map<String, LocalChunks.Place> files, Restore.Request request)
      throws IOException {
    Map<String, List<Download.Hole>> byFile =
        holes.stream()
            .collect(Collectors.groupingBy(Download.Hole::name, TreeMap::new, Collectors.toList()));
    for (Map.Entry<String, List<Download.Hole>> file : byFile.entrySet()) {
      file.getValue().forEach(hole -> out.println("WARNING: " + hole.damage().detail()));
      handle(file.getKey(), files.get(file.getKey()).path(), file.getValue());
    }
    if (brokenMetadata) {
      new StoredMetadata(destination.metadataLog(cluster.metadata()))
          .restartWith(cluster.metadata());
    }
    for (Path region : brokenRegions) {
      setAside(region);
    }
    for (Region log : cluster.logs()) {
      if (brokenLogs.contains(log.uuid())) {
        reset(log, request.standalone());
      }
    }
    lost.report(request.home().resolve("lost-points.txt"), out);
  }

  private void handle(String name, Path file, List<Download.Hole> holes) throws IOException {
    Optional<UUID> log = LogPlaces.logOf(name).map(UUID::fromString);
    if (file.endsWith("current/raft-meta")) {
      // The node replaces an empty vote.
      DurableFiles.replacePrivately(file, new byte[0]);
      out.println(CREATED);
    } else if (log.isPresent()) {
      handleInLog(log.get(), file, holes);
    } else if (name.startsWith(Parameters.CN_SYSTEM_DIR.key() + "/raft/")) {
      brokenMetadata = true;
      out.println(CREATED);
    } else if (createIdentity(name, file)) {
      out.println(CREATED);
    } else {
      Files.delete(file);
      DurableFiles.syncFolder(file.getParent());
      out.println("  The node starts without this file. It has no points.");
    }
  }

  private boolean createIdentity(String name, Path file) throws IOException {
    Identity identity = cluster.metadata().identity().orElseThrow();
    if (name.equals(Parameters.CN_SYSTEM_DIR.key() + "/identity")) {
      int port = cluster.metadata().nodes().configNodes().get(node.configNodeId()).raft().port();
      new IdentityFile(file, identity.clusterId(), node.configNodeId())
          .create("cluster_name=" + identity.clusterName() + "\nraft_port=" + port + "\n");
    } else if (name.equals(Parameters.DN_SYSTEM_DIR.key() + "/system.properties")) {
      new IdentityFile(file, identity.clusterId(), node.dataNodeId()).create("");
    } else {
      return false;
    }
    return true;
  }

  private void handleInLog(UUID log, Path file, List<Download.Hole> holes) throws IOException {
    String name = file.getFileName().toString();
    if (file.getParent().endsWith("files") && examine(file, holes)) {
      return;
    }
    brokenLogs.add(log);
    if (name.startsWith("manifest-") && databaseOf(file.getParent()).isPresent()) {
      brokenRegions.add(file.getParent());
    } else if (name.startsWith("manifest-") && !file.getParent().endsWith(log.toString())) {
      // Its database was dropped during the backup.
      DurableFiles.deleteTree(file.getParent());
    } else if (!name.startsWith("log_") && !name.equals("expired-before")) {
      // The node reads what is left of those two.
      Files.deleteIfExists(file);
    }
  }

  /** Returns false unless a readable manifest lists the file. */
  private boolean examine(Path file, List<Download.Hole> holes) throws IOException {
    ManifestListing listing;
    try {
      Path manifest = Manifest.newestIn(file.getParent().getParent()).orElseThrow();
      listing = ManifestListing.read(manifest, file.getParent());
    } catch (IOException damagedToo) {
      return false;
    }
    for (SealedFile listed : listing.files()) {
      if (file.equals(listed.path())) {
        lost.examine(listed, listing.image(), holes);
        return true;
      }
    }
    return false;
  }

  private Optional<String> databaseOf(Path region) {
    return cluster.metadata().databases().regions().values().stream()
        .filter(each -> !each.sharedLog() && region.endsWith(each.uuid().toString()))
        .map(Region::database)
        .findFirst();
  }

  /** A region without its manifest gets an empty one, and then what the log has. */
  private void setAside(Path region) throws IOException {
    String database = databaseOf(region).orElseThrow();
    Path disk =
        destination.dataDirectories().stream()
            .filter(region::startsWith)
            .reduce((outer, inner) -> inner)
            .orElseThrow();
    Path target = disk.resolve("discarded").resolve(region.getFileName());
    PrivateFiles.createDirectories(target.getParent());
    Files.move(region, target);
    DurableFiles.syncFolder(target.getParent());
    RegionStore.create(
        region,
        new ManifestIdentity(
            cluster.metadata().identity().orElseThrow().clusterId(),
            UUID.fromString(region.getFileName().toString()),
            database));
    out.printf(
        Locale.ROOT,
        "WARNING: A region of %s starts without its files, tags and aliases. To get the points back, LOAD a copy of the TsFiles in %s. See \"Recover data from TsFiles\" in docs/operate/recovery.md.%n",
        database,
        target);
  }

  /** Only one replica may be reset. The cluster rebuilds the others from it. */
  private void reset(Region log, boolean standalone) throws IOException {
    Optional<Path> disk = destination.diskOf(log.uuid());
    if (standalone || log.replicas().get(0) == node.dataNodeId()) {
      destination.requestReset(log.uuid());
    } else if (disk.isPresent()) {
      for (String kind : List.of("raft", "regions")) {
        DurableFiles.deleteTree(disk.get().resolve(kind).resolve(log.uuid().toString()));
      }
    }
    out.printf(
        Locale.ROOT,
        "WARNING: Log %s is reset at the start. Of the writes to %s that were not flushed at the time of the backup, those in a damaged object are lost. VERIFY SENDERS finds the points that edges still have.%n",
        log.uuid(),
        databasesIn(log));
  }

  private String databasesIn(Region log) {
    return cluster.metadata().databases().regions().values().stream()
        .filter(region -> !region.sharedLog() && region.logId() == log.id())
        .map(Region::database)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
