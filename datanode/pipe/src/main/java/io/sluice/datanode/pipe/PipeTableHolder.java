package io.sluice.datanode.pipe;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.internal.server.PipeControl;
import io.sluice.datanode.pipe.core.KnownPipe;
import io.sluice.datanode.pipe.core.KnownPipes;
import io.sluice.datanode.pipe.outgoing.DroppedSeries;
import io.sluice.datanode.pipe.outgoing.PipeBaselines;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Quarantine;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's pipe table. {@link KnownPipes} decides which operations and tables are new; they are
 * saved, then the senders are started or stopped accordingly. Thread-safe; no call waits for a
 * sender.
 */
public final class PipeTableHolder implements PipeControl {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** How old a confirmation of the table may be while ConfigNodes are reachable. */
  static final long CONFIRMATION_MS_MAX = 20_000;

  /** Shorter than the silence after which CREATE PIPE skips a node. */
  private static final long COMPLETE_MS_MAX = 10_000;

  private final SyncSender sender;
  private final PipeTableFile file;
  private final DroppedPipes dropped;
  private final PipeBaselines baselines;
  private final MonotonicClock clock;

  private volatile KnownPipes<PipeInfo> known = KnownPipes.none();
  private volatile List<PipeInfo> settled = List.of();
  private long confirmedAtMs;
  private long heardAtMs;
  private boolean confirmed;
  private boolean resting;
  private boolean alone;

  private PipeTableHolder(
      SyncSender sender,
      PipeTableFile file,
      DroppedPipes dropped,
      PipeBaselines baselines,
      MonotonicClock clock) {
    this.sender = sender;
    this.file = file;
    this.dropped = dropped;
    this.baselines = baselines;
    this.clock = clock;
    this.confirmedAtMs = clock.nowMs();
    this.heardAtMs = confirmedAtMs;
  }

  /**
   * Resumes the pipes in the file, and tells receivers of dropped pipes that have not confirmed the
   * drop.
   *
   * @param file of the table; beside it, {@code dropped/} holds the dropped pipes, and {@code
   *     receivers} the addresses of receivers
   * @throws IOException when the file is corrupt, naming it
   */
  public static PipeTableHolder open(
      SyncSender sender, Path file, PipeBaselines baselines, MonotonicClock clock)
      throws IOException {
    PipeTableFile stored = new PipeTableFile(file);
    DroppedPipes dropped = new DroppedPipes(file.resolveSibling("dropped"));
    PipeTableHolder holder = new PipeTableHolder(sender, stored, dropped, baselines, clock);
    sender.whenTold(dropped::told);
    sender.keepReceiversIn(file.resolveSibling("receivers"));
    sender.keepBudgetsIn(file.resolveSibling("budgets"));
    for (PipeInfo pipe : dropped.untold()) {
      baselines.drop(pipe.getNumber());
      sender.drop(PipeConverter.spec(pipe));
    }
    PipeTable table = stored.read().orElse(null);
    if (table != null) {
      holder.known = KnownPipes.of(table.getVersion(), PipeConverter.known(table));
      holder.known.allOrders().forEach(holder::command);
      holder.settled = holder.pipes();
    }
    return holder;
  }

  @Override
  public void operate(PipeOperation operation, PipeInfo pipe) throws StatusException {
    if (operation == PipeOperation.CREATE && isCurrent(operation, pipe)) {
      // This waits for regions, so it must not hold the lock that heartbeats need.
      createBaselines(pipe);
    }
    apply(operation, pipe);
  }

  private synchronized boolean isCurrent(PipeOperation operation, PipeInfo pipe) {
    return known.operate(PipeConverter.wanted(operation, pipe)).isPresent();
  }

  private void createBaselines(PipeInfo pipe) throws StatusException {
    try {
      baselines.create(pipe.getNumber());
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "the pipe's baseline file cannot be written: " + FileTrouble.textOf(e),
          e);
    }
  }

  private synchronized void apply(PipeOperation operation, PipeInfo pipe) throws StatusException {
    Optional<KnownPipes.Taken<PipeInfo>> taken =
        known.operate(PipeConverter.wanted(operation, pipe));
    if (taken.isPresent()) {
      take(taken.get());
      if (operation == PipeOperation.ALTER && pipe.getStatus() == PipeStatus.STOP) {
        // The state is unchanged, so there was no order.
        sender.stop(PipeConverter.spec(pipe));
      }
      LOG.info("pipe {} ({}): {}", pipe.getName(), pipe.getNumber(), operation);
    } else {
      LOG.info("pipe {}: {} comes late and is left out", pipe.getName(), operation);
    }
  }

  @Override
  public synchronized void replace(PipeTable table) throws StatusException {
    Optional<KnownPipes.Taken<PipeInfo>> taken =
        known.replace(table.getVersion(), PipeConverter.known(table));
    if (taken.isPresent()) {
      take(taken.get());
      confirmed();
      LOG.info("pipe table version {}: {} pipe(s)", known.version(), known.pipes().size());
    }
  }

  /** Saves the table before it is applied, so that a restart resumes what was acknowledged. */
  private void take(KnownPipes.Taken<PipeInfo> taken) throws StatusException {
    try {
      for (KnownPipes.Order<PipeInfo> order : taken.orders()) {
        if (order.state() == KnownPipe.State.DROPPED) {
          dropped.add(order.pipe().what());
          baselines.drop(order.pipe().number());
        } else if (!known.pipes().containsKey(order.pipe().number())) {
          baselines.createLate(order.pipe().number());
        }
      }
      file.write(PipeConverter.table(taken.table()));
    } catch (IOException e) {
      LOG.error("the pipe table cannot be written", e);
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "the pipe table cannot be written: " + FileTrouble.textOf(e),
          e);
    }
    known = taken.table();
    settled = List.of();
    taken.orders().forEach(this::command);
    settled = pipes();
  }

  /**
   * Returns the entries that switch a new region to the selections of altered pipes. Without them,
   * its first writes would count as history from before ALTER PIPE (ADR 48). Takes no lock.
   */
  List<LogEntry> firstSwitches(String database) {
    return known.pipes().values().stream()
        .filter(pipe -> pipe.state() != KnownPipe.State.DROPPED)
        .map(pipe -> PipeConverter.spec(pipe.what()))
        .filter(spec -> spec.scope().revision() > 0)
        .filter(spec -> spec.scope().selection().overlapsDatabase(database))
        .<LogEntry>map(
            spec ->
                new LogEntry.AddSelectionStep(
                    spec.number(), 0, SelectionStep.switchTo(spec.scope().revision())))
        .toList();
  }

  private void command(KnownPipes.Order<PipeInfo> order) {
    PipeSpec spec = PipeConverter.spec(order.pipe().what());
    switch (order.state()) {
      case RUNNING -> sender.start(spec);
      case STOPPED -> sender.stop(spec);
      case DROPPED -> sender.drop(spec);
    }
  }

  @Override
  public synchronized long tableVersion() {
    return known.version();
  }

  @Override
  public synchronized void heard(long currentVersion) {
    heardAtMs = clock.nowMs();
    if (currentVersion == known.version()) {
      confirmed();
    }
    checkConfirmation();
  }

  private void confirmed() {
    confirmedAtMs = clock.nowMs();
    confirmed = true;
    if (resting) {
      resting = false;
      LOG.info("the pipe table is confirmed: sending goes on");
      sender.rest(false);
    }
  }

  /**
   * To be called regularly: pauses the senders while ConfigNodes are reachable but have not
   * confirmed the table for too long. Without any reachable ConfigNode, pipes continue.
   */
  public synchronized void checkConfirmation() {
    long nowMs = clock.nowMs();
    boolean heard = nowMs - heardAtMs < CONFIRMATION_MS_MAX;
    if (alone == heard) {
      alone = !heard;
      LOG.warn(
          heard
              ? "a ConfigNode is heard again"
              : "no ConfigNode is heard: pipes go on as they were last known");
    }
    if (heard && !resting && nowMs - confirmedAtMs >= CONFIRMATION_MS_MAX) {
      resting = true;
      LOG.warn(
          "pipe table version {} was not confirmed for {} ms: senders rest",
          known.version(),
          nowMs - confirmedAtMs);
      sender.rest(true);
    }
  }

  /**
   * Whether this table is valid: a ConfigNode has confirmed it recently, since this node started,
   * or none is reachable.
   */
  synchronized boolean inForce() {
    return alone || confirmed && !resting;
  }

  /** Returns whether a ConfigNode confirmed the table so recently that it lacks no pipe. */
  synchronized boolean complete() {
    return confirmed && clock.nowMs() - confirmedAtMs < COMPLETE_MS_MAX;
  }

  /** Returns {@link #pipes}, or none while the senders are being changed. Takes no lock. */
  List<PipeInfo> settledPipes() {
    return settled;
  }

  /** Returns the running and stopped pipes. */
  synchronized List<PipeInfo> pipes() {
    return known.pipes().values().stream()
        .filter(pipe -> pipe.state() != KnownPipe.State.DROPPED)
        .map(KnownPipe::what)
        .toList();
  }

  /** Returns the numbers of the running and stopped pipes. */
  synchronized List<Long> pipeNumbers() {
    return known.pipes().values().stream()
        .filter(pipe -> pipe.state() != KnownPipe.State.DROPPED)
        .map(KnownPipe::number)
        .toList();
  }

  @Override
  public Optional<String> waitingCopy() {
    return sender.waiting().map(WaitingCopy::name);
  }

  @Override
  public synchronized List<PipeReport> reports() {
    List<PipeReport> reports = new ArrayList<>();
    for (KnownPipe<PipeInfo> pipe : known.pipes().values()) {
      if (pipe.state() == KnownPipe.State.RUNNING) {
        Health health = sender.health(pipe.number());
        reports.add(
            new PipeReport(pipe.number(), FeedRows.level(health), health.cause())
                .setFindings(FindingConverter.toWire(health.findings())));
      }
    }
    return reports;
  }

  /** Returns the running pipes. Takes no lock. */
  List<PipeSpec> runningPipes() {
    return known.pipes().values().stream()
        .filter(pipe -> pipe.state() == KnownPipe.State.RUNNING)
        .map(pipe -> PipeConverter.spec(pipe.what()))
        .toList();
  }

  @Override
  public PipeReport generalReport(long pipeNumber) {
    Health health = sender.generalHealth(pipeNumber);
    return new PipeReport(pipeNumber, FeedRows.level(health), health.cause());
  }

  /** Returns the health of the running pipes by name. */
  synchronized Map<String, Health.Level> healthByName() {
    Map<String, Health.Level> levels = new TreeMap<>();
    for (KnownPipe<PipeInfo> pipe : known.pipes().values()) {
      if (pipe.state() == KnownPipe.State.RUNNING) {
        levels.put(pipe.what().getName(), sender.health(pipe.number()).level());
      }
    }
    return levels;
  }

  @Override
  public List<Long> past(LocalRegion region, long index) {
    List<Shipped> progress = sender.shipped(region.id());
    List<Long> past = new ArrayList<>(sender.past(region.id(), index));
    // Read the positions first: a series is quarantined before the position passes its points.
    Quarantine omitted = region.image().quarantine();
    progress.stream()
        .filter(
            pipe ->
                !pipe.deletions()
                    && omitted.deliveredTo(pipe.pipeNumber(), pipe.position()) < index)
        .map(Shipped::pipeNumber)
        .forEach(past::remove);
    return past;
  }

  @Override
  public Optional<ByteBuffer> dropContent(LocalRegion region, long pipeNumber) {
    return Optional.ofNullable(known.pipes().get(pipeNumber))
        .flatMap(pipe -> DroppedSeries.of(region, PipeConverter.spec(pipe.what())));
  }

  @Override
  public List<FeedDetails> details(long pipeNumber) {
    FeedRows rows = new FeedRows(clock.nowMs(), WallClock.SYSTEM.nowMs());
    return sender.reports().stream()
        .filter(report -> report.pipeNumber() == pipeNumber)
        .map(rows::of)
        .toList();
  }
}
