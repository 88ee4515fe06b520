package io.sluice.datanode.collector;

import io.sluice.common.time.RetryDelay;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import io.sluice.datanode.collector.search.Found;
import io.sluice.datanode.collector.search.SearchResult;
import io.sluice.datanode.collector.search.VariableSearch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/**
 * Keeps the items of a subscription equal to the selected variables of its server, without
 * interrupting the others.
 */
final class MonitoredItems {
  /** The outage that a server is asked to bridge. */
  private static final long BUFFER = 600 * Ticks.SECOND;

  static final Subscription.Timing TIMING =
      new Subscription.Timing(Ticks.SECOND, 5 * Ticks.SECOND, BUFFER);

  private static final int VALUES_PER_MESSAGE = 5_000;

  /** A backlog of full arrays must fit into a message and into the heap. */
  private static final int ARRAYS_PER_MESSAGE = 400;

  private static final long QUEUE_SIZE_MIN = 100;
  static final long SEARCH_INTERVAL_MS = 600_000;
  private static final RetryDelay RETRY = new RetryDelay(2_000, 60_000);

  private final CollectorContext context;
  private final ServerSession server;
  private final Ledger ledger;
  private final Units units;
  private final ItemEnds ends;

  private CollectorSettings settings;

  /** Null unless a search is running. */
  private CompletableFuture<SearchResult> search;

  /** The settled time at the start of the latest search. */
  private long searchedFrom;

  private long searchAtMs = Long.MIN_VALUE;
  private long retryMs = RETRY.firstMs();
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
    this.ends = new ItemEnds(context, server.addressSpace(), ledger.recorder);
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
        // Its values could make a message too large for the other variables.
        boolean tooLong = reading.defect() == Reading.Defect.ARRAY && item.elements() == 0;
        if (tooLong) {
          context.oversized().add(item.variable(), reading.defect());
        }
        if (tooLong || reading.defect() == Reading.Defect.REMOVED) {
          searchSoon();
        }
      }
    }
  }

  SearchResult find(CollectorSettings wanted, Optional<Subscription> previous)
      throws ServerException {
    return VariableSearch.run(server.addressSpace(), wanted, previous, context.variablesMax());
  }

  /** Starts a search in the background if one is due, and returns its result once it has ended. */
  Optional<SearchResult> poll() {
    if (search == null && context.clock().nowMs() >= searchAtMs) {
      CollectorSettings wanted = settings;
      Optional<Subscription> previous = ledger.recorder.subscription();
      searchedFrom = ledger.recorder.settled();
      search =
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return find(wanted, previous);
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
  Subscription subscribe(SearchResult result, Subscription.Host host) throws IOException {
    context.oversized().reject(result);
    ServerSession.Created created =
        server.subscribe(TIMING, valuesPerMessage(result.found().values()));
    Optional<Subscription> earlier = ledger.recorder.subscription();
    List<Subscription.Item> before =
        earlier.stream().flatMap(one -> one.items().values().stream()).toList();
    var empty =
        new Subscription(
            ledger.recorder.progress().generation() + 1,
            created.id(),
            host,
            settings.terms(),
            created.timing(),
            created.sessionTimeout(),
            1,
            Map.of(),
            earlier.map(Subscription::memory).orElse(Subscription.Memory.NONE));
    List<Found> all = List.copyOf(result.found().values());
    Subscription filled = add(empty.reserving(all.size(), host.namespaces()), all, before, result);
    Set<String> present = filled.paths();
    List<Subscription.Item> gone =
        before.stream().filter(item -> !present.contains(item.variable().path())).toList();
    // A server that restarts may reassign all its IDs.
    boolean sameRun = earlier.filter(one -> host.isSameRun(one.host())).isPresent();
    ends.mark(gone, sameRun ? before : List.of(), result);
    return conclude(filled.with(filled.items(), missing(filled, gone, result)), result);
  }

  /** Applies a search to the running subscription. The clocks must just have been compared. */
  void update(SearchResult result, Subscription.Host host) throws IOException {
    context.oversized().reject(result);
    Subscription before = ledger.subscription();
    Map<Integer, Subscription.Item> kept = new HashMap<>();
    List<Subscription.Item> removed = new ArrayList<>();
    before
        .items()
        .forEach(
            (handle, item) -> {
              String path = item.variable().path();
              Found found = result.found().get(path);
              if (found != null && found.variable().equals(item.variable())) {
                kept.put(handle, item.qualifiedBy(found.qualifier()));
              } else if (found == null && result.isUnreadable(path) && result.selects(path)) {
                kept.put(handle, item);
              } else {
                removed.add(item);
              }
            });
    ends.mark(removed, removed, result);
    Subscription reduced = before.with(kept, missing(before, removed, result));
    Set<String> present = reduced.paths();
    List<Found> added =
        result.found().values().stream()
            .filter(one -> !present.contains(one.variable().path()))
            .toList();
    save(reduced.reserving(added.size(), host.namespaces()));
    server.unmonitor(before.id(), removed.stream().map(Subscription.Item::id).toList());
    save(conclude(add(ledger.subscription(), added, removed, result), result));
    ledger.recorder.verified(searchedFrom);
  }

  private void save(Subscription changed) throws IOException {
    if (!changed.equals(ledger.subscription())) {
      ledger.recorder.change(changed);
      ledger.commit();
    }
  }

  /** Creates items with the handles that were reserved last. They succeed the ended ones. */
  private Subscription add(
      Subscription subscription,
      List<Found> variables,
      List<Subscription.Item> ended,
      SearchResult result)
      throws ServerException {
    int first = subscription.nextHandle() - variables.size();
    List<ServerSession.Grant> grants = monitor(subscription.id(), first, variables);
    Map<String, Integer> lengths = new HashMap<>();
    ended.forEach(item -> lengths.put(item.variable().path(), item.elements()));
    Map<Integer, Subscription.Item> items = new HashMap<>(subscription.items());
    long since = ledger.recorder.now();
    for (int i = 0; i < variables.size(); i++) {
      Found found = variables.get(i);
      String path = found.variable().path();
      ServerSession.Grant grant = grants.get(i);
      if (grant.refusal() == null) {
        items.put(
            first + i,
            new Subscription.Item(
                found.variable(),
                grant.id(),
                since,
                grant.sampling() > 0 ? grant.sampling() : found.sampling(),
                Math.max(1, grant.queueSize()),
                0,
                found.qualifier(),
                found.shape().isArray() ? lengths.getOrDefault(path, 0) : 0));
      } else {
        result.rejected().put(path, "the server has refused it with " + grant.refusal());
      }
    }
    if (items.size() == subscription.items().size()) {
      return subscription;
    }
    Subscription.Memory memory = subscription.memory();
    Subscription grown = subscription.with(items, memory.with(memory.lateness().withStart(since)));
    // Short queues must be emptied more often.
    long half = grown.buffer() / 2;
    boolean hurries = half < grown.timing().keepAlive();
    if (!hurries && valuesPerMessage(variables) == VALUES_PER_MESSAGE) {
      return grown;
    }
    Subscription.Timing wanted =
        hurries
            ? new Subscription.Timing(Math.min(half, TIMING.publishing()), half, BUFFER)
            : grown.timing();
    return grown.with(
        server.modify(grown, wanted, valuesPerMessage(result.found().values())),
        grown.sessionTimeout());
  }

  private static int valuesPerMessage(Collection<Found> variables) {
    return variables.stream().anyMatch(one -> one.shape().isArray())
        ? ARRAYS_PER_MESSAGE
        : VALUES_PER_MESSAGE;
  }

  /** A variable whose deadband is refused is collected without it. */
  private List<ServerSession.Grant> monitor(
      long subscription, int firstHandle, List<Found> variables) throws ServerException {
    List<Integer> all = IntStream.range(0, variables.size()).boxed().toList();
    List<ServerSession.Grant> grants =
        new ArrayList<>(
            server.monitor(
                subscription,
                all.stream()
                    .map(
                        i ->
                            request(firstHandle + i, variables.get(i), variables.get(i).deadband()))
                    .toList()));
    List<Integer> refused =
        all.stream()
            .filter(i -> grants.get(i).refusal() != null && variables.get(i).deadband() > 0)
            .toList();
    Iterator<ServerSession.Grant> again =
        server
            .monitor(
                subscription,
                refused.stream().map(i -> request(firstHandle + i, variables.get(i), 0)).toList())
            .iterator();
    refused.forEach(i -> grants.set(i, again.next()));
    return grants;
  }

  private static ServerSession.Request request(int handle, Found found, double deadband) {
    return new ServerSession.Request(
        handle,
        found.variable().nodeId(),
        found.sampling(),
        Math.max(QUEUE_SIZE_MIN, BUFFER / found.sampling()),
        deadband);
  }

  private void planSearch(boolean settled) {
    searchAtMs = context.clock().nowMs() + (settled ? SEARCH_INTERVAL_MS : retryMs);
    retryMs = settled ? RETRY.firstMs() : RETRY.following(retryMs);
  }

  private static Subscription.Memory missing(
      Subscription subscription, List<Subscription.Item> ended, SearchResult result) {
    Subscription.Memory memory = subscription.memory();
    Set<String> missing = new HashSet<>(memory.missing());
    ended.stream().filter(result::selects).forEach(item -> missing.add(item.variable().path()));
    return new Subscription.Memory(missing, memory.identities(), memory.lateness());
  }

  /** Reports what is not collected, and plans the next search. */
  private Subscription conclude(Subscription subscription, SearchResult result) {
    Set<String> present = subscription.paths();
    Set<String> missing = new TreeSet<>(subscription.memory().missing());
    missing.removeAll(present);
    missing.removeIf(
        path -> (forgetsMissing && !result.isUnreadable(path)) || !result.selects(path));
    forgetsMissing = false;
    missing.stream()
        .filter(path -> !result.isUnreadable(path))
        .forEach(path -> result.rejected().putIfAbsent(path, Reading.Defect.REMOVED.cause()));
    result.unmatched().forEach((entry, advice) -> result.rejected().putIfAbsent(entry, advice));
    context.status().subscribed(GrantedTerms.of(subscription, result), result.rejected(), present);
    // A server refuses items while another session occupies them.
    planSearch(
        missing.isEmpty() && !result.expectsMore() && present.containsAll(result.found().keySet()));
    units.found(result.found().values());
    return subscription.with(
        subscription.items(),
        new Subscription.Memory(
            missing,
            result.identities(),
            subscription
                .memory()
                .lateness()
                .retaining(path -> present.contains(path) || missing.contains(path))));
  }
}
