package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode;
import io.sluice.datanode.mqtt.sparkplug.core.RebirthSchedule;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugTopic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the edge nodes behind one broker. One thread at a time may pass messages; the event loop
 * asks for the due rebirth requests meanwhile.
 */
public final class SparkplugHost {
  private static final Logger LOG = LoggerFactory.getLogger(SparkplugHost.class);

  /** The time in which a broker delivers the messages that it has kept for the host. */
  private static final long BACKLOG_MS = 5 * 60_000;

  private final SparkplugReader reader;
  private final SparkplugJournal journal;
  private final MetricTimes times;
  private final Supplier<Rules> rules;
  private final MonotonicClock clock;
  private final long heapBytesMax;
  private final Map<String, EdgeNode> waiting = new ConcurrentHashMap<>();
  private final AtomicLong heldValues = new AtomicLong();

  /** Event loop only. */
  private final RebirthSchedule schedule = new RebirthSchedule();

  private long heapBytes;
  private long connectedAtMs;

  /**
   * Reads the state that an earlier process has left in a directory.
   *
   * @param heapBytesMax the limit for all births and held values
   */
  public SparkplugHost(
      SparkplugReader reader,
      Path directory,
      Supplier<Rules> rules,
      MonotonicClock clock,
      long heapBytesMax)
      throws IOException {
    this.reader = reader;
    this.journal = new SparkplugJournal(directory, clock.nowMs());
    this.times = new MetricTimes(heapBytesMax / 2);
    this.rules = rules;
    this.clock = clock;
    this.heapBytesMax = heapBytesMax;
    for (EdgeNode node : journal.nodes().values()) {

      heldValues.addAndGet(node.held().size());
    }
  }

  /** Must precede the messages of each connection. Blocks. */
  public synchronized void connected(boolean sessionPresent) {
    connectedAtMs = clock.nowMs();
    try {
      journal.reconnected(sessionPresent, clock.nowMs());
    } catch (IOException e) {
      LOG.warn("Could not save the state of Sparkplug: {}", FileTrouble.textOf(e));
    }
    journal.nodes().forEach(this::noteStatus);
    heapBytes = journal.nodes().values().stream().mapToLong(EdgeNode::heapBytes).sum();
  }

  /** Begins a batch of messages, which changes nothing before it is committed. */
  public Batch batch() {
    return new Batch();
  }

  /** Returns the number of values that wait for a birth. */
  public long heldValues() {
    return heldValues.get();
  }

  /**
   * Returns whether {@link #takeDueRequests} or {@link #overdue} may return something now or later.
   */
  public boolean isWaiting() {
    return !waiting.isEmpty();
  }

  /** Returns the topics to which a rebirth request must be published now. Does not block. */
  public List<String> takeDueRequests() {
    List<String> topics = new ArrayList<>();
    waiting.forEach(
        (id, node) -> {
          Rule rule = SparkplugReader.ruleOf(id, rules.get());
          if (!rule.ignored()
              && node.needsBirth(clock.nowMs(), rule.fixedAliases())
              && schedule.tryRequest(id, clock.nowMs())) {
            topics.add(SparkplugTopic.of(id, "NCMD"));
          }
        });
    return topics;
  }

  /** Returns the topics for which a delivery without a payload must be read now. Does not block. */
  public List<String> overdue() {
    return waiting.entrySet().stream()
        .filter(
            node ->
                node.getValue().isOverdue(clock.nowMs())
                    && !SparkplugReader.ruleOf(node.getKey(), rules.get()).ignored())
        .map(node -> SparkplugTopic.of(node.getKey(), "NDATA"))
        .toList();
  }

  private void noteStatus(String id, EdgeNode node) {
    if (node.isWaiting()) {
      waiting.put(id, node);
    } else {
      waiting.remove(id);
    }
  }

  /**
   * One message of a batch.
   *
   * @param next null if no state changes
   * @param packetId 0 for QoS 0
   */
  private record Step(
      String id,
      EdgeNode next,
      int packetId,
      long fingerprint,
      long growthBytes,
      int timesPosition) {}

  /** Consecutive messages, each of which is read in the state that the earlier ones lead to. */
  public final class Batch {
    private final List<Step> steps = new ArrayList<>();
    private final Map<String, EdgeNode> pending = new HashMap<>();
    private final MetricTimes.Draft draft = times.draft();
    private long growthBytes;

    private Batch() {}

    /**
     * Reads the next message. A redelivery of a committed message is ignored, because a later birth
     * may have changed the meaning of its aliases.
     *
     * @param packetId 0 for QoS 0
     * @param fingerprint a hash of the topic and the payload
     */
    public SparkplugReader.Effect read(
        SparkplugReader.Delivery delivery,
        int packetId,
        long fingerprint,
        SparkplugReader.Memory memory)
        throws StatusException {
      synchronized (SparkplugHost.this) {
        boolean full = heapBytes + growthBytes >= heapBytesMax;
        SparkplugReader.Effect effect =
            packetId != 0 && journal.has(packetId, fingerprint)
                ? SparkplugReader.Effect.IGNORED
                : reader.read(
                    delivery,
                    rules.get(),
                    new SparkplugReader.Known(
                        this::node,
                        draft,
                        full,
                        clock.nowMs(),
                        clock.nowMs() - connectedAtMs < BACKLOG_MS),
                    memory);
        String id = effect.edgeNode();
        boolean known = id != null && (pending.containsKey(id) || journal.nodes().containsKey(id));
        if (id == null || (full && !known)) {
          steps.add(new Step(id, null, 0, 0, 0, draft.position()));
        } else {
          long growth = known ? growth(node(id), effect.next()) : effect.next().heapBytes();
          steps.add(new Step(id, effect.next(), packetId, fingerprint, growth, draft.position()));
          pending.put(id, effect.next());
          growthBytes += growth;
        }
        return effect;
      }
    }

    /** Makes the effects of the first {@code count} messages permanent, after their rows. */
    public void commit(int count) throws IOException {
      Map<String, EdgeNode> changed = new HashMap<>();
      Map<Integer, Long> received = new HashMap<>();
      long growth = 0;
      for (Step step : steps.subList(0, count)) {
        if (step.next() != null) {
          changed.put(step.id(), step.next());
          growth += step.growthBytes();
          if (step.packetId() != 0) {
            received.put(step.packetId(), step.fingerprint());
          }
        }
      }
      if (!changed.isEmpty()) {
        save(changed, received, growth);
        draft.commit(steps.get(count - 1).timesPosition());
      }
    }

    private EdgeNode node(String id) {
      return pending.getOrDefault(id, journal.nodes().getOrDefault(id, EdgeNode.UNKNOWN));
    }
  }

  private synchronized void save(
      Map<String, EdgeNode> changed, Map<Integer, Long> received, long growthBytes)
      throws IOException {
    boolean durable = !received.isEmpty();
    long heldGrowth = 0;
    for (Map.Entry<String, EdgeNode> change : changed.entrySet()) {
      EdgeNode before = journal.nodes().getOrDefault(change.getKey(), EdgeNode.UNKNOWN);
      EdgeNode after = change.getValue();
      // With QoS 0 the position is not trusted after a restart, so it need not be durable.
      durable |= before.position().queued() || !hasSameContent(before, after);
      heldGrowth += after.held().size() - before.held().size();
    }
    journal.append(changed, received, durable);
    heapBytes += growthBytes;
    heldValues.addAndGet(heldGrowth);
    changed.forEach(this::noteStatus);
  }

  private static long growth(EdgeNode before, EdgeNode after) {
    if (!before.births().equals(after.births())) {
      return after.heapBytes() - before.heapBytes();
    }
    return before.held().equals(after.held()) && before.gap().equals(after.gap())
        ? 0
        : after.waitingHeapBytes() - before.waitingHeapBytes();
  }

  private static boolean hasSameContent(EdgeNode before, EdgeNode after) {
    return before.births().equals(after.births()) && before.held().equals(after.held());
  }
}
