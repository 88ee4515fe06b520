package io.sluice.sim;

import io.sluice.confignode.core.command.PipeRequest;
import io.sluice.confignode.core.metadata.PipeProcedure;
import io.sluice.confignode.core.statement.PipeEffect.Outcome;

/** One statement sent to one leader, and its outcome. */
final class Attempt {
  final long number;
  final PipeRequest what;
  final SimConfigNode leader;

  /** Null until it is answered. */
  Outcome outcome;

  /** Null until its beginning is recorded, if it makes a procedure. */
  PipeProcedure procedure;

  /** Whether it was complete without any DataNode, such as STOP of a stopped pipe. */
  boolean recordedWhole;

  final int tries;

  Attempt(long number, PipeRequest what, SimConfigNode leader, int tries) {
    this.number = number;
    this.what = what;
    this.leader = leader;
    this.tries = tries;
  }

  @Override
  public String toString() {
    return "statement " + number + " " + what.operation() + " " + what.pipe();
  }
}
