package io.sluice.datanode.statement.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.pipe.SinkProbe;
import io.sluice.datanode.pipe.fetch.HistoryUpload;
import io.sluice.datanode.pipe.fetch.ReceiverHistory;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sync.sender.config.SinkTarget;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a receiver's directives within the limits that this cluster has set. Thread-safe. */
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
   * Applies one setting, or the parts of an address together. Idempotent.
   *
   * @param receiver the cluster that has sent the settings
   */
  public void apply(PipeInfo known, UUID receiver, List<Directive.Setting> settings)
      throws StatusException {
    PipeInfo pipe = current(known);
    List<Attribute> attributes =
        settings.stream().map(each -> new Attribute(each.attribute(), each.value())).toList();
    String selection = ManagedSettings.validate(attributes).get(Directive.Setting.SELECTION);
    if (selection != null) {
      select(pipe, ManagedSettings.patterns(selection));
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
    requireAllowed(pipe, new PipeSelection(patterns, now.times()));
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

  /** Carries out a request, and returns its result. */
  public Outcome run(
      PipeInfo known, Directive.Request request, HistoryUpload upload, TaskProgress progress)
      throws StatusException {
    PipeInfo pipe = current(known);
    if (request.kind() != Directive.Kind.FETCH) {
      verification.awaitConnected(pipe.getName());
      List<RegionReport> repaired =
          request.kind() == Directive.Kind.REPAIR
              ? verification.repairAll(pipe.getName(), progress)
              : List.of();
      return new ComparisonSummary(repaired, verification.verifyAll(pipe.getName(), progress))
          .outcome(request);
    }
    requireAllowed(pipe, request.selection());
    ReceiverHistory.Fetched sent = upload.upload(pipe.getNumber(), request.selection(), progress);
    return Outcome.of(
        request,
        Outcome.State.DONE,
        "%d points of %d series stored, %d were present, %d bytes exchanged"
            .formatted(sent.points(), sent.series(), sent.skippedPoints(), sent.bytes()));
  }

  /** Reads the pipe from the metadata, because its owner may just have withdrawn the permission. */
  private PipeInfo current(PipeInfo known) throws StatusException {
    PipeInfo pipe = regions.pipe(known.getName()).getPipe();
    if (pipe.getNumber() != known.getNumber() || ManagedSettings.allowed(pipe).isEmpty()) {
      throw SinkAttributes.refused("The sender no longer lets the receiver manage this pipe.");
    }
    return pipe;
  }

  private static void requireAllowed(PipeInfo pipe, PipeSelection wanted) throws StatusException {
    ManagedSelection allowed = ManagedSettings.allowed(pipe).orElseThrow();
    Optional<PathPattern> outside = allowed.firstOutside(wanted);
    if (outside.isPresent()) {
      throw SinkAttributes.refused(
          "%s is outside the sender's managed_selection '%s'. Ask for less, or widen that attribute at the sender."
              .formatted(outside.get(), allowed));
    }
  }

  public TimePrecision precision() {
    return regions.precision();
  }
}
