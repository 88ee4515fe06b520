package io.sluice.datanode.collector;

import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.EdgeClock;
import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Recorder;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import io.sluice.datanode.collector.search.SearchResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Resumes or creates a subscription on one connection, and stores its messages in order. It must
 * not be used after a failure.
 */
final class Subscriber {
  private static final long WAIT_MS = 1_000;
  private static final long NEXT_PART_WAIT_MS = 50;
  private static final long MEASUREMENT_INTERVAL_MS = 5_000;
  private static final long ROUND_TRIP_MS_MAX = 200;
  private static final int MEASUREMENTS_MAX = 5;
  private static final long SILENCE_MS_MIN = 5_000;
  private static final int KEEP_ALIVES_MISSED_MAX = 3;
  private static final int BATCH_SAMPLES = 10_000;
  private static final int SKIPPED_MAX = 1_000;

  /** New settings wait this long for a backlog. They may be the only way to end it. */
  private static final long CHANGE_WAIT_MS = 60_000;

  private final CollectorContext context;
  private final ServerSession server;
  private final Ledger ledger;
  private final Recorder recorder;
  private final Units units;
  private final MonitoredItems items;
  private final List<Long> unacknowledged = new ArrayList<>();

  /** The server may also send these in the ordinary way. */
  private final Set<Long> republished = new HashSet<>();

  private CollectorSettings settings;
  private Subscription.Host host;
  private Batch batch = new Batch();
  private boolean uncommitted;
  private long measuredAtMs;
  private long silentMs;
  private long changeDueMs = Long.MAX_VALUE;

  Subscriber(CollectorContext context, CollectorSettings settings, ServerSession server) {
    this.context = context;
    this.settings = settings;
    this.server = server;
    this.ledger = new Ledger(context, settings);
    this.recorder = ledger.recorder;
    this.units = new Units(context.series(), context.background());
    this.items = new MonitoredItems(context, settings, server, ledger, units);
  }

  /**
   * Returns false if a new session is needed. Ending the old one removes whatever a crash has left
   * on the server.
   */
  boolean start() throws IOException {
    if (server.isResumed()) {
      context.state().saveTicket(server.ticket());
    }
    measure();
    boolean continues =
        recorder.canResume(host)
            && (server.isResumed() || server.transfer(ledger.subscription().id()));
    if (!continues) {
      recorder.abandon();
      ledger.commit();
    }
    if (!server.isResumed()) {
      if (continues) {
        recorder.change(ledger.subscription().with(ledger.subscription().timing(), 0));
      }
      server.endPredecessor();
      context.state().saveTicket(server.ticket());
    } else if (!continues) {
      return false;
    }
    if (continues) {
      resume();
    } else {
      subscribe();
    }
    return true;
  }

  private void subscribe() throws IOException {
    Subscription.Host searched = host;
    SearchResult variables = items.find(settings, recorder.subscription());
    context.oversized().probe(variables, server.addressSpace());
    measure();
    long since = recorder.now();
    Subscription created = items.subscribe(variables, searched);
    measure();
    recorder.begin(created, since);
    ledger.commit();
    requireSameNamespaces();
  }

  private void resume() throws IOException {
    long stored = recorder.progress().sequence();
    // Their acknowledgements may have been lost with the connection.
    for (long number = Math.max(1, stored - Notification.IN_FLIGHT_MAX);
        number <= stored;
        number++) {
      unacknowledged.add(number);
    }
    while (recoverNext()) {
      commit();
    }
  }

  /** Applies settings that need no other connection. */
  void reload(CollectorSettings fresh) {
    if (!fresh.nodes().equals(settings.nodes()) || !fresh.terms().equals(settings.terms())) {
      changeDueMs = Math.min(changeDueMs, context.clock().nowMs() + CHANGE_WAIT_MS);
    }
    settings = fresh;
    recorder.configure(ledger.options(fresh));
    items.reload(fresh);
  }

  /**
   * Acknowledges what is stored, and stores the messages that arrive within a second. Returns
   * whether there were any.
   */
  boolean advance() throws IOException {
    long id = ledger.subscription().id();
    server.request(id, List.copyOf(unacknowledged));
    unacknowledged.clear();
    int received = 0;
    long waitMs = WAIT_MS;
    while (received < Notification.IN_FLIGHT_MAX && batch.samples().size() < BATCH_SAMPLES) {
      Notification message = server.receive(id, waitMs).orElse(null);
      if (message == null) {
        break;
      }
      received++;
      takeInOrder(message);
      waitMs = message.kind() == Notification.Kind.PARTIAL ? NEXT_PART_WAIT_MS : 0;
    }
    commit();
    repeatValues();
    // Time that passes elsewhere, such as in a stalled write, says nothing about the subscription.
    silentMs = received > 0 ? 0 : silentMs + WAIT_MS;
    supervise(received > 0);
    return received > 0;
  }

  private void takeInOrder(Notification message) throws IOException {
    long skipped = message.distanceFrom(recorder.nextNumber());
    // Some servers give a keep-alive the number of their last message.
    boolean inOrder =
        skipped >= (message.kind() == Notification.Kind.KEEP_ALIVE ? -1 : 0)
            && skipped <= SKIPPED_MAX;
    if (!inOrder) {
      if (republished.contains(message.number())) {
        return;
      }
      commit();
      throw lost(
          "the server has sent message %d instead of %d"
              .formatted(message.number(), recorder.nextNumber()));
    }
    if (recorder.needsMeasurement(message)) {
      measure();
    }
    for (long i = 0; i < skipped; i++) {
      if (recoverNext()) {
        commit();
      } else {
        recorder.skip();
      }
    }
    take(message);
  }

  private boolean recoverNext() throws IOException {
    Optional<Notification> message =
        server.republish(ledger.subscription().id(), recorder.nextNumber());
    if (message.isPresent()) {
      republished.removeIf(number -> message.get().distanceFrom(number) > SKIPPED_MAX);
      republished.add(message.get().number());
      take(message.get());
    }
    return message.isPresent();
  }

  private void take(Notification message) throws IOException {
    recorder.accept(message, context.series()::read, batch);
    items.observe(message);
    uncommitted = true;
    if (message.kind() != Notification.Kind.KEEP_ALIVE) {
      unacknowledged.add(message.number());
    }
  }

  private void commit() throws IOException {
    if (uncommitted) {
      boolean urgent =
          !isCaughtUp()
              || ledger.subscription().timing().publishing() < MonitoredItems.TIMING.publishing();
      ledger.commit(batch, urgent);
      units.stored(batch);
      batch = new Batch();
      uncommitted = false;
    }
  }

  private void repeatValues() throws IOException {
    OptionalLong due = recorder.dueRepetition();
    if (due.isPresent()) {
      recorder.repeat(
          due.getAsLong(), context.series().latest(recorder.reportingVariables()), batch);
      uncommitted = true;
      commit();
    }
  }

  private boolean isCaughtUp() {
    return recorder.progress().roundStart() == Ticks.NONE;
  }

  private void supervise(boolean received) throws IOException {
    if (recorder.progress().phase() == Progress.Phase.ENDED) {
      throw lost("the server has lost a message or ended the subscription");
    }
    boolean silent =
        silentMs
            > Math.max(
                SILENCE_MS_MIN,
                KEEP_ALIVES_MISSED_MAX * ledger.subscription().timing().keepAlive() / Ticks.MS);
    if (context.clock().nowMs() - measuredAtMs >= MEASUREMENT_INTERVAL_MS || silent) {
      // If the connection is dead too, this fails, and the subscription is resumed later.
      measure();
      requireSameNamespaces();
    }
    if (silent) {
      throw lost("the subscription has missed three keep-alives");
    }
    if (isCaughtUp()
        ? received && !ledger.subscription().terms().equals(settings.terms())
        : context.clock().nowMs() > changeDueMs && recorder.progress().lagsAt(recorder.now())) {
      throw lost("the settings have changed");
    }
    // Items are removed only when their queued values have arrived.
    Optional<SearchResult> variables =
        isCaughtUp() && (received || !recorder.progress().gaps().isOpen())
            ? items.poll()
            : Optional.empty();
    if (variables.isPresent()) {
      measure();
      requireSameNamespaces();
      items.update(variables.get(), host);
      changeDueMs = Long.MAX_VALUE;
    }
  }

  private void requireSameNamespaces() throws ServerException {
    Subscription.Host known = ledger.subscription().host();
    if (!host.keepsNamespaces(known)) {
      throw lost("the server has renumbered its namespaces");
    }
    if (!known.keepsNamespaces(host)) {
      items.searchSoon();
    }
  }

  /** Compares the clocks. A new offset is saved before any sample has it. */
  private void measure() throws IOException {
    commit();
    ServerSession.Status status;
    EdgeClock.Comparison clocks;
    long roundTripMs;
    int attempts = 0;
    // The delay of an answer would become part of a new offset.
    do {
      long startMs = context.clock().nowMs();
      status = server.status();
      clocks = context.compare(status.time());
      measuredAtMs = context.clock().nowMs();
      roundTripMs = measuredAtMs - startMs;
    } while (roundTripMs > ROUND_TRIP_MS_MAX
        && recorder.changesOffset(clocks)
        && ++attempts < MEASUREMENTS_MAX);
    if (roundTripMs * Ticks.MS > ClockOffsets.TOLERANCE / 2) {
      throw new ServerException(
          ServerException.Kind.CONNECTION, "the answer of the server has arrived too late");
    }
    host = status.host();
    recorder.measure(clocks);
    context.status().measured(clocks, recorder.now());
    ledger.commit();
  }

  private static ServerException lost(String cause) {
    return new ServerException(ServerException.Kind.SUBSCRIPTION_LOST, cause);
  }
}
