package io.sluice.sync.sender;

import io.sluice.common.device.DeviceReporter;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.PipeCondition.State;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.sync.sender.net.HeartbeatLink;
import io.sluice.sync.sender.report.Measurement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * What a waiting copy tells a receiver: only that it waits, and that it accepts START SENDERS.
 *
 * @param over whether the copy was confirmed or the pipe dropped, so that the receiver can forget
 *     the row
 * @param confirm must not block
 */
record CopyHeartbeats(Finding finding, BooleanSupplier over, Runnable confirm)
    implements HeartbeatLink.Pipe {
  /** A receiver sends directives only to a sender that has a managed selection. */
  private static final SenderStatus STATUS =
      new SenderStatus(
          "root.**",
          Map.of(SinkAttribute.MANAGED_KINDS.key(), ManagedKind.START_PIPE.key()),
          Outcomes.NONE,
          0,
          0);

  @Override
  public State state() {
    return over.getAsBoolean() ? State.DROPPED : State.BEHIND;
  }

  @Override
  public Set<ProblemCode> problems() {
    return Set.of(finding.code());
  }

  @Override
  public void measure(BiConsumer<Measurement, Completeness> result) {
    result.accept(
        new Measurement(state(), List.of(finding), Optional.empty()),
        new Completeness(0, List.of(), List.of()));
  }

  @Override
  public Optional<SenderStatus> status() {
    return Optional.of(STATUS);
  }

  @Override
  public void directed(UUID receiver, List<Directive> open) {
    if (open.stream()
        .anyMatch(
            one ->
                one instanceof Directive.Request asked && asked.kind() == Directive.Kind.START)) {
      confirm.run();
    }
  }

  @Override
  public int summarySeconds() {
    return 0;
  }

  @Override
  public void answered(BackupRounds backups) {}

  @Override
  public void overwritten(Frame.Shared shared) {}

  @Override
  public List<Frame.Inspected> answers() {
    return List.of();
  }

  @Override
  public Optional<DeviceReporter> devices() {
    return Optional.empty();
  }
}
