package io.sluice.confignode.controller;

import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupJobResp;
import io.sluice.common.rpc.BackupPart;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.thrift.TException;

/**
 * One attempt at a backup: it announces the round, and has all DataNodes copied and then all
 * ConfigNodes, one after the other.
 */
final class BackupAttempt {
  /** A busy node may miss a call, which must not end a copy that has taken hours. */
  private static final int SILENT_CALLS_MAX = 3;

  private final ClusterImage image;
  private final UUID access;
  private final long startedAtMs;
  private final Deque<Copy> copies = new ArrayDeque<>();
  private final Set<String> damage = new LinkedHashSet<>();
  private long uploadedBytes;
  private int silentCalls;
  private boolean corrupt;

  private interface Call {
    BackupJobResp run() throws TException;
  }

  private record Copy(String node, Call call) {}

  /** Announces the round that {@code image} has begun to every DataNode, or fails. */
  BackupAttempt(
      ClusterImage image,
      UUID access,
      long startedAtMs,
      DataNodeCalls dataNodes,
      InternalClients<ConfigNodeService.Client> configNodes)
      throws IOException {
    this.image = image;
    this.access = access;
    this.startedAtMs = startedAtMs;
    String history = image.backups().history(image.identity().orElseThrow().clusterId()).toString();
    long attempt = new SecureRandom().nextLong();
    // One process then suffices for a standalone node.
    boolean pair = image.nodes().dataNodes().size() == 1 && image.nodes().configNodes().size() == 1;
    var ofData = new BackupJob(history, attempt, pair ? BackupPart.HOME : BackupPart.DATA_NODE);
    for (DataNodeMember node : image.nodes().dataNodes().values()) {
      String name = "DataNode " + node.id();
      try {
        check(name, dataNodes.operate(node, client -> client.takeCatalog(image.catalogVersion())));
      } catch (TException e) {
        throw silence(name, e);
      }
      copies.add(
          new Copy(name, () -> dataNodes.operate(node, client -> client.runBackupJob(ofData))));
    }
    var ofMetadata = new BackupJob(history, attempt, BackupPart.CONFIG_NODE);
    for (ConfigNodeMember node : image.nodes().configNodes().values()) {
      String name = "ConfigNode " + node.id();
      var at = new Endpoint(node.internal().host(), node.internal().port());
      // Without this node, copying the others would only fill the target.
      try {
        configNodes.callFresh(at, ConfigNodeService.Client::runningSettings);
      } catch (TException e) {
        throw silence(name, e);
      }
      copies.add(
          new Copy(
              name, () -> configNodes.callFresh(at, client -> client.runBackupJob(ofMetadata))));
    }
  }

  /** Returns the node that is being copied. */
  String node() {
    return copies.element().node();
  }

  /** Waits briefly for the present copy, and returns the backup if it is complete. */
  Optional<BackupsImage.Completed> advance() throws IOException {
    BackupJobResp answer;
    try {
      answer = copies.element().call().run();
      silentCalls = 0;
    } catch (TException e) {
      if (++silentCalls == SILENT_CALLS_MAX) {
        throw silence(node(), e);
      }
      return Optional.empty();
    }
    check(node(), answer.getStatus());
    if (!answer.isSetNumber()) {
      return Optional.empty();
    }
    uploadedBytes += answer.getUploadedBytes();
    if (!answer.getDamage().isEmpty()) {
      damage.add(answer.getDamage());
    }
    if (answer.getCorruptFiles() > 0) {
      corrupt = true;
      damage.add(
          "%d of the files of %s are corrupt, so the edges keep their points. Run SCRUB REGIONS"
              .formatted(answer.getCorruptFiles(), node()));
    }
    if (answer.getNumber() > 0) {
      return Optional.of(
          new BackupsImage.Completed(
              image.backups().begun(),
              corrupt ? image.backups().soundRound() : image.backups().begun(),
              answer.getNumber(),
              startedAtMs,
              access,
              answer.getSizeBytes(),
              uploadedBytes,
              String.join("; ", damage)));
    }
    copies.remove();
    if (copies.isEmpty()) {
      throw new IOException(
          "A node has joined during the backup, or the nodes do not share one backup_target.");
    }
    return Optional.empty();
  }

  private static void check(String node, Status status) throws IOException {
    if (status.getCode() != StatusCode.SUCCESS) {
      throw new IOException(node + ": " + status.getMessage());
    }
  }

  private static IOException silence(String node, TException e) {
    return new IOException(
        node
            + " does not answer, and a backup needs every node. Start it, or remove it from the cluster.",
        e);
  }
}
