package io.sluice.sync.sender.core;

import io.sluice.common.sync.frame.Frame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which answers to inspections precede a heartbeat. Owned by one thread. */
public final class AnswerFrames {
  /** A link that is too slow for an answer must still get its heartbeats through. */
  private static final int ATTEMPTS_MAX = 3;

  private final Map<Long, Integer> attempts = new HashMap<>();
  private final Set<Long> onConnection = new HashSet<>();

  /** Returns those of the unconfirmed answers that are to be sent now. */
  public List<Frame.Inspected> due(List<Frame.Inspected> unconfirmed) {
    attempts.keySet().retainAll(unconfirmed.stream().map(Frame.Inspected::requestId).toList());
    onConnection.retainAll(attempts.keySet());
    List<Frame.Inspected> due = new ArrayList<>();
    for (Frame.Inspected answer : unconfirmed) {
      if (onConnection.add(answer.requestId())
          && attempts.merge(answer.requestId(), 1, Integer::sum) <= ATTEMPTS_MAX) {
        due.add(answer);
      }
    }
    return due;
  }

  /** Records that the answers sent so far may not have arrived. */
  public void disconnected() {
    onConnection.clear();
  }
}
