package io.sluice.confignode.senders;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessRuling;
import io.sluice.common.rpc.ProcessSighting;
import io.sluice.common.rpc.ProcessVerdict;
import io.sluice.common.rpc.SenderProcessId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides for all DataNodes of a receiver which processes of senders may send, during one term of
 * the leading ConfigNode (ADR 77). Nothing is stored. Reads no clock. Thread-safe.
 */
final class ProcessArbiter {
  /** How long a verdict about a holder is repeated to all DataNodes. */
  private static final long ORDER_KEPT_MS = 10_000;

  private final long id;
  private final long startedAtMs;
  private final Map<Identity, ProcessContest> contests;

  /**
   * The identities under which processes are refused, so that another user does not let them in.
   */
  private final Map<Long, Identity> refusedAs;

  private final Map<SenderProcessId, Order> orders = new HashMap<>();

  /** Includes the user, so that nobody can lock out another user's sender by claiming its ID. */
  private record Identity(String clusterId, int dataNode, String user) {}

  private record Order(ProcessVerdict verdict, long untilMs) {}

  ProcessArbiter(long id, int sendersMax, long nowMs) {
    this.id = id;
    this.startedAtMs = nowMs;
    this.contests = new LastUsed<>(sendersMax);
    this.refusedAs = new LastUsed<>(sendersMax);
  }

  /** Returns the number by which DataNodes notice that another leader has taken over. */
  long id() {
    return id;
  }

  /** Applies a DataNode's report, and returns at most one verdict for each process. */
  synchronized List<ProcessVerdict> report(ProcessReport report, long nowMs) {
    long shiftMs = nowMs - report.getNowMs();
    Map<SenderProcessId, ProcessVerdict> verdicts = new HashMap<>();
    for (ProcessSighting sighting : report.getSightings()) {
      ProcessSighting shifted =
          new ProcessSighting(sighting)
              .setAliveAtMs(sighting.getAliveAtMs() + shiftMs)
              .setHeardAtMs(sighting.getHeardAtMs() + shiftMs);
      decide(shifted, report.getDataNode(), nowMs)
          .ifPresent(verdict -> verdicts.put(verdict.getId(), verdict));
    }
    orders.values().removeIf(order -> order.untilMs() <= nowMs);
    orders.forEach((process, order) -> verdicts.put(process, order.verdict()));
    return List.copyOf(verdicts.values());
  }

  private Optional<ProcessVerdict> decide(ProcessSighting sighting, int dataNode, long nowMs) {
    SenderProcessId process = sighting.getId();
    Identity identity =
        refusedAs.getOrDefault(
            process.getNumber(),
            new Identity(process.getClusterId(), process.getDataNode(), process.getUser()));
    Optional<ProcessVerdict> verdict =
        contests
            .computeIfAbsent(identity, absent -> new ProcessContest(startedAtMs))
            .decide(sighting, dataNode, nowMs, order -> broadcast(order, nowMs));
    verdict.ifPresent(
        decided -> {
          if (decided.getRuling() == ProcessRuling.REFUSE) {
            refusedAs.put(process.getNumber(), identity);
          } else if (decided.getRuling() == ProcessRuling.ADMIT) {
            refusedAs.remove(process.getNumber());
          }
          // A DataNode that has not seen the order yet must still close the connections of a copy.
          orders.computeIfPresent(
              process,
              (key, order) ->
                  decided.getRuling() == ProcessRuling.ADMIT
                      ? null
                      : new Order(decided, order.untilMs()));
        });
    return verdict;
  }

  private void broadcast(ProcessVerdict order, long nowMs) {
    long keptMs =
        order.getRuling() == ProcessRuling.CHECK ? ProcessContest.ANSWER_MS_MAX : ORDER_KEPT_MS;
    orders.put(order.getId(), new Order(order, nowMs + keptMs));
  }
}
