package io.sluice.common.sync;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one DataNode of a sender reports about a pipe in a heartbeat.
 *
 * @param cause the pipe's warning or error; empty if there is none
 * @param backlog empty if the sender does not know what the receiver has
 */
public record PipeCondition(State state, String cause, Optional<Unsent> backlog) {
  /** Longer causes are truncated, because every heartbeat repeats the cause. */
  public static final int CAUSE_CHARS_MAX = 400;

  public PipeCondition {
    cause = cause.length() <= CAUSE_CHARS_MAX ? cause : cause.substring(0, CAUSE_CHARS_MAX);
  }

  /** Returns this condition with further problems appended to its cause. */
  public PipeCondition withWarnings(List<String> warnings) {
    String all =
        Stream.concat(Stream.of(cause), warnings.stream())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    return new PipeCondition(state, all, backlog);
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
