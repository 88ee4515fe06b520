package io.sluice.datanode.collector;

import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Keeps the items of a subscription equal to the selected variables of its server, without
 * interrupting the others.
 */
final class MonitoredItems {
  /** The outage that a server is asked to bridge. */
  private static final long BUFFER = 600 * Ticks.SECOND;

  static final Subscription.Timing TIMING =
      new Subscription.Timing(Ticks.SECOND, 5 * Ticks.SECOND, BUFFER);

  private static final long QUEUE_SIZE_MIN = 100;
  private static final long SEARCH_INTERVAL_MS = 600_000;
  private static final long RETRY_MS_FIRST = 2_000;
  private static final long RETRY_MS_MAX = 60_000;
  private static final Set<TSDataType> NUMERIC =
      Set.of(TSDataType.INT32, TSDataType.INT64, TSDataType.FLOAT, TSDataType.DOUBLE);

  private final CollectorContext context;
  private final ServerSession server;
  private final Ledger ledger;
  private final Units units;

  private CollectorSettings settings;

  /** Null unless a search is running. */
  private CompletableFuture<VariableSearch.Result> search;

  private long searchAtMs = Long.MIN_VALUE;
  private long retryMs = RETRY_MS_FIRST;
  private boolean forgetsMissing;

  MonitoredItems(
      CollectorContext context,
      CollectorSettings settings,
      ServerSession server,
      Ledger ledger,
      Units units) {
    this.context = context;
    this.settings = settings;
    this.server = server;
    this.ledger = ledger;
    this.units = units;
  }

  /** Searches again, and no longer expects the variables that have disappeared. */
  void reload(CollectorSettings fresh) {
    settings = fresh;
    search = null;
    searchAtMs = Long.MIN_VALUE;
    forgetsMissing = true;
  }

  void searchSoon() {
    searchAtMs = Math.min(searchAtMs, context.clock().nowMs() + retryMs);
  }

  /** Notes the readings that say something about their variables. */
  void observe(Notification message) {
    for (Reading reading : message.readings()) {
      Subscription.Item item =
          reading.defect() == null ? null : ledger.subscription().items().get(reading.handle());
      if (item != null) {
        context.status().rejectedValue(item.variable(), reading.defect().cause());
        if (reading.defect() == Reading.Defect.REMOVED) {

          searchSoon();
        }
      }
    }
  }

  VariableSearch.Result find(CollectorSettings wanted) throws ServerException {
    return VariableSearch.run(server.addressSpace(), wanted, context.variablesMax());
  }

  /** Starts a search in the background if one is due, and returns its result once it has ended. */
  Optional<VariableSearch.Result> poll() {
    if (search == null && context.clock().nowMs() >= searchAtMs) {
      CollectorSettings wanted = settings;
      search =
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return find(wanted);
                } catch (ServerException e) {
                  throw new CompletionException(e);
                }
              },
              context.background());
    }
    if (search == null || !search.isDone()) {
      return Optional.empty();
    }
    try {
      return Optional.of(search.join());
    } catch (CompletionException e) {
      context.status().searchFailed(String.valueOf(e.getCause().getMessage()));
      planSearch(/* settled= */ false);
      return Optional.empty();
    } finally {
      search = null;
    }
  }

  /** Creates a subscription, which is not saved yet. */
  Subscription subscribe(VariableSearch.Result result, Subscription.Host host) throws IOException {
    context.oversized().reject(result);
    ServerSession.Created created = server.subscribe(TIMING);
    Optional<Subscription> earlier = ledger.recorder.subscription();
    var empty =
        new Subscription(
            ledger.recorder.progress().generation() + 1,
            created.id(),
            host,
            settings.terms(),
            created.timing(),
            1,
            Map.of(),
            earlier.map(Subscription::missing).orElse(Set.of()));
    List<VariableSearch.Found> all = List.copyOf(result.found().values());
    Subscription filled = add(empty.reserving(all.size(), host.namespaces()), all, result);
    Set<String> present = filled.paths();
    List<Variable> gone =
        earlier.stream()
            .flatMap(one -> one.items().values().stream())
            .map(Subscription.Item::variable)
            .filter(one -> !present.contains(one.path()))
            .toList();
    noteDeselected(gone.stream());
    var marks = new Batch();
    gone.forEach(
        one ->
            marks.samples().add(Batch.Sample.ofQuality(one, ledger.recorder.now(), Quality.STALE)));
    write(marks);
    return conclude(filled.with(filled.items(), union(filled.missing(), gone)), result);
  }

  /** Applies a search to the running subscription. The clocks must just have been compared. */
  void update(VariableSearch.Result result, Subscription.Host host) throws IOException {
    context.oversized().reject(result);
    Subscription before = ledger.subscription();
    Map<Integer, Subscription.Item> kept = new HashMap<>();
    List<Subscription.Item> removed = new ArrayList<>();
    before
        .items()
        .forEach(
            (handle, item) -> {
              VariableSearch.Found found = result.found().get(item.variable().path());
              if (found != null && found.variable().equals(item.variable())) {
                kept.put(handle, item);
              } else {
                removed.add(item);
              }
            });

    noteDeselected(removed.stream().map(Subscription.Item::variable));
    write(new Batch(List.of(), removed.stream().map(this::endOf).toList()));
    Subscription reduced =
        before.with(
            kept,
            union(before.missing(), removed.stream().map(Subscription.Item::variable).toList()));
    Set<String> present = reduced.paths();
    List<VariableSearch.Found> added =
        result.found().values().stream()
            .filter(one -> !present.contains(one.variable().path()))
            .toList();
    save(reduced.reserving(added.size(), host.namespaces()));
    server.unmonitor(before.id(), removed.stream().map(Subscription.Item::id).toList());
    save(conclude(add(ledger.subscription(), added, result), result));
  }

  private void noteDeselected(Stream<Variable> ended) {
    ended.filter(one -> !settings.nodes().selects(one.path())).forEach(context.series()::deselect);
  }

  /** A variable that is still selected may have failed at any time since the last search. */
  private Batch.Hole endOf(Subscription.Item item) {
    boolean selected = settings.nodes().selects(item.variable().path());
    return new Batch.Hole(
        item.variable(),
        selected
            ? Math.max(
                item.since(), ledger.recorder.settled() - BUFFER - SEARCH_INTERVAL_MS * Ticks.MS)
            : ledger.recorder.settled(),
        ledger.recorder.now() + ClockOffsets.TOLERANCE);
  }

  private void write(Batch marks) throws IOException {
    if (!marks.samples().isEmpty() || !marks.holes().isEmpty()) {
      context
          .status()
          .stored(marks, context.series().write(marks, Optional.empty(), /* urgent= */ true));
    }
  }

  private void save(Subscription changed) throws IOException {
    if (!changed.equals(ledger.subscription())) {
      ledger.recorder.change(changed);
      ledger.commit();
    }
  }

  /** Creates items with the handles that were reserved last. */
  private Subscription add(
      Subscription subscription, List<VariableSearch.Found> variables, VariableSearch.Result result)
      throws ServerException {
    int first = subscription.nextHandle() - variables.size();
    long sampling = settings.samplingMs() * Ticks.MS;
    List<ServerSession.Request> requests = new ArrayList<>();
    for (VariableSearch.Found found : variables) {
      requests.add(
          new ServerSession.Request(
              first + requests.size(),
              found.variable().nodeId(),
              sampling,
              Math.max(QUEUE_SIZE_MIN, BUFFER / sampling),
              NUMERIC.contains(found.type()) ? settings.deadband() : 0));
    }
    List<ServerSession.Grant> grants = server.monitor(subscription.id(), requests);
    Map<Integer, Subscription.Item> items = new HashMap<>(subscription.items());
    for (int i = 0; i < variables.size(); i++) {
      Variable variable = variables.get(i).variable();
      ServerSession.Grant grant = grants.get(i);
      if (grant.refusal() == null) {
        items.put(
            first + i,
            new Subscription.Item(
                variable,
                grant.id(),
                ledger.recorder.now(),
                grant.sampling() > 0 ? grant.sampling() : sampling,
                Math.max(1, grant.queueSize()),
                0));
      } else {
        result.rejected().put(variable.path(), "the server has refused it with " + grant.refusal());
      }
    }
    Subscription grown = subscription.with(items, subscription.missing());
    return items.size() == subscription.items().size() ? grown : keepUpWithQueues(grown);
  }

  /** Short queues must be emptied more often. */
  private Subscription keepUpWithQueues(Subscription subscription) throws ServerException {
    long half = subscription.buffer() / 2;
    if (half >= subscription.timing().keepAlive()) {
      return subscription;
    }
    return subscription.with(
        server.modify(
            subscription,
            new Subscription.Timing(Math.min(half, TIMING.publishing()), half, BUFFER)));
  }

  private void planSearch(boolean settled) {
    searchAtMs = context.clock().nowMs() + (settled ? SEARCH_INTERVAL_MS : retryMs);
    retryMs = settled ? RETRY_MS_FIRST : Math.min(RETRY_MS_MAX, 2 * retryMs);
  }

  private static Set<String> union(Set<String> paths, List<Variable> variables) {
    return Stream.concat(paths.stream(), variables.stream().map(Variable::path))
        .collect(Collectors.toSet());
  }

  /** Reports what is not collected, and plans the next search. */
  private Subscription conclude(Subscription subscription, VariableSearch.Result result) {
    Set<String> missing = new TreeSet<>(subscription.missing());

    missing.removeAll(subscription.paths());
    missing.removeIf(path -> forgetsMissing || !settings.nodes().selects(path));
    forgetsMissing = false;
    missing.forEach(path -> result.rejected().putIfAbsent(path, Reading.Defect.REMOVED.cause()));
    result
        .unmatched()
        .forEach(pattern -> result.rejected().putIfAbsent(pattern, VariableSearch.NO_MATCH));
    context.status().subscribed(subscription, result.rejected());

    planSearch(subscription.missing().isEmpty() && result.unmatched().isEmpty());

    units.found(result.found().values());
    return subscription.with(subscription.items(), missing);
  }
}
