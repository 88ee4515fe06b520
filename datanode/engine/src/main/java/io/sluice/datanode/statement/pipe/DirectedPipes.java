package io.sluice.datanode.statement.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.SinkProbe;
import io.sluice.datanode.pipe.fetch.HistoryUpload;
import io.sluice.datanode.pipe.fetch.ReceiverHistory;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sync.sender.config.SinkTarget;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the directives about a pipe, after its opt-in was checked. Thread-safe. */
public final class DirectedPipes {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final PipeRegions regions;
  private final PipeStatements pipes;
  private final PipeSinkStatements sinks;
  private final PipeVerification verification;
  private final SinkProbe probe;

  public DirectedPipes(
      PipeRegions regions,
      PipeStatements pipes,
      PipeSinkStatements sinks,
      PipeVerification verification,
      SinkProbe probe) {
    this.regions = regions;
    this.pipes = pipes;
    this.sinks = sinks;
    this.verification = verification;
    this.probe = probe;
  }

  /**
   * Applies valid settings of the pipe and its sink. Idempotent.
   *
   * @param receiver the cluster that has sent the settings
   */
  public void apply(PipeInfo pipe, UUID receiver, List<Directive.Setting> settings)
      throws StatusException {
    List<Attribute> attributes = new ArrayList<>();
    for (Directive.Setting setting : settings) {
      if (setting.attribute().equals(Directive.Setting.SELECTION)) {
        select(pipe, ManagedSettings.patterns(setting.value()));
      } else {
        attributes.add(new Attribute(setting.attribute(), setting.value()));
      }
    }
    if (attributes.isEmpty()) {
      return;
    }
    SinkTarget before = SinkTargets.of(pipe.getSink());
    SinkTarget after =
        SinkTargets.after(SinkAttributes.of(attributes, Optional.empty()), pipe.getSink());
    if (!after.address().equals(before.address())) {
      requireReceiver(before, after, receiver);
    }
    sinks.execute(new PipeSinkStatement.Alter(pipe.getSink().getName(), attributes));
  }

  private void select(PipeInfo pipe, List<PathPattern> patterns) throws StatusException {
    PipeSelection now = PipeScopeConverter.of(pipe).selection();

    if (!patterns.equals(now.patterns())) {
      var next =
          new PipeStatement.Selection(
              patterns.stream().map(PathPattern::nodes).toList(), now.times());
      pipes.execute(new PipeStatement.Alter(pipe.getName(), next), ZoneOffset.UTC);
    }
  }

  /** Nobody is at the sender to correct an address, so it must answer before the sink changes. */
  private void requireReceiver(SinkTarget before, SinkTarget after, UUID receiver)
      throws StatusException {
    String problem;
    try {
      if (probe.clusterAt(after).equals(receiver)) {
        return;
      }
      problem = "another cluster answers there";
    } catch (IOException e) {
      // The cause would let the receiver tell open, closed and silent ports apart.
      LOG.warn(
          "Cannot move the sink {} to {}: {}", after.sinkName(), after.address(), e.getMessage());
      problem = "check the address, the firewall and the hosts in the certificate";
    }
    throw SinkAttributes.refused(
        "Rolled back to %s, because %s does not answer as this cluster: %s"
            .formatted(before.address(), after.address(), problem));
  }

  /** Carries out START SENDERS, and returns its result. */
  public String start(PipeInfo pipe) throws StatusException {
    if (pipe.getStatus() == PipeStatus.RUNNING) {
      return "The pipe was already running.";
    }
    pipes.execute(new PipeStatement.Start(pipe.getName()), ZoneOffset.UTC);
    return "The pipe has started.";
  }

  /** Carries out RETRY SENDERS, and returns its result. */
  public String release(PipeInfo pipe) throws StatusException {
    int released = new PipeQuarantine(regions).retry(pipe.getName(), /* discardsDeleted= */ false);
    return released == 0
        ? "No series was quarantined."
        : "%d series released. Those that the receiver refuses again return to the quarantine."
            .formatted(released);
  }

  /** Carries out VERIFY or REPAIR. */
  public Outcome compare(PipeInfo pipe, Directive.Request request, TaskProgress progress)
      throws StatusException {
    verification.awaitConnected(pipe.getName());
    return verification
        .compare(
            pipe.getName(),
            request.kind() == Directive.Kind.REPAIR,
            request.selection().times(),
            progress)
        .outcome(request);
  }

  /** Carries out FETCH, and returns its result. */
  public String fetch(
      PipeInfo pipe, PipeSelection points, HistoryUpload upload, TaskProgress progress)
      throws StatusException {
    ReceiverHistory.Fetched sent = upload.upload(pipe.getNumber(), points, progress);
    if (sent.series() == 0) {
      throw SinkAttributes.refused(
          "No series matches. Use the sender's own paths, without its prefix.");
    }
    TimeRange freed = upload.freedTimes(points);
    return "%d points of %d series stored, %d were present, %d bytes exchanged"
            .formatted(sent.points(), sent.series(), sent.skippedPoints(), sent.bytes())
        + (freed.empty()
            ? ""
            : "; the sender has already freed points " + precision().describe(freed));
  }

  /** Reads the pipe from the metadata, because its owner may just have withdrawn the permission. */
  public PipeInfo current(PipeInfo known) throws StatusException {
    PipeInfo pipe = regions.pipe(known.getName()).getPipe();
    if (pipe.getNumber() != known.getNumber() || ManagedSettings.allowed(pipe).isEmpty()) {
      throw SinkAttributes.refused("The sender no longer lets the receiver manage this pipe.");
    }
    return pipe;
  }

  public TimePrecision precision() {
    return regions.precision();
  }
}
