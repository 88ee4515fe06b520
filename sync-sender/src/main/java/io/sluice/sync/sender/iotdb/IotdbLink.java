package io.sluice.sync.sender.iotdb;

import io.netty.channel.EventLoop;
import io.sluice.common.config.HostPort;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.budget.Restriction;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.core.link.ConnectTurns;
import io.sluice.sync.sender.net.CallConnection;
import io.sluice.sync.sender.net.CurrentTerms;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the sink of one pipe leads to IoTDB. If it does, all feeds of the pipe on this
 * node share this link's connection and take turns in its lane.
 */
public final class IotdbLink {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long CONNECT_MS_MAX = 20_000;

  /** An address that has led to Sluice is examined at most this often. */
  private static final long PROBE_SLUICE_MS = 60_000;

  /** The delay after a rejected login. IoTDB locks an account after repeated failures. */
  private static final long REJECTED_RETRY_MS = 30_000;

  private final SyncSenderOptions options;
  private final HostPort sink;
  private final UUID clusterId;
  private final CurrentTerms terms;
  private final BooleanSupplier wasSluice;
  private final EventLoop loop;
  private final MonotonicClock clock;
  private final ConnectTurns.Caller caller;
  private final Lane lane = Lane.serial("sync-iotdb");
  private final AtomicBoolean probing = new AtomicBoolean();

  /** The ticks of the running feeds. Guarded by this. */
  private final Set<Runnable> ticks = new HashSet<>();

  /** Null while no feed runs. Guarded by this. */
  private Lane.Timer ticker;

  private volatile Runnable receiverChanged = () -> {};
  private volatile boolean inUse;
  private volatile String version = "";
  private volatile long probeAtMs = Long.MIN_VALUE;
  private volatile long retryAtMs = Long.MIN_VALUE;

  /** The latest connection; null before the first. */
  private volatile CallConnection connection;

  /** Null until a login has succeeded. */
  private volatile IotdbSession session;

  /** Why the last login failed. Used by the link's thread only. */
  private IOException failure;

  /**
   * Creates a link, which does nothing until it is told to {@link #watch}.
   *
   * @param wasSluice whether the sink has led to a Sluice cluster, so that IoTDB must not get its
   *     data
   */
  public IotdbLink(
      SyncSenderOptions options,
      HostPort sink,
      UUID clusterId,
      CurrentTerms terms,
      BooleanSupplier wasSluice,
      EventLoop loop,
      MonotonicClock clock) {
    this.options = options;
    this.sink = sink;
    this.clusterId = clusterId;
    this.terms = terms;
    this.wasSluice = wasSluice;
    this.loop = loop;
    this.clock = clock;
    this.caller = terms.scheduler().connects().caller(options.retryDelayMsFirst());
  }

  /**
   * Examines the sink whenever it closes a connection instead of answering Sluice's opening, as
   * IoTDB does.
   *
   * @param changed runs after {@link #inUse} has changed
   */
  public void watch(Runnable changed) {
    receiverChanged = changed;
    terms.whenOpeningIgnored(
        address -> {
          if (address.equals(sink) && clock.nowMs() >= probeAtMs && !probing.getAndSet(true)) {
            schedule(this::probe, 0);
          }
        });
  }

  /** Returns whether IoTDB was the last server to answer at the sink's address. */
  public boolean inUse() {
    return inUse;
  }

  private void probe() {
    if (wasSluice.getAsBoolean()) {
      probeAtMs = clock.nowMs() + PROBE_SLUICE_MS;
    }
    try {
      if (!inUse) {
        try (CallConnection probe = connect()) {
          identify(new IotdbClient(probe));
        }
      }
    } catch (ConnectionException e) {
      LOG.debug("Cannot identify the server at {}", sink, e);
    } finally {
      probing.set(false);
    }
  }

  private CallConnection connect() {
    connection = new CallConnection(sink, terms, loop, clock);
    return connection;
  }

  private Optional<IotdbVersion> identify(IotdbClient client) throws ConnectionException {
    Optional<IotdbVersion> found = client.identify(CONNECT_MS_MAX);
    found.ifPresent(iotdb -> version = iotdb.text());
    if (found.isPresent() != inUse) {
      inUse = found.isPresent();
      terms.receiverIsIotdb(inUse);
      LOG.info("The receiver at {} is {}", sink, inUse ? "IoTDB " + version : "Sluice");
      receiverChanged.run();
    }
    return found;
  }

  /**
   * Returns the open session, or a new one. The feeds share a recent failure instead of each trying
   * to connect. Call this on the link's thread.
   */
  IotdbSession session() throws IOException {
    if (isLoggedIn()) {
      return session;
    }
    if (clock.nowMs() < retryAtMs || !caller.takeTurn(clock.nowMs())) {
      throw failure;
    }
    caller.connecting();
    CallConnection fresh = connect();
    try {
      session = logIn(new IotdbClient(fresh));
      caller.succeeded();
      return session;
    } catch (IOException e) {
      fresh.close();
      failure = e;
      caller.exchanged(fresh.sentBytes(), fresh.receivedBytes());
      caller.failed(restriction().mode(), clock.nowMs());
      retryAtMs =
          clock.nowMs()
              + (e instanceof RejectedException
                  ? REJECTED_RETRY_MS
                  : options.retryDelayMsMax() / 2);
      throw e;
    } finally {
      caller.handshakeEnded();
    }
  }

  boolean isLoggedIn() {
    IotdbSession current = session;
    return current != null && current.connection().isOpen();
  }

  private IotdbSession logIn(IotdbClient client) throws IOException {
    IotdbVersion found =
        identify(client).orElseThrow(() -> new IOException("the receiver is no longer IoTDB"));
    if (wasSluice.getAsBoolean()) {
      throw new RejectedException(
          Trouble.Cause.REFUSED,
          "IoTDB answers at "
              + sink
              + ", but the pipe has sent to a Sluice cluster. Correct the address with"
              + " ALTER PIPESINK. To send all data to IoTDB, drop the pipe and create it again");
    }
    if (!found.isSupported()) {
      throw new RejectedException(
          Trouble.Cause.REFUSED,
          "the receiver is IoTDB "
              + found.text()
              + ", but a pipe needs IoTDB 1.3 or later. Upgrade the receiver");
    }
    return new IotdbSession(client, found, terms, clusterId);
  }

  /**
   * Registers a running feed, whose tick is then run regularly, and ends any delay of the next
   * connection.
   */
  synchronized void join(Runnable tick) {
    retryAtMs = Long.MIN_VALUE;
    caller.connecting();
    ticks.add(tick);
    if (ticker == null) {
      long periodMs = options.heartbeatMs();
      ticker = lane.repeat(periodMs, periodMs, this::tick);
    }
  }

  /** Unregisters a feed. The connection closes with the last one. */
  synchronized void leave(Runnable tick) {
    if (ticks.remove(tick) && ticks.isEmpty() && ticker != null) {
      ticker.cancel();
      ticker = null;
      disconnect();
      // A step that has already begun may still open a connection.
      schedule(this::disconnectIfUnused, 0);
    }
  }

  private synchronized void disconnectIfUnused() {
    if (ticks.isEmpty()) {
      disconnect();
    }
  }

  private synchronized void tick() {
    ticks.forEach(Runnable::run);
  }

  private void disconnect() {
    Optional.ofNullable(connection).ifPresent(CallConnection::close);
  }

  /** Runs a task, which must not throw, on the link's thread. Does nothing after {@link #close}. */
  void schedule(Runnable task, long delayMs) {
    lane.schedule(delayMs, task);
  }

  HostPort sink() {
    return sink;
  }

  Restriction restriction() {
    return terms.restriction();
  }

  SinkTerms terms() {
    return terms.now();
  }

  /** Returns the version of the IoTDB that answered last. */
  String version() {
    return version;
  }

  /** Closes the connection, and waits until the thread has closed its files. */
  public void close(long waitMs) {
    lane.discardWaiting();
    disconnect();
    if (!lane.drain(waitMs)) {
      LOG.warn("A file for {} is still being prepared", sink);
    }
  }
}
