package io.sluice.common.net;

import io.sluice.common.rpc.Endpoint;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.TlsFailure;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.TServiceClient;
import org.apache.thrift.TServiceClientFactory;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.TTransportException;
import org.apache.thrift.transport.layered.TFramedTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pooled connections to one Thrift service on any number of nodes. Thread-safe; a connection serves
 * one call at a time.
 *
 * @param <C> the generated client class
 */
public final class InternalClients<C extends TServiceClient> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InternalClients.class);

  /** Idle connections kept per node. */
  private static final int IDLE_MAX = 8;

  /** An idle connection older than this is closed, not reused: its node may have restarted. */
  private static final long IDLE_MS_MAX = 30_000;

  private static final long SWEEP_MS = 5_000;

  /** A whole call may take this many times the call time-out: requests and answers may be large. */
  private static final int WHOLE_CALL = 3;

  private final TServiceClientFactory<C> factory;
  private final NodeTls tls;
  private final int connectTimeoutMs;
  private final int callTimeoutMs;
  private final MonotonicClock clock;
  private final CallWatch watch;
  private final Map<Endpoint, Deque<Connection<C>>> idle = new HashMap<>();
  private final Lane sweeps = Lane.serial("idle-connections");

  /** Null while no connection is idle. */
  private Lane.Timer sweep;

  private boolean closed;

  /**
   * @param connectTimeoutMs for opening a connection
   * @param callTimeoutMs for each read of an answer; a call as a whole is given up after {@value
   *     #WHOLE_CALL} times that
   */
  public InternalClients(
      TServiceClientFactory<C> factory, NodeTls tls, int connectTimeoutMs, int callTimeoutMs) {
    this(factory, tls, connectTimeoutMs, callTimeoutMs, MonotonicClock.SYSTEM);
  }

  InternalClients(
      TServiceClientFactory<C> factory,
      NodeTls tls,
      int connectTimeoutMs,
      int callTimeoutMs,
      MonotonicClock clock) {
    this.factory = factory;
    this.tls = tls;
    this.connectTimeoutMs = connectTimeoutMs;
    this.callTimeoutMs = callTimeoutMs;
    this.clock = clock;
    this.watch = new CallWatch(clock);
  }

  /**
   * When a call that has not been answered is given up before its time-out. Asked now and then by a
   * thread that must not be blocked.
   */
  @FunctionalInterface
  public interface Patience {
    boolean over(long waitedMs);
  }

  /** One remote call. */
  @FunctionalInterface
  public interface Call<C, T> {
    T run(C client) throws TException;
  }

  /**
   * Makes one attempt. After a failure it is not known whether the call took effect.
   *
   * @throws TException when connecting, sending or receiving fails (a TTransportException), or the
   *     server says so
   */
  public <T> T call(Endpoint node, Call<C, T> call) throws TException {
    return attempt(borrow(node), this::tooLong, call);
  }

  private boolean tooLong(long waitedMs) {
    return waitedMs > (long) WHOLE_CALL * callTimeoutMs;
  }

  /**
   * Like {@link #call}, for a call that may safely run twice: if a pooled connection turns out to
   * be dead, a new one is tried.
   */
  public <T> T callIdempotent(Endpoint node, Call<C, T> call) throws TException {
    return callIdempotent(node, this::tooLong, call);
  }

  /** The same, given up as soon as {@code patience} is over. */
  public <T> T callIdempotent(Endpoint node, Patience patience, Call<C, T> call) throws TException {
    Connection<C> connection = borrow(node);
    try {
      return attempt(connection, patience, call);
    } catch (TTransportException e) {
      if (!connection.reused() || e.getType() == TTransportException.TIMED_OUT) {
        throw e;
      }
      forget(node);
      return attempt(open(node), patience, call);
    }
  }

  /**
   * Like {@link #call}, for a call that must not run twice. It gets a new connection, so that it
   * never fails because a pooled one was dead.
   */
  public <T> T callFresh(Endpoint node, Call<C, T> call) throws TException {
    return callFresh(node, this::tooLong, call);
  }

  /** The same, given up as soon as {@code patience} is over. */
  public <T> T callFresh(Endpoint node, Patience patience, Call<C, T> call) throws TException {
    return attempt(open(node), patience, call);
  }

  /**
   * Like {@link #callIdempotent}, but fails unless the node also answers on a new connection. That
   * connection carries only one byte, because a handshake for each call would be expensive.
   */
  <T> T callIfReachable(Endpoint node, Call<C, T> call) throws TException {
    // Before the cluster has its secret, the node may be one that does not know the ping.
    if (!tls.secret().stage().hasReached(SecretStage.SHARED)) {
      try {
        return callFresh(node, call);
      } finally {
        forget(node);
      }
    }
    try (TSocket fresh = connect(node, /* secure= */ false)) {
      fresh.write(new byte[] {AcceptedSocket.PING_BYTE});
      fresh.flush();
      fresh.readAll(new byte[1], 0, 1);
    }
    try {
      return call(node, call);
    } catch (TTransportException pooledConnectionMayBeDead) {
      forget(node);
      return callFresh(node, call);
    }
  }

  private <T> T attempt(Connection<C> connection, Patience patience, Call<C, T> call)
      throws TException {
    boolean clean = false;
    try (CallWatch.Watched watched =
        watch.watch(waitedMs -> patience.over(waitedMs) || tooLong(waitedMs), connection::cut)) {
      try {
        T answer = call.run(connection.client());
        clean = !watched.cut();
        return answer;
      } catch (TTransportException e) {
        throw watched.cut() ? cut(watched.waitedMs(), e) : named(connection.node(), e);
      } catch (TApplicationException e) {
        if (e.getType() == TApplicationException.UNSUPPORTED_CLIENT_TYPE) {
          refused(connection.node(), e.getMessage());
          tls.plainRefusedBy(connection.node());
        }
        throw e;
      }
    } finally {
      if (clean) {
        giveBack(connection);
      } else {
        connection.close();
      }
    }
  }

  /** Names the reason when the TLS handshake failed, so that the call was never made. */
  private TTransportException named(Endpoint node, TTransportException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLHandshakeException) {
        String why = TlsFailure.reason(e);
        refused(node, why);
        return new TTransportException(TTransportException.NOT_OPEN, why, e);
      }
    }
    return e;
  }

  private void refused(Endpoint node, String why) {
    tls.refused("no connection to " + node.getHost() + ":" + node.getPort() + ": " + why);
  }

  private static TTransportException cut(long waitedMs, TTransportException e) {
    SocketTimeoutException cause = new SocketTimeoutException("given up after " + waitedMs + " ms");
    cause.addSuppressed(e);
    return new TTransportException(TTransportException.TIMED_OUT, cause);
  }

  private Connection<C> borrow(Endpoint node) throws TException {
    synchronized (idle) {
      Deque<Connection<C>> connections = idle.get(node);
      while (connections != null && !connections.isEmpty()) {
        Connection<C> connection = connections.pop();
        if (clock.nowMs() - connection.idleSinceMs() < IDLE_MS_MAX
            && connection.secure() == tls.connectsWithTls(node)) {
          return connection;
        }
        connection.close();
      }
    }
    return open(node);
  }

  private Connection<C> open(Endpoint node) throws TException {
    boolean secure = tls.connectsWithTls(node);
    TSocket socket = connect(node, secure);
    TFramedTransport transport = new TFramedTransport(socket, InternalServer.FRAME_BYTES_MAX);
    return new Connection<>(
        node,
        socket.getSocket(),
        transport,
        factory.getClient(new TBinaryProtocol(transport)),
        secure,
        0,
        false);
  }

  /** The TLS handshake happens during the first call, so that the call's patience covers it too. */
  private TSocket connect(Endpoint node, boolean secure) throws TException {
    TlsSocket socket =
        new TlsSocket(node.getHost(), node.getPort(), callTimeoutMs, connectTimeoutMs);
    socket.open();
    try {
      if (secure && !tls.ownPorts().greet(socket.getSocket())) {
        SSLSocketFactory sockets = tls.context().getSocketFactory();
        socket.protectedBy(
            (SSLSocket)
                sockets.createSocket(socket.getSocket(), node.getHost(), node.getPort(), false));
      }
    } catch (IOException e) {
      socket.close();
      throw new TTransportException(TTransportException.NOT_OPEN, e);
    }
    return socket;
  }

  private void giveBack(Connection<C> connection) {
    synchronized (idle) {
      Deque<Connection<C>> connections =
          idle.computeIfAbsent(connection.node(), node -> new ArrayDeque<>());
      if (!closed && connections.size() < IDLE_MAX) {
        connections.push(connection.idleFrom(clock.nowMs()));
        if (sweep == null) {
          sweep = sweeps.repeat(SWEEP_MS, SWEEP_MS, this::closeOld);
        }
        return;
      }
    }
    connection.close();
  }

  /** Closes connections that have been idle for too long: each occupies a thread of its server. */
  private void closeOld() {
    List<Connection<C>> old = new ArrayList<>();
    synchronized (idle) {
      long nowMs = clock.nowMs();
      for (Deque<Connection<C>> connections : idle.values()) {
        while (!connections.isEmpty()
            && nowMs - connections.peekLast().idleSinceMs() >= IDLE_MS_MAX) {
          old.add(connections.removeLast());
        }
      }
      if (idle.values().stream().allMatch(Deque::isEmpty)) {
        sweep.cancel();
        sweep = null;
      }
    }
    old.forEach(Connection::close);
  }

  /** Closes the idle connections to a node that is known to be gone. */
  public void forget(Endpoint node) {
    Deque<Connection<C>> connections;
    synchronized (idle) {
      connections = idle.remove(node);
    }
    if (connections != null) {
      connections.forEach(Connection::close);
    }
  }

  @Override
  public void close() {
    watch.close();
    sweeps.shutdown();
    synchronized (idle) {
      closed = true;
      idle.values().forEach(connections -> connections.forEach(Connection::close));
      idle.clear();
    }
  }

  private record Connection<C>(
      Endpoint node,
      Socket socket,
      TFramedTransport transport,
      C client,
      boolean secure,
      long idleSinceMs,
      boolean reused) {
    Connection<C> idleFrom(long nowMs) {
      return new Connection<>(node, socket, transport, client, secure, nowMs, true);
    }

    /** Closes the socket while another thread uses it, so that the call of that thread fails. */
    void cut() {
      try {
        socket.close();
      } catch (IOException e) {
        LOG.debug("a connection to {} could not be closed", node, e);
      }
    }

    void close() {
      transport.close();
    }
  }
}
