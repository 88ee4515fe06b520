package io.sluice.common.node;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The standing problems of a DataNode. Components report them here, and the heartbeats carry them
 * to the leading ConfigNode and to the receivers of pipes. Thread-safe.
 */
public final class NodeProblems {
  private final Map<ProblemCode, List<Finding>> own = new ConcurrentSkipListMap<>();
  private volatile OfCluster cluster = new OfCluster(List.of(), 0);

  /**
   * What the leading ConfigNode wants the receivers of pipes to know.
   *
   * @param summarySeconds the longest interval of a continuous query; 0 if there is none
   */
  public record OfCluster(List<Finding> findings, int summarySeconds) {}

  /** Sets a problem, which stands until it is replaced or cleared. */
  public void report(ProblemCode code, String text) {
    own.put(code, List.of(new Finding(code, text)));
  }

  /** Ends a problem, if it stands. */
  public void clear(ProblemCode code) {
    own.remove(code);
  }

  /** Reports a problem if there is a text, and clears it otherwise. */
  public void set(ProblemCode code, Optional<String> text) {
    text.ifPresentOrElse(found -> report(code, found), () -> clear(code));
  }

  /** Replaces the parts of a problem. Without any, it ends. */
  public void setParts(ProblemCode code, List<String> texts) {
    if (texts.isEmpty()) {
      clear(code);
    } else {
      own.put(code, texts.stream().map(text -> new Finding(code, text)).toList());
    }
  }

  public boolean has(ProblemCode code) {
    return own.containsKey(code);
  }

  /** Returns what the components of this node have reported. */
  public List<Finding> findings() {
    return own.values().stream().flatMap(List::stream).toList();
  }

  /** Returns the findings as the Cause columns show them. */
  public List<String> messages() {
    return findings().stream().flatMap(finding -> finding.asCause().stream()).toList();
  }

  public OfCluster cluster() {
    return cluster;
  }

  public void setCluster(OfCluster latest) {
    cluster = latest;
  }
}
