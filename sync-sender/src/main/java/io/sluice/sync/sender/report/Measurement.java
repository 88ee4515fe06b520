package io.sluice.sync.sender.report;

import io.sluice.common.problem.Finding;
import io.sluice.common.sync.PipeCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The content of one heartbeat, before it is encoded for the receiver's version. */
public record Measurement(
    PipeCondition.State state, List<Finding> findings, Optional<PipeCondition.Unsent> backlog) {
  /** Returns this measurement with further findings. */
  public Measurement and(Stream<Finding> others) {
    return new Measurement(
        state, Finding.distinct(Stream.concat(findings.stream(), others)), backlog);
  }

  /** Returns the condition for a receiver that gets the findings separately. */
  public PipeCondition condition() {
    return new PipeCondition(state, "", backlog);
  }

  /** Returns the condition with the findings as text. */
  public PipeCondition described() {
    return condition().describing(findings);
  }
}
