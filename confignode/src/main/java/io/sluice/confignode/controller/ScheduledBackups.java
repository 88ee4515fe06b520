package io.sluice.confignode.controller;

import io.sluice.common.backup.CostConverter;
import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Rehearsal;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.InternalClients;
import io.sluice.common.problem.Durations;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.BackupStatusResp;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.backup.BackupSchedule;
import io.sluice.confignode.core.command.BackupCommand;
import io.sluice.confignode.core.metadata.BackupsImage;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.raft.NotLeadingException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs the cluster up whenever its {@link BackupSchedule} says so, and reports on that (ADR 99).
 * Thread-safe.
 */
public final class ScheduledBackups implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);

  private final LeaderContext context;
  private final Supplier<Map<String, String>> settings;
  private final boolean rehearsal;
  private final BackupAttempt.Nodes nodes;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final BackupSchedule schedule = new BackupSchedule();

  /** What a due backup does or waits for. */
  private volatile Optional<String> activity = Optional.empty();

  /** Says which nodes the last backup lacks, and why. */
  private volatile String omission = "";

  private volatile boolean omittedFailedNode;

  private volatile boolean closed;

  ScheduledBackups(
      LeaderContext context,
      CatalogBroadcast broadcast,
      LeaderTasks.Options options,
      MonotonicClock clock,
      WallClock wallClock) {
    this.context = context;
    this.settings = options.settings();
    this.rehearsal = options.rehearsal();
    var configNodes =
        new InternalClients<>(
            new ConfigNodeService.Client.Factory(),
            options.tls(),
            options.callTimeoutMs(),
            options.callTimeoutMs());
    this.nodes = new BackupAttempt.Nodes(context.health(), broadcast, context.calls(), configNodes);
    this.clock = clock;
    this.wallClock = wallClock;
  }

  void tick() {
    if (!rehearsal && (context.image().backups().isScheduled() || !target().isEmpty())) {
      context.tasks().start("The backup", this::step);
    }
  }

  private Outcome step() throws StatusException, NotLeadingException, InterruptedException {
    ClusterImage image = context.image();
    String target = target();
    UUID access = BackupSchedule.access(image, target);
    if (target.isEmpty()) {
      activity = Optional.empty();
      return stop(image);
    } else if (schedule.isDue(
        image.backups(), access, intervalMs(), wallClock.nowMs(), clock.nowMs())) {
      Optional<String> obstacle = obstacle(image);
      context.decide(new BackupCommand.Begin(obstacle.isEmpty()));
      activity =
          obstacle.map(reason -> "Waiting because " + reason).or(() -> Optional.of("Starting"));
      if (obstacle.isPresent()) {
        return Outcome.waiting(obstacle.get());
      }
      attempt(target);
    }
    activity = Optional.empty();
    return Outcome.DONE;
  }

  /**
   * Edges free their files when the schedule ends, so a new ConfigNode that merely lacks the
   * parameter must not end it.
   */
  private Outcome stop(ClusterImage image)
      throws StatusException, NotLeadingException, InterruptedException {
    Set<Integer> up = context.health().up(image.nodes().dataNodes().keySet());
    if (up.isEmpty()) {
      return Outcome.waiting("no DataNode is running");
    }
    for (int id : up) {
      try {
        Map<String, String> values =
            context
                .calls()
                .probe(image.nodes().dataNodes().get(id), DataNodeService.Client::runningSettings)
                .getVariables();
        if (!values.getOrDefault(BackupParameters.TARGET.key(), "").isEmpty()) {
          failed("backup_target is set on DataNode " + id + ", but not on the leading ConfigNode.");
          return Outcome.DONE;
        }
      } catch (TException e) {
        return Outcome.waiting("DataNode " + id + " does not answer");
      }
    }
    context.decide(new BackupCommand.Stop());
    return Outcome.DONE;
  }

  private Optional<String> obstacle(ClusterImage image) {
    Set<Integer> up = context.health().up(image.nodes().dataNodes().keySet());
    // The ConfigNode of a standalone process starts before its DataNode.
    return up.stream().noneMatch(node -> context.health().report(node).isPresent())
        ? Optional.of("no DataNode is running")
        : context.waitingCopy().or(() -> image.unsettledPlacement(node -> !up.contains(node)));
  }

  private void attempt(String target)
      throws StatusException, NotLeadingException, InterruptedException {
    schedule.begun();
    try {
      var attempt = new BackupAttempt(context.image(), target, wallClock.nowMs(), nodes, clock);
      while (!closed && target().equals(target)) {
        activity = Optional.of(attempt.activity());
        Optional<BackupsImage.Completed> backup = attempt.advance();
        if (backup.isPresent()) {
          noteOmissions(attempt);
          completed(backup.get());
          return;
        }
      }
    } catch (IOException e) {
      failed(FileTrouble.textOf(e));
    }
  }

  private void noteOmissions(BackupAttempt attempt) {
    omittedFailedNode = !attempt.failures().isEmpty();
    String reasons =
        Stream.concat(
                attempt.silentNodes().stream().map(node -> node + " did not answer."),
                attempt.failures().stream())
            .collect(Collectors.joining(" "));
    omission = reasons.isEmpty() ? "" : "The backup has all data, but not all replicas. " + reasons;
    if (!omission.isEmpty()) {
      LOG.warn(omission);
    }
  }

  private void completed(BackupsImage.Completed backup)
      throws StatusException, NotLeadingException, InterruptedException {
    context.decide(new BackupCommand.Complete(backup));
    schedule.succeeded(clock.nowMs());
    LOG.info(
        "Backup {} is complete: {} bytes, for which {} were uploaded",
        backup.number(),
        backup.sizeBytes(),
        backup.uploadedBytes());
    if (!backup.damage().isEmpty()) {
      LOG.warn("Backup {} has found that {}", backup.number(), backup.damage());
    }
  }

  private void failed(String reason)
      throws StatusException, NotLeadingException, InterruptedException {
    schedule.failed(clock.nowMs());
    if (!closed && !reason.equals(context.image().backups().failure())) {
      LOG.warn("The backup has failed and will be repeated. {}", reason);
      context.decide(new BackupCommand.Fail(reason));
    }
  }

  /** Executes START BACKUP. */
  public void request() throws StatusException {
    Optional<String> isolation = isolation();
    if (isolation.isPresent()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "Cannot start a backup: " + isolation.get() + ".");
    }
    if (target().isEmpty()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Cannot start a backup because backup_target is not set. See docs/operate/backup.md.");
    }
    schedule.request();
    tick();
  }

  /** Returns why this cluster must not write to the repository of its original. */
  private Optional<String> isolation() {
    return rehearsal ? Optional.of(Rehearsal.NO_BACKUPS) : context.waitingCopy();
  }

  /** Returns whether a backup is running or waiting to begin. */
  boolean isActive() {
    return activity.isPresent();
  }

  /** Returns the row of SHOW BACKUP. */
  public BackupStatusResp status() {
    Optional<String> doing =
        schedule.isRequested() ? Optional.of(activity.orElse("Starting")) : activity;
    BackupsImage backups = context.image().backups();
    var row = new BackupStatusResp(new Status(StatusCode.SUCCESS, "")).setTarget(target());
    Optional<BackupsImage.Completed> latest = backups.lastIn(row.getTarget());
    latest.ifPresent(
        last ->
            row.setNumber(last.number())
                .setStartedAtMs(last.startedAtMs())
                .setSizeBytes(last.sizeBytes())
                .setUploadedBytes(last.uploadedBytes())
                .setCost(
                    last.cost().equals(BackupCost.NONE)
                        ? null
                        : CostConverter.toInfo(last.cost())));

    Optional<String> isolation = isolation();
    if (isolation.isPresent()) {
      return row.setState("OFF").setMessage(isolation.get());
    }
    if (!backups.failure().isEmpty()) {
      return row.setState(doing.isPresent() ? "RETRYING" : "FAILED")
          .setMessage(doing.map(now -> now + ". Last failure: ").orElse("") + backups.failure());
    }
    if (row.getTarget().isEmpty()) {
      return row.setState("OFF").setMessage("backup_target is not set");
    }
    return doing.isPresent() || latest.isEmpty()
        ? row.setState("RUNNING").setMessage(doing.orElse("Starting"))
        : row.setState("OK").setMessage(remarksOn(latest.get()));
  }

  private String remarksOn(BackupsImage.Completed last) {
    return Stream.of(omission, last.damage(), exposureOf(last))
        .filter(remark -> !remark.isEmpty())
        .map(remark -> remark.replaceFirst("\\.$", ""))
        .collect(Collectors.joining("; "));
  }

  private static String exposureOf(BackupsImage.Completed last) {
    return last.holder().isEmpty()
        ? ""
        : "backup_target is inside the home directory of %s, so the backups would be lost with it"
            .formatted(last.holder());
  }

  List<Finding> findings() {
    BackupsImage backups = context.image().backups();
    if (rehearsal || !backups.isScheduled()) {
      return List.of();
    }
    long overdueMs = BackupSchedule.overdueMs(intervalMs());
    boolean overdue = wallClock.nowMs() - backups.unprotectedSinceMs() > overdueMs;
    return Stream.of(
            new Finding(
                ProblemCode.BACKUP_FAILED,
                backups.failure().isEmpty() && omittedFailedNode ? omission : backups.failure()),
            new Finding(
                ProblemCode.BACKUP_DAMAGED,
                backups.last().map(BackupsImage.Completed::damage).orElse("")),
            new Finding(
                ProblemCode.BACKUP_IN_HOME,
                backups.last().map(ScheduledBackups::exposureOf).orElse("")),
            new Finding(
                ProblemCode.BACKUP_OVERDUE,
                overdue
                    ? "there is no complete backup of the last " + Durations.roughly(overdueMs)
                    : ""))
        .filter(finding -> !finding.text().isEmpty())
        .map(Finding::sanitized)
        .toList();
  }

  private String target() {
    return setting(BackupParameters.TARGET);
  }

  private long intervalMs() {
    return setting(BackupParameters.INTERVAL).toMillis();
  }

  private <T> T setting(Parameter<T> parameter) {
    return parameter
        .type()
        .parse(settings.get().getOrDefault(parameter.key(), parameter.defaultText()));
  }

  @Override
  public void close() {
    closed = true;
    nodes.configNodes().close();
  }
}
