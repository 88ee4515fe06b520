package io.sluice.datanode.collector;

import io.sluice.common.file.FileTrouble;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.ServerAccess;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to one server again and again. Every connection begins with the saved state, so a
 * failure and a crash are the same. {@link #step} blocks, and the other methods are thread-safe.
 */
final class Collector {
  /** The result of a step after which there is nothing to do until the settings change. */
  static final long IDLE = -1;

  private static final Logger LOG = LoggerFactory.getLogger(Collector.class);
  private static final long RETRY_MS_FIRST = 250;
  private static final long RETRY_MS_MAX = 4_000;
  private static final long RESUBSCRIBE_MS_MAX = 60_000;
  private static final long REFUSED_RETRY_MS = 15_000;

  /** A message that cannot be decoded would otherwise be requested forever. */
  private static final int FRUITLESS_SESSIONS_MAX = 20;

  private final CollectorContext context;
  private final Dialer dialer;
  private final AtomicReference<Optional<CollectorSettings>> change = new AtomicReference<>();
  private CollectorSettings settings;
  private boolean removed;
  private boolean reloaded;
  private volatile boolean stopped;

  // Both are null between connections.
  private volatile ServerSession server;
  private Subscriber subscriber;

  private boolean abandons;
  private int fruitlessSessions;
  private long retryMs;

  @FunctionalInterface
  interface Dialer {
    ServerSession connect(ServerAccess server, String ticket) throws IOException;
  }

  Collector(CollectorContext context, CollectorSettings settings, Dialer dialer) {
    this.context = context;
    this.settings = settings;
    this.dialer = dialer;
  }

  /**
   * Has the next step apply settings with the same path, or end the subscription if there are none.
   */
  void reload(Optional<CollectorSettings> fresh) {
    change.set(fresh);
  }

  /**
   * Closes the connection, and leaves the subscription to the next start. One more step records the
   * interruption.
   */
  void stop() {
    stopped = true;
    Optional.ofNullable(server).ifPresent(ServerSession::close);
  }

  /** Does some work, and returns the time until the next step. */
  long step() {
    try {
      Optional.ofNullable(change.getAndSet(null)).ifPresent(this::apply);
      if (stopped || removed) {
        disconnect(removed);
        context.status().removed();
        recordInterruption();
        return IDLE;
      }
      if (server == null) {
        connect();
      } else {
        collect();
      }
      return 0;
    } catch (ServerException e) {
      return failed(e.kind(), e.getMessage());
    } catch (IOException e) {
      fruitlessSessions = 0;
      return failed(ServerException.Kind.CONNECTION, FileTrouble.textOf(e));
    } catch (RuntimeException e) {
      LOG.error("Collector {} has failed", settings.name(), e);
      return failed(ServerException.Kind.CONNECTION, e.toString());
    }
  }

  private void apply(Optional<CollectorSettings> fresh) {
    removed = fresh.isEmpty();
    CollectorSettings next = fresh.orElse(settings);
    if (!next.server().equals(settings.server())
        || next.correctsClock() != settings.correctsClock()
        || next.usesSourceTime() != settings.usesSourceTime()) {
      context.status().interrupted("the settings have changed");
      disconnect(!next.server().url().equals(settings.server().url()));
    }
    settings = next;
    reloaded = true;
    context.oversized().forget();
  }

  private void connect() throws IOException {
    recordInterruption();
    server = dialer.connect(settings.server(), context.state().ticket());
    fruitlessSessions++;
    subscriber = new Subscriber(context, settings, server);
    if (!subscriber.start()) {
      disconnect(/* abandon= */ true);
    }
  }

  private void collect() throws IOException {
    if (reloaded) {
      reloaded = false;
      subscriber.reload(settings);
    }
    if (subscriber.advance()) {
      fruitlessSessions = 0;
      retryMs = 0;
      context.oversized().messageArrived();
      context.status().connected();
    }
  }

  private void recordInterruption() throws IOException {
    var ledger = new Ledger(context, settings);
    ledger.recorder.interrupt(context.edgeTime());
    if (abandons) {
      ledger.recorder.abandon();
    }
    ledger.commit();
    abandons = false;
  }

  private void disconnect(boolean abandon) {
    abandons |= abandon;
    if (server != null) {

      // A PLC allows few sessions, and a new one whose ticket is not saved cannot be resumed.
      if (abandon || (!server.isResumed() && !server.ticket().equals(context.state().ticket()))) {
        server.end();
      }
      server.close();
    }
    server = null;
    subscriber = null;
  }

  private long failed(ServerException.Kind kind, String cause) {
    if (!stopped) {
      context.status().disconnected(cause);
    }
    if (kind == ServerException.Kind.TOO_LARGE) {
      context.oversized().messageFailed();
    }
    disconnect(
        kind == ServerException.Kind.SUBSCRIPTION_LOST
            || kind == ServerException.Kind.TOO_LARGE
            || (server != null && fruitlessSessions >= FRUITLESS_SESSIONS_MAX));
    long pauseMs = kind == ServerException.Kind.REFUSED ? REFUSED_RETRY_MS : retryMs;
    // A new subscription costs the server a search, and the edge a large file.
    retryMs =
        Math.min(
            abandons ? RESUBSCRIBE_MS_MAX : RETRY_MS_MAX, Math.max(RETRY_MS_FIRST, 2 * retryMs));
    return pauseMs;
  }
}
