package io.sluice.common.sync;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What one DataNode of a sender reports about a pipe in a heartbeat.
 *
 * @param cause the pipe's warning or error; empty if there is none, and since protocol version 6,
 *     in which a PROBLEMS frame replaces it
 * @param backlog empty if the sender does not know what the receiver has
 */
public record PipeCondition(State state, String cause, Optional<Unsent> backlog) {
  /** Longer causes are truncated, because every heartbeat repeats the cause. */
  public static final int CAUSE_CHARS_MAX = 400;

  public PipeCondition {
    cause = cause.length() <= CAUSE_CHARS_MAX ? cause : cause.substring(0, CAUSE_CHARS_MAX);
  }

  /** Returns this condition with the cause that describes these findings. */
  public PipeCondition describing(List<Finding> findings) {
    return new PipeCondition(
        state,
        findings.stream()
            .flatMap(finding -> shown(finding).stream())
            .collect(Collectors.joining("; ")),
        backlog);
  }

  private Optional<String> shown(Finding finding) {
    boolean refusal =
        finding.code() == ProblemCode.REFUSED || finding.code() == ProblemCode.DATABASE;
    return state == State.REFUSED && refusal ? Optional.of(finding.text()) : finding.asCause();
  }

  /** Returns this condition as a receiver before protocol version 5 can read it. */
  public PipeCondition withoutLiveLag() {
    return new PipeCondition(
        state,
        cause,
        backlog.map(left -> new Unsent(left.bytes(), left.unsealedRows(), left.seconds())));
  }

  /** Whether data flows. The ids are part of the protocol. */
  public enum State {
    CURRENT(1),
    BEHIND(2),
    REFUSED(3),
    STOPPED(4),
    DROPPED(5);

    private final int id;

    State(int id) {
      this.id = id;
    }

    /** Returns the number that stands for this state in a frame. */
    public int id() {
      return id;
    }
  }

  /**
   * The data that the receiver does not have yet.
   *
   * @param bytes in sealed files
   * @param seconds the age of the oldest write
   * @param liveSeconds the lag of the newest rows
   */
  public record Unsent(long bytes, int unsealedRows, int seconds, int liveSeconds) {
    /** Describes a backlog that new rows do not overtake. */
    public Unsent(long bytes, int unsealedRows, int seconds) {
      this(bytes, unsealedRows, seconds, seconds);
    }
  }
}
