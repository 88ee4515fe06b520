package io.sluice.datanode.membership;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.node.SeenConfigNodes;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.transport.TTransportException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and calls the leading ConfigNode. It tries the one that answered last, then the leader that
 * a follower names, then the others in turn, until one answers or the time is up. A call that may
 * change something gets a new connection, and is never repeated once it may have arrived. Such a
 * call is abandoned when another ConfigNode turns out to lead.
 */
public final class LeaderConfigNode implements ConfigNodeClient {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderConfigNode.class);

  /** Limit of followed hints in one round, in case two nodes name each other. */
  private static final int HINTS_PER_ROUND_MAX = 4;

  /** Time for one ConfigNode's answer to a {@link #probe}. */
  private static final int PROBE_ANSWER_MS_MAX = 1_000;

  private enum Kind {
    CHANGE,
    READ,
    PROBE
  }

  private final Options options;
  private final MonotonicClock clock;
  private final InternalClients<ConfigNodeService.Client> writing;
  private final InternalClients<ConfigNodeService.Client> reading;
  private final InternalClients<ConfigNodeService.Client> probing;
  private final SuccessorProbe successors;
  private final List<Endpoint> seeds;
  private final SeenConfigNodes seen;
  private volatile List<Endpoint> known;
  private volatile Endpoint leader;
  private volatile UUID clusterId;

  /** The connections whose ConfigNode has identified itself. */
  private final Set<ConfigNodeService.Client> identified =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The node that failed last; tried after the others. */
  private volatile Endpoint failing;

  /**
   * @param connectTimeoutMs for opening a connection to one ConfigNode
   * @param answerTimeoutMs time for the answer to a changing call: a pipe statement visits every
   *     DataNode
   * @param readAnswerTimeoutMs how long a reading call may take on one ConfigNode
   * @param suspectMs how long a changing call may take before others are asked who leads
   * @param totalMs until when a changing call is still tried on another ConfigNode
   * @param readTotalMs the same for a reading call
   * @param pauseMs between two rounds, while there is no leader
   */
  public record Options(
      int connectTimeoutMs,
      int answerTimeoutMs,
      int readAnswerTimeoutMs,
      long suspectMs,
      long totalMs,
      long readTotalMs,
      long pauseMs) {
    public static final Options DEFAULT =
        new Options(1_000, 60_000, 3_000, 3_000, 10_000, 5_000, 100);
  }

  /**
   * @param seeds ConfigNodes named in the configuration, asked first after a start
   * @param seen ConfigNodes known from earlier runs, tried next; kept up to date
   */
  public LeaderConfigNode(
      List<Endpoint> seeds,
      SeenConfigNodes seen,
      Options options,
      NodeTls tls,
      MonotonicClock clock) {
    this.options = options;
    this.clock = clock;
    this.seeds = List.copyOf(seeds);
    this.seen = seen;
    this.known =
        joined(
            this.seeds,
            seen.nodes().stream().map(node -> new Endpoint(node.host(), node.port())).toList());
    var factory = new ConfigNodeService.Client.Factory();
    this.writing =
        new InternalClients<>(factory, tls, options.connectTimeoutMs(), options.answerTimeoutMs());
    this.reading =
        new InternalClients<>(
            factory, tls, options.connectTimeoutMs(), options.readAnswerTimeoutMs());
    this.probing = new InternalClients<>(factory, tls, PROBE_ANSWER_MS_MAX, PROBE_ANSWER_MS_MAX);
    this.successors = new SuccessorProbe(() -> known, tls, options.suspectMs(), clock);
  }

  /** The cluster's ConfigNodes as of now; the seeds stay as a last resort. Writes to disk. */
  public void configNodes(List<Endpoint> endpoints) {
    known = joined(endpoints, seeds);
    seen.update(
        endpoints.stream().map(node -> new HostPort(node.getHost(), node.getPort())).toList());
  }

  /**
   * Ignores the ConfigNodes of other clusters from now on, such as one that was started with an
   * empty directory.
   */
  public void restrictTo(UUID cluster) {
    clusterId = cluster;
  }

  private ConfigNodeService.Iface checked(ConfigNodeService.Client client) throws TException {
    if (clusterId != null && !identified.contains(client)) {
      String its;
      try {
        its = client.identify().getClusterId();
      } catch (TTransportException e) {
        throw new TTransportException(TTransportException.NOT_OPEN, RemoteFailure.text(e), e);
      }
      // A ConfigNode has no cluster until it has replayed its log.
      if (its.isEmpty()) {
        throw new NotLeaderException(null);
      } else if (!its.equals(clusterId.toString())) {
        throw new TTransportException(
            TTransportException.NOT_OPEN, "belongs to another cluster, " + its);
      }
      identified.add(client);
    }
    return RedirectedCall.over(client);
  }

  private static List<Endpoint> joined(List<Endpoint> first, List<Endpoint> then) {
    return Stream.concat(first.stream(), then.stream()).distinct().toList();
  }

  @Override
  public <T> T call(Call<T> call) throws StatusException {
    return ask(
        node ->
            writing.callFresh(node, successors.patience(node), client -> call.run(checked(client))),
        Kind.CHANGE);
  }

  @Override
  public <T> T read(Call<T> call) throws StatusException {
    return ask(
        node -> reading.callIdempotent(node, client -> call.run(checked(client))), Kind.READ);
  }

  @Override
  public <T> T probe(Call<T> call) throws StatusException {
    return ask(
        node -> probing.callIdempotent(node, client -> call.run(checked(client))), Kind.PROBE);
  }

  @Override
  public void close() {
    writing.close();
    reading.close();
    probing.close();
    successors.close();
  }

  private interface Attempt<T> {
    T on(Endpoint node) throws TException;
  }

  private <T> T ask(Attempt<T> attempt, Kind kind) throws StatusException {
    long beganAtMs = clock.nowMs();
    long timeoutMs = kind == Kind.CHANGE ? options.totalMs() : options.readTotalMs();
    Backoff backoff = Backoff.within(clock, timeoutMs, options.pauseMs());
    boolean answered = false;
    Map<Endpoint, String> failures = new LinkedHashMap<>();
    while (true) {
      Deque<Endpoint> round = new ArrayDeque<>(candidates());
      int hints = 0;
      while (!round.isEmpty()) {
        Endpoint node = round.pop();
        try {
          T answer = attempt.on(node);
          leader = node;
          return answer;
        } catch (NotLeaderException e) {
          answered = true;
          failures.put(node, "does not lead");
          if (e.leader() != null && hints++ < HINTS_PER_ROUND_MAX) {
            round.remove(e.leader());
            round.push(e.leader());
          }
        } catch (TException e) {
          if (e instanceof TApplicationException call
              && call.getType() == TApplicationException.UNKNOWN_METHOD) {
            throw new StatusException(StatusCode.UNSUPPORTED, tooOld(node), e);
          }
          failures.put(node, RemoteFailure.text(e));
          failed(node);
          if (kind == Kind.CHANGE && !RemoteFailure.neverSent(e)) {
            throw new StatusException(StatusCode.INTERNAL_ERROR, unknownOutcome(node, e), e);
          }
          LOG.debug("ConfigNode {} failed", text(node), e);
        }
        if (backoff.expired()) {
          throw new StatusException(StatusCode.INTERNAL_ERROR, noAnswer(failures));
        }
      }
      boolean allRefused = !answered && clock.nowMs() - beganAtMs < PROBE_ANSWER_MS_MAX;
      if (kind == Kind.PROBE && allRefused) {
        throw new StatusException(StatusCode.INTERNAL_ERROR, noAnswer(failures));
      }
      backoff.pause(e -> new StatusException(StatusCode.INTERNAL_ERROR, noAnswer(failures), e));
    }
  }

  /** Has the next call try the other nodes first, since this one may hang. */
  private void failed(Endpoint node) {
    failing = node;
    if (node.equals(leader)) {
      leader = null;
    }
  }

  private List<Endpoint> candidates() {
    Endpoint first = leader;
    Endpoint last = failing;
    return Stream.concat(Stream.ofNullable(first), known.stream())
        .distinct()
        .sorted(Comparator.comparing(node -> node.equals(last) && !node.equals(first)))
        .toList();
  }

  private static String noAnswer(Map<Endpoint, String> failures) {
    StringBuilder text = new StringBuilder("No ConfigNode answers as leader:");
    failures.forEach((node, why) -> text.append(' ').append(text(node)).append(" (" + why + ")"));
    return text.toString();
  }

  private static String tooOld(Endpoint node) {
    return "Cannot execute the statement: the ConfigNode at "
        + text(node)
        + " runs an older version that does not support it. Upgrade that node and all other older"
        + " nodes, then try again.";
  }

  private static String unknownOutcome(Endpoint node, TException e) {
    return "ConfigNode "
        + text(node)
        + " did not answer ("
        + RemoteFailure.text(e)
        + "): the statement may have taken effect. Check the result before you repeat it.";
  }

  private static String text(Endpoint node) {
    return node.getHost() + ":" + node.getPort();
  }
}
