package io.sluice.datanode.collector;

import io.sluice.common.config.SettingsException;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.CollectorsParser;
import io.sluice.datanode.collector.config.ServerAccess;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.EdgeClock;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.StoredSamples;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.SeriesStore;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import io.sluice.datanode.collector.port.StateStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Runs a real {@link Collector} against a {@link FakePlc}, with its series and its state in memory.
 */
final class SimulatedPlant implements SeriesStore, StateStore {
  final FakePlc plc;
  final Map<String, NavigableMap<Long, Object>> series = new TreeMap<>();
  CollectorStatus status;
  long edgeErrorMs;
  long linkDownUntilMs;
  boolean refusesBrowsing;
  boolean cannotList;

  /** Whether the machine of the edge restarts with its process. */
  boolean reboots = true;

  /** Runs wherever a fault can happen. */
  Runnable fate = () -> {};

  private CollectorSettings settings;
  private long boot = 1;
  private Collector collector;
  private Optional<FakeSession> connection = Optional.empty();

  private Progress progress = Progress.NONE;
  private Optional<Subscription> subscription = Optional.empty();
  private String ticket = "";

  /** Ends the process of the edge. */
  static final class PowerCut extends Error {
    private final long durationMs;

    PowerCut(long durationMs) {
      super(null, null, false, false);
      this.durationMs = durationMs;
    }
  }

  SimulatedPlant(FakePlc.Traits traits, String... lines) throws SettingsException {
    plc = new FakePlc(traits);
    settings = parse(lines);
    restartEdge(0);
  }

  /** All variables are selected, unless a line begins with NODES in capitals. */
  static CollectorSettings parse(String... lines) throws SettingsException {
    return CollectorsParser.parse(
            "[plc]\nurl=opc.tcp://127.0.0.1\nsecurity=none\npath=root.plc\n"
                + (Stream.of(lines).anyMatch(line -> line.startsWith("NODES"))
                    ? ""
                    : "nodes=Objects/**\n")
                + String.join("\n", lines))
        .get(0);
  }

  void reload(String... lines) throws SettingsException {
    settings = parse(lines);
    collector.reload(Optional.of(settings));
  }

  void tempt() {
    fate.run();
  }

  void cutLink(long durationMs) {
    connection.ifPresent(FakeSession::close);
    linkDownUntilMs = plc.nowMs + durationMs;
  }

  void restartEdge(long downMs) {
    plc.pass(downMs);
    boot += reboots ? 1L << 32 : 0;
    status = new CollectorStatus(settings, () -> plc.nowMs);
    collector =
        new Collector(
            new CollectorContext(
                this,
                this,
                status,
                new OversizedValues(),
                new EdgeClock(boot),
                this::runWithoutFaults,
                100,
                TimePrecision.MILLISECOND,
                () -> plc.nowMs,
                () -> plc.nowMs + edgeErrorMs),
            settings,
            this::connect);
  }

  void restoreEdge(long downMs) {
    progress = Progress.NONE;
    subscription = Optional.empty();
    ticket = "";
    restartEdge(downMs);
  }

  private void runWithoutFaults(Runnable task) {
    Runnable usual = fate;
    fate = () -> {};
    task.run();
    fate = usual;
  }

  private ServerSession connect(ServerAccess server, String earlierTicket) throws ServerException {
    plc.pass(FakePlc.STEP_MS);
    if (plc.nowMs < linkDownUntilMs) {
      throw new ServerException(ServerException.Kind.CONNECTION, "unreachable");
    }
    connection = Optional.of(new FakeSession(this, earlierTicket));
    return connection.orElseThrow();
  }

  void run(int seconds) {
    for (long endMs = plc.nowMs + 1_000L * seconds; plc.nowMs < endMs; ) {
      try {
        plc.pass(collector.step());
      } catch (PowerCut cut) {
        restartEdge(cut.durationMs);
      }
    }
  }

  NavigableMap<Long, Object> points(String name) {
    return series.computeIfAbsent(name, first -> new TreeMap<>());
  }

  /** Returns the changes of an interval whose values are not stored. */
  List<FakePlc.Change> missing(long fromMs, long untilMs) {
    Map<String, Set<Object>> stored = new HashMap<>();
    return plc.changes.stream()
        .filter(one -> one.atMs() >= fromMs && one.atMs() < untilMs)
        .filter(
            one ->
                !stored
                    .computeIfAbsent(one.variable(), name -> new HashSet<>(points(name).values()))
                    .contains(one.value()))
        .toList();
  }

  boolean isInGap(FakePlc.Change change) {
    return valueAt(Quality.ONLINE, change.atMs()).equals(false)
        || Set.of(Quality.STALE, Quality.BAD)
            .contains(valueAt(change.variable() + Quality.SUFFIX, change.atMs()));
  }

  private Object valueAt(String name, long ms) {
    return Optional.ofNullable(points(name).floorEntry(ms)).map(Map.Entry::getValue).orElse("none");
  }

  /** Like the real store, it can be interrupted between two variables. */
  @Override
  public Map<Variable, String> write(Batch batch, Optional<Receipt> receipt, boolean urgent) {
    List<Batch.Sample> samples = new ArrayList<>();
    for (Batch.Hole hole : batch.holes()) {
      List<Long> earlier =
          points(nameOf(hole.variable().qualitySeries()))
              .headMap(hole.until() / Ticks.MS, false)
              .descendingKeySet()
              .stream()
              .limit(hole.depth())
              .map(ms -> ms * Ticks.MS)
              .toList();
      samples.addAll(hole.marks(earlier, Ticks.MS));
    }
    samples.addAll(batch.samples());
    receipt.ifPresent(one -> points(Quality.SEQUENCE).put(one.time() / Ticks.MS, one.sequence()));
    samples.stream()
        .collect(Collectors.groupingBy(Batch.Sample::variable))
        .values()
        .forEach(
            group -> {
              tempt();
              group.forEach(this::store);
            });
    return Map.of();
  }

  @Override
  public List<Batch.Sample> read(List<StoredSamples.Lookup> lookups) {
    tempt();
    List<Batch.Sample> samples = new ArrayList<>();
    for (StoredSamples.Lookup lookup : lookups) {
      Variable variable = lookup.variable();
      points(nameOf(variable.qualitySeries()))
          .subMap(lookup.from() / Ticks.MS, lookup.until() / Ticks.MS + 1)
          .entrySet()
          .stream()
          .limit(lookup.limit())
          .forEach(
              quality -> {
                Object value = points(nameOf(variable.series())).get(quality.getKey());
                samples.add(
                    new Batch.Sample(
                        variable,
                        quality.getKey() * Ticks.MS,
                        value == null ? null : TSDataType.INT64,
                        value,
                        (Integer) quality.getValue()));
              });
    }
    return samples;
  }

  @Override
  public List<Batch.Sample> latest(List<Variable> variables) {
    List<StoredSamples.Lookup> lookups = new ArrayList<>();
    for (Variable variable : variables) {
      Optional.ofNullable(points(nameOf(variable.qualitySeries())).lastEntry())
          .map(last -> last.getKey() * Ticks.MS)
          .ifPresent(time -> lookups.add(new StoredSamples.Lookup(variable, time, time)));
    }
    return read(lookups);
  }

  private static String nameOf(String series) {
    return series.substring("root.plc.".length()).replace("`", "");
  }

  private void store(Batch.Sample sample) {
    if (sample.type() != null) {
      points(nameOf(sample.variable().series())).put(sample.time() / Ticks.MS, sample.value());
    }
    points(nameOf(sample.variable().qualitySeries()))
        .put(sample.time() / Ticks.MS, sample.quality());
  }

  @Override
  public void deselect(Variable variable) {}

  @Override
  public void mark(SortedMap<Long, Boolean> online) {
    tempt();
    online.forEach((time, value) -> points(Quality.ONLINE).put(time / Ticks.MS, value));
  }

  @Override
  public Set<Variable> setUnits(Map<Variable, String> units) {
    return units.keySet();
  }

  @Override
  public Progress progress() {
    return progress;
  }

  @Override
  public Optional<Subscription> subscription() {
    return subscription;
  }

  @Override
  public String ticket() {
    return ticket;
  }

  @Override
  public void save(Progress changed) {
    tempt();
    progress = changed;
  }

  @Override
  public void save(Subscription changed) {
    tempt();
    subscription = Optional.of(changed);
  }

  @Override
  public void saveTicket(String changed) {
    tempt();
    ticket = changed;
  }
}
