package io.sluice.confignode.senders;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessReportResp;
import io.sluice.common.rpc.SenderDeviceInfo;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.rpc.SendersReportResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.command.RevokeSender;
import io.sluice.confignode.core.command.SaveSenders;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.problem.Survey;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the table of senders for one term of a leader, and keeps it stored. Thread-safe. */
public final class SenderMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SenderMonitor.class);

  private static final int ROWS_MAX = 20_000;

  /** A longer time between two ticks means that this process was paused. */
  private static final long TICK_GAP_MS_MAX = 10_000;

  private static final long SAVE_MS_MAX = 20_000;

  private final Supplier<ClusterImage> image;
  private final Function<Command, CompletableFuture<?>> decide;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final SenderTable table;
  private final SenderHistories histories;
  private final SenderDirectives directives;
  private final FleetDevices devices;
  private final LongSupplier pauseMsMax;
  private final ProcessArbiter arbiter;
  private final SavePlan plan;
  private final SenderMeters meters;

  private CompletableFuture<Void> saving = CompletableFuture.completedFuture(null);
  private long tickedAtMs;

  /**
   * Restores the table from the image, which must include all entries of earlier terms.
   *
   * @param pauseMsMax returns the pause that every sender and device may make
   */
  public SenderMonitor(
      Supplier<ClusterImage> image,
      Function<Command, CompletableFuture<?>> decide,
      LongSupplier pauseMsMax,
      MeterRegistry registry,
      MonotonicClock clock,
      WallClock wallClock) {
    this.image = image;
    this.decide = decide;
    this.clock = clock;
    this.wallClock = wallClock;
    this.tickedAtMs = clock.nowMs();
    this.table = new SenderTable(image.get().senders().values(), ROWS_MAX, tickedAtMs);
    this.histories = new SenderHistories(image.get().management().histories());
    this.directives = new SenderDirectives(image, table, histories);
    this.devices = new FleetDevices(table);
    this.pauseMsMax = pauseMsMax;
    this.arbiter = new ProcessArbiter(new SecureRandom().nextLong(), ROWS_MAX, tickedAtMs);
    this.plan = new SavePlan(tickedAtMs);
    this.meters = new SenderMeters(registry);
    for (ProblemMemo.Flow flow : image.get().problems().memos(ProblemMemo.Flow.class)) {
      Optional.ofNullable(table.tracked().get(flow.sender()))
          .ifPresent(row -> row.watch().restore(flow, row.snapshot().activity().lastDataMs()));
    }
    for (ProblemMemo.Devices list : image.get().problems().memos(ProblemMemo.Devices.class)) {
      Optional.ofNullable(table.tracked().get(list.sender()))
          .ifPresent(row -> row.watch().roster().restore(list));
    }
    followExpectations();
    expectBoxes();
    meters.update(marked(table.unsorted()));
  }

  /** Applies a DataNode's report, and returns what it is to tell senders, by channel. */
  public synchronized SendersReportResp report(SendersReport report) {
    var now = new ClockReading(clock.nowMs(), wallClock.nowMs());
    return new SendersReportResp()
        .setOverwrites(table.report(report, now))
        .setDirectives(directives.answer(report, now.epochMs()))
        .setDevices(devices.answer(report, now.epochMs()));
  }

  /** Returns the pause that every sender may make. */
  private long followExpectations() {
    long pauseMs = pauseMsMax.getAsLong();
    table.allowPauses(pauseMs);
    devices.update(image.get().problems().workingHours().values(), pauseMs);
    return pauseMs;
  }

  /** Returns the rows of SHOW SENDER DEVICES. */
  public synchronized List<SenderDeviceInfo> devices(SenderScope scope) throws StatusException {
    return devices.list(scope, wallClock.nowMs());
  }

  /** Runs RETIRE DEVICE, and returns the memos that must be stored. */
  public synchronized List<ProblemMemo> retire(List<PathPattern> patterns) throws StatusException {
    return devices.retire(patterns);
  }

  /** Applies a DataNode's report of senders' processes, and returns the verdicts. */
  public ProcessReportResp arbitrate(ProcessReport report) {
    return new ProcessReportResp()
        .setArbiterId(arbiter.id())
        .setVerdicts(arbiter.report(report, clock.nowMs()));
  }

  /** Returns the rows, including the retired ones, with problems first. */
  public synchronized List<SenderInfo> list() {
    List<SenderInfo> rows = marked(table.unsorted());
    directives.addColumns(rows, wallClock.nowMs());
    return rows.stream().sorted(SenderTable.PROBLEMS_FIRST).toList();
  }

  /**
   * Adds the senders' problems, and returns what the next leader needs to know about their flows.
   */
  public synchronized List<ProblemMemo> survey(Survey survey) {
    return new FleetSurvey(image.get(), table, histories, directives, devices)
        .run(survey, followExpectations());
  }

  /** Returns the command that stores a request, with its ID. */
  public synchronized ManagementCommand.Ask ask(SenderScope scope, Directive request)
      throws StatusException {
    return directives.ask(scope, request, wallClock.nowMs());
  }

  /** Returns the command for ALTER SENDERS, with its ID. */
  public synchronized ManagementCommand.Alter alter(
      SettingsVersion statement, List<String> values) {
    return directives.alter(statement, values, wallClock.nowMs());
  }

  /** Returns the newest stored setting of each attribute of a box's pipe, oldest first. */
  public synchronized List<Directive> settingsOf(Enrolment box) {
    return directives.settingsOf(box.asSender(wallClock.nowMs()));
  }

  /** Returns the settings and the versions that concern the senders in a scope. */
  public synchronized SettingLists lists(SenderScope scope) {
    return directives.lists(scope);
  }

  /** Counts the senders in the scope of some directives. */
  public synchronized DirectResp count(SenderScope scope, List<Directive> wanted) {
    return directives.count(scope, wanted);
  }

  /** Lists the senders in a scope with their latest statuses. */
  public synchronized List<SenderEvent> statuses(SenderScope scope) throws StatusException {
    return directives.statuses(scope, wallClock.nowMs());
  }

  /** Lists an inspection of the senders in a scope with its answers. */
  public synchronized List<SenderEvent> answers(SenderScope scope, long id) throws StatusException {
    return directives.answers(scope, id, wallClock.nowMs());
  }

  /** Lists the requests to the senders in a scope; {@code id} is 0 for all requests. */
  public synchronized List<SenderEvent> requests(SenderScope scope, long id)
      throws StatusException {
    return directives.requests(scope, id, wallClock.nowMs());
  }

  /** Lists the outages of the senders in a scope. */
  public synchronized List<SenderEvent> outages(SenderScope scope) throws StatusException {
    return directives.outages(scope, wallClock.nowMs());
  }

  private List<SenderInfo> marked(List<SenderInfo> rows) {
    return RevokedRows.mark(rows, image.get().revocations().values());
  }

  /** Returns the command for REVOKE SENDER. */
  public synchronized RevokeSender revocation(String sender) throws StatusException {
    expectBoxes();
    return table.revocation(sender, image.get().revocations().keySet());
  }

  private void expectBoxes() {
    table.expect(
        image.get().users().joins().enrolments().values(),
        new ClockReading(clock.nowMs(), wallClock.nowMs()));
  }

  /**
   * Applies the time-outs, updates the metrics and begins to store the changes.
   *
   * @param listening whether any DataNode is up, so that senders can be heard
   */
  public synchronized void tick(boolean listening) {
    long nowMs = clock.nowMs();
    if (!listening || nowMs - tickedAtMs > TICK_GAP_MS_MAX) {
      table.notListening(nowMs);
    }
    tickedAtMs = nowMs;
    expectBoxes();
    table.advance(nowMs);
    meters.update(marked(table.unsorted()));
    Map<String, Sender> rows = table.snapshot();
    histories.observe(rows, wallClock.nowMs());
    if (saving.isDone()) {
      saving =
          save(rows)
              .exceptionally(
                  error -> {
                    LOG.debug("The senders were not stored, which will be retried", error);
                    return null;
                  });
    }
  }

  private CompletableFuture<Void> save(Map<String, Sender> rows) {
    ClusterImage stored = image.get();
    if (stored.featureLevel() < Feature.SENDER_TABLE.level()) {
      return CompletableFuture.completedFuture(null);
    }
    List<Command> commands = new ArrayList<>(plan.next(rows, stored.senders(), clock.nowMs()));
    if (stored.featureLevel() >= Feature.SENDER_MANAGEMENT.level()) {
      commands.addAll(histories.toSave(stored.management().histories()));
    }
    return CompletableFuture.allOf(
        commands.stream().map(decide).toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Runs DROP SENDER, and returns when its result is stored.
   *
   * @param sender the name or the id of a cluster
   * @param pipe the name of one of its pipes, or empty for all
   */
  public void drop(String sender, String pipe) throws StatusException, InterruptedException {
    CompletableFuture<?> stored;
    synchronized (this) {
      stored =
          decide.apply(
              new SaveSenders(
                  table.drop(sender, pipe, image.get().revocations().keySet()), List.of()));
    }
    try {
      stored.get(SAVE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "DROP SENDER may not have been stored, because the ConfigNodes did not confirm it. Check"
              + " SHOW SENDERS, and repeat the statement if the sender is listed.",
          e);
    }
  }

  @Override
  public void close() {
    meters.close();
  }
}
