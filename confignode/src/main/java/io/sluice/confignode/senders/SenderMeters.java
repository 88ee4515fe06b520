package io.sluice.confignode.senders;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Publishes the table of senders as metrics while this ConfigNode leads. Thread-safe. */
final class SenderMeters implements AutoCloseable {
  static final int NAMED_MAX = 100;

  private final MultiGauge counts;
  private final MultiGauge backlog;
  private final MultiGauge problems;
  private volatile List<SenderInfo> rows = List.of();
  private boolean closed;

  SenderMeters(MeterRegistry registry) {
    counts =
        MultiGauge.builder("sluice.senders").description("senders by state").register(registry);
    backlog =
        MultiGauge.builder("sluice.senders.backlog.bytes")
            .description("the total backlog that senders last reported")
            .register(registry);
    problems =
        MultiGauge.builder("sluice.sender.problem")
            .description("1 for each of the first 100 known senders that are not online")
            .register(registry);
    List<MultiGauge.Row<?>> states = new ArrayList<>();
    for (SenderState state : SenderState.values()) {
      states.add(MultiGauge.Row.of(Tags.of("state", label(state)), () -> count(state)));
    }
    counts.register(states);
    backlog.register(List.of(MultiGauge.Row.of(Tags.empty(), this::backlogBytes)));
  }

  /** Replaces the values. */
  synchronized void update(List<SenderInfo> all) {
    if (closed) {
      return;
    }
    rows = all.stream().filter(row -> !row.isRetired()).toList();
    List<MultiGauge.Row<?>> named = new ArrayList<>();
    rows.stream()
        // Peers that have not authenticated must not choose label values.
        .filter(row -> row.isSetStatus() && row.getState().compareTo(SenderState.ONLINE) < 0)
        .sorted(SenderTable.PROBLEMS_FIRST)
        .map(SenderMeters::tags)
        .distinct()
        .limit(NAMED_MAX)
        .forEach(tags -> named.add(MultiGauge.Row.of(tags, 1)));
    problems.register(named);
  }

  private static Tags tags(SenderInfo row) {
    String name = row.getPipe().getClusterName();
    return Tags.of(
        "name", name.isEmpty() ? row.getPipe().getClusterId() : name,
        "pipe", row.getPipe().getName(),
        "state", label(row.getState()));
  }

  private static String label(SenderState state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private long count(SenderState state) {
    return rows.stream().filter(row -> row.getState() == state).count();
  }

  private long backlogBytes() {
    return rows.stream()
        .filter(SenderInfo::isSetBacklog)
        .mapToLong(row -> row.getBacklog().getBytes())
        .sum();
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.of(counts, backlog, problems).forEach(gauge -> gauge.register(List.of()));
  }
}
