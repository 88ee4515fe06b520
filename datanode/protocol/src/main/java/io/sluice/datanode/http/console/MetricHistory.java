package io.sluice.datanode.http.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The most recent samples of this DataNode and of its share of each pipe, so that a chart has a
 * past as soon as it is opened. The samples are kept in ring buffers in memory. Thread-safe.
 */
public final class MetricHistory {
  /** The time between two samples. */
  public static final long INTERVAL_MS = 5_000;

  /** The samples of one hour. */
  static final int SAMPLES = 720;

  /** Further pipes have no history. */
  private static final int PIPES_MAX = 100;

  private final int dataNodeId;
  private final MonotonicClock clock;
  private final WallClock wallClock;

  /** By the monotonic clock, so that the samples stay in order if the system clock is set. */
  private final long[] timesMs = new long[SAMPLES];

  private final Rings node = new Rings();
  private final Map<String, Rings> pipes = new HashMap<>();
  private long count;

  /** The metrics of one subject. NaN stands for an unknown value. */
  private static final class Rings {
    final Map<String, double[]> byMetric = new TreeMap<>();
    long lastSample;

    void set(long sample, Map<String, Long> values) {
      int slot = slot(sample);
      byMetric.values().forEach(ring -> ring[slot] = Double.NaN);
      values.forEach(
          (name, value) -> {
            byMetric.computeIfAbsent(name, unused -> unknown())[slot] = value.doubleValue();
            lastSample = sample;
          });
    }

    private static double[] unknown() {
      double[] ring = new double[SAMPLES];
      Arrays.fill(ring, Double.NaN);
      return ring;
    }
  }

  /** Creates an empty history. */
  public MetricHistory(int dataNodeId, MonotonicClock clock, WallClock wallClock) {
    this.dataNodeId = dataNodeId;
    this.clock = clock;
    this.wallClock = wallClock;
  }

  /** Adds a sample of values by metric name. A metric or pipe that is missing counts as unknown. */
  public synchronized void add(Map<String, Long> ofNode, Map<String, Map<String, Long>> byPipe) {
    timesMs[slot(count)] = clock.nowMs();
    node.set(count, ofNode);
    pipes.values().removeIf(rings -> count - rings.lastSample > SAMPLES);
    for (String pipe : byPipe.keySet()) {
      if (pipes.size() < PIPES_MAX) {
        pipes.putIfAbsent(pipe, new Rings());
      }
    }
    pipes.forEach((pipe, rings) -> rings.set(count, byPipe.getOrDefault(pipe, Map.of())));
    count++;
  }

  /** Returns the route that reads the history. */
  public Route route() {
    return Route.authenticated(HttpMethod.GET, "/api/v1/history", this::read);
  }

  private Response read(Request request) throws StatusException {
    String pipe = request.head().parameter("pipe");
    if (pipe.isEmpty()) {
      request.session().requireShowCluster();
    } else {
      request.session().require(Privilege.SHOW_PIPES);
    }
    return Response.json(HttpResponseStatus.OK, toJson(pipe));
  }

  private synchronized ObjectNode toJson(String pipe) {
    long first = Math.max(0, count - SAMPLES);
    long offsetMs = wallClock.nowMs() - clock.nowMs();
    ObjectNode json = Json.object().put("dataNodeId", dataNodeId);
    ArrayNode times = json.putArray("times");
    for (long sample = first; sample < count; sample++) {
      times.add(timesMs[slot(sample)] + offsetMs);
    }
    ObjectNode metrics = json.putObject("metrics");
    Rings rings = pipe.isEmpty() ? node : pipes.getOrDefault(pipe, new Rings());
    for (Map.Entry<String, double[]> metric : rings.byMetric.entrySet()) {
      ArrayNode values = metrics.putArray(metric.getKey());
      for (long sample = first; sample < count; sample++) {
        double value = metric.getValue()[slot(sample)];
        values.add(Double.isNaN(value) ? null : Long.valueOf((long) value));
      }
    }
    return json;
  }

  private static int slot(long sample) {
    return (int) (sample % SAMPLES);
  }
}
