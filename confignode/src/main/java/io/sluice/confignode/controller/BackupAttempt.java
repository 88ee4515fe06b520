package io.sluice.confignode.controller;

import io.sluice.common.backup.CostConverter;
import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.feature.Feature;
import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupJobResp;
import io.sluice.common.rpc.BackupPart;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.confignode.core.backup.BackupQuorum;
import io.sluice.confignode.core.backup.BackupSchedule;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.thrift.TException;

/**
 * One attempt at a backup: it announces the round, and has all DataNodes copied and then all
 * ConfigNodes, one after the other. It omits the nodes that {@link BackupQuorum} can do without.
 */
final class BackupAttempt {
  /** A busy node may miss a call, which must not end a copy that has taken hours. */
  private static final int SILENT_CALLS_MAX = 3;

  /** Allows for a confirmation that is still on its way to a DataNode. */
  private static final long MARGIN_MS = 5_000;

  private static final long POLL_MS = 500;

  private final ClusterImage image;
  private final NodeHealth health;
  private final String target;
  private final long startedAtMs;
  private final long attempt = new SecureRandom().nextLong();
  private final Deque<Copy> copies = new ArrayDeque<>();
  private final Set<String> damage = new LinkedHashSet<>();
  private final Set<Integer> omitted = new TreeSet<>();
  private final List<String> silent = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  /** Ends when the DataNodes that have missed the round no longer report the previous one. */
  private final Backoff announcement;

  /** The copy of a ConfigNode that can complete the backup if all later ones are omitted. */
  private Optional<Copy> copiedMetadata = Optional.empty();

  private long descentMs;
  private long uploadedBytes;
  private BackupCost cost = BackupCost.NONE;
  private String holder = "";
  private int silentCalls;
  private boolean corrupt;

  /** How the leader reaches the nodes. */
  record Nodes(
      NodeHealth health,
      CatalogBroadcast broadcast,
      DataNodeCalls dataNodes,
      InternalClients<ConfigNodeService.Client> configNodes) {}

  private interface Call {
    BackupJobResp run(BackupJob job) throws TException;
  }

  private record Copy(int id, String node, BackupPart part, Call call) {}

  /** Announces the round that {@code image} has begun, or fails if too few nodes answer. */
  BackupAttempt(
      ClusterImage image, String target, long startedAtMs, Nodes nodes, MonotonicClock clock)
      throws IOException {
    this.image = image;
    this.health = nodes.health;
    this.target = target;
    this.startedAtMs = startedAtMs;
    boolean uninformed = addDataNodes(nodes);
    announcement =
        Backoff.within(clock, uninformed ? BackupRounds.CONFIRMED_MS_MAX + MARGIN_MS : 0, POLL_MS);
    addConfigNodes(nodes);
  }

  /** Returns whether a DataNode may be running without knowing the round. */
  private boolean addDataNodes(Nodes nodes) throws IOException {
    // One process then suffices for a standalone node.
    boolean pair = image.nodes().dataNodes().size() == 1 && image.nodes().configNodes().size() == 1;
    boolean uninformed = false;
    for (DataNodeMember node : image.nodes().dataNodes().values()) {
      var copy =
          new Copy(
              node.id(),
              "DataNode " + node.id(),
              pair ? BackupPart.HOME : BackupPart.DATA_NODE,
              job -> nodes.dataNodes.operate(node, client -> client.runBackupJob(job)));
      CatalogDelivery.Outcome outcome = nodes.broadcast.tell(node, image);
      if (outcome == CatalogDelivery.Outcome.DELIVERED) {
        copies.add(copy);
      } else {
        omitSilent(copy);
        uninformed |= outcome != CatalogDelivery.Outcome.REFUSED;
      }
    }
    return uninformed;
  }

  private void addConfigNodes(Nodes nodes) throws IOException {
    for (ConfigNodeMember node : image.nodes().configNodes().values()) {
      var at = new Endpoint(node.internal().host(), node.internal().port());
      var copy =
          new Copy(
              node.id(),
              "ConfigNode " + node.id(),
              BackupPart.CONFIG_NODE,
              job -> nodes.configNodes.callFresh(at, client -> client.runBackupJob(job)));
      try {
        descentMs = Math.max(descentMs, nodes.configNodes.callFresh(at, this::askForDescent));
        copies.add(copy);
      } catch (TException e) {
        omitSilent(copy);
      }
    }
  }

  private long askForDescent(ConfigNodeService.Client client) throws TException {
    if (image.featureLevel() >= Feature.QUORUM_BACKUPS.level()) {
      return client.backupDescent();
    }
    client.runningSettings();
    return 0;
  }

  /** Says what the attempt is doing. */
  String activity() {
    return announcement.expired()
        ? "Copying " + copies.element().node()
        : "Waiting for " + String.join(" and ", silent);
  }

  /** Returns the nodes that the backup lacks because they did not answer. */
  List<String> silentNodes() {
    return silent;
  }

  /** Returns why the backup lacks the other omitted nodes. */
  List<String> failures() {
    return failures;
  }

  /** Waits briefly for the present copy, and returns the backup if it is complete. */
  Optional<BackupsImage.Completed> advance() throws IOException, InterruptedException {
    if (!announcement.expired()) {
      announcement.pause();
      return Optional.empty();
    }
    Copy copy = copies.element();
    BackupJobResp answer;
    try {
      answer = copy.call().run(job(copy.part()));
      silentCalls = 0;
    } catch (TException e) {
      if (++silentCalls == SILENT_CALLS_MAX) {
        omitSilent(copy);
        next();
      }
      return Optional.empty();
    }
    if (answer.getStatus().getCode() != StatusCode.SUCCESS) {
      omitFailed(copy, answer.getStatus().getMessage());
      next();
      return Optional.empty();
    }
    if (!answer.isSetNumber()) {
      return Optional.empty();
    }
    uploadedBytes += answer.getUploadedBytes();
    if (answer.isSetCost() && recordsCost()) {
      cost = cost.then(CostConverter.fromInfo(answer.getCost()));
      holder = answer.isTargetInHome() ? copy.node() : holder;
    }
    if (!answer.getDamage().isEmpty()) {
      damage.addAll(List.of(answer.getDamage().split("; ")));
    }
    if (answer.getCorruptFiles() > 0) {
      corrupt = true;
      damage.add(
          "%d of the files of %s are corrupt, so the edges keep their points. Run SCRUB REGIONS"
              .formatted(answer.getCorruptFiles(), copy.node()));
    }
    if (answer.getNumber() > 0) {
      return Optional.of(
          new BackupsImage.Completed(
              image.backups().begun(),
              corrupt
                      || !BackupQuorum.hasLeaders(
                          image, omitted, health.leaders(image.databases().logs()))
                  ? image.backups().soundRound()
                  : image.backups().begun(),
              answer.getNumber(),
              startedAtMs,
              BackupSchedule.access(image, target),
              answer.getSizeBytes(),
              uploadedBytes,
              String.join("; ", damage),
              cost,
              recordsCost() ? target : "",
              holder));
    }
    next();
    return Optional.empty();
  }

  private boolean recordsCost() {
    return image.featureLevel() >= Feature.BACKUP_COSTS.level();
  }

  private BackupJob job(BackupPart part) {
    UUID history = image.backups().history(image.identity().orElseThrow().clusterId());
    return new BackupJob(history.toString(), attempt, part)
        .setOmitted(Set.copyOf(omitted))
        .setDescentMs(descentMs);
  }

  private void next() throws IOException {
    silentCalls = 0;
    Copy ended = copies.remove();
    if (!omitted.contains(ended.id())) {
      copiedMetadata = Optional.of(ended).filter(copy -> copy.part() == BackupPart.CONFIG_NODE);
    } else if (copies.isEmpty()) {
      copiedMetadata.ifPresent(copies::add);
    }
    if (copies.isEmpty()) {
      throw new IOException(
          "A node has joined during the backup, or the nodes do not share one backup_target.");
    }
  }

  private void omitSilent(Copy copy) throws IOException {
    silent.add(copy.node());
    Optional<String> obstacle = omit(copy);
    if (obstacle.isPresent()) {
      throw new IOException(
          "%s does not answer, and %s. Start it, or see docs/operate/recovery.md."
              .formatted(copy.node(), obstacle.get()));
    }
  }

  /** Most failures pass, so only a repeated attempt omits the node. */
  private void omitFailed(Copy copy, String reason) throws IOException {
    failures.add(copy.node() + ": " + reason);
    if (image.backups().failure().isEmpty() || omit(copy).isPresent()) {
      throw new IOException(failures.get(0));
    }
  }

  private Optional<String> omit(Copy copy) {
    omitted.add(copy.id());
    return BackupQuorum.obstacle(image, omitted);
  }
}
