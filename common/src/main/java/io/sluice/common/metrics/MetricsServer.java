package io.sluice.common.metrics;

import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.DaemonThreads;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers one HTTP request on each connection, with or without TLS. The JDK's HTTP server cannot do
 * both on one port. Thread-safe.
 */
final class MetricsServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsServer.class);
  private static final int BACKLOG = 16;
  private static final int TLS_HANDSHAKE_BYTE = 0x16;
  private static final int SILENCE_MS_MAX = 30_000;
  private static final int ACCEPT_PAUSE_MS = 200;
  private static final int STOP_MS_MAX = 2_000;

  private final ServerSocketChannel listener = ServerSocketChannel.open();
  private final ExchangeThreads exchanges = new ExchangeThreads();
  private final Thread acceptor = DaemonThreads.named("metrics-accept").newThread(this::accept);
  private final MetricsCertificate certificate;
  private final Handler handler;

  /** Answers a request. Its thread can be interrupted. */
  @FunctionalInterface
  interface Handler {
    MetricsResponse answer(MetricsRequest request) throws IOException;
  }

  /**
   * Starts the server.
   *
   * @throws IOException naming the address if it cannot be bound
   */
  MetricsServer(String host, int port, MetricsCertificate certificate, Handler handler)
      throws IOException {
    this.certificate = certificate;
    this.handler = handler;
    try {
      listener.bind(new InetSocketAddress(InetAddress.getByName(host), port), BACKLOG);
    } catch (IOException e) {
      listener.close();
      throw new IOException(
          "cannot serve metrics on " + host + ":" + port + ": " + e.getMessage(), e);
    }
    acceptor.start();
  }

  private void accept() {
    Backoff backoff = Backoff.endless(ACCEPT_PAUSE_MS);
    try {
      while (listener.isOpen()) {
        try {
          handOver(listener.accept());
        } catch (IOException e) {
          LOG.debug("Cannot accept a connection to the metrics port", e);
          backoff.pause();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void handOver(SocketChannel connection) throws IOException {
    try {
      exchanges.execute(() -> serve(connection));
    } catch (OutOfMemoryError e) {
      connection.close();
      throw new IOException("the system refuses another thread", e);
    }
  }

  private void serve(SocketChannel connection) {
    try (Socket socket = connection.socket()) {
      connection.setOption(StandardSocketOptions.TCP_NODELAY, true);
      socket.setSoTimeout(SILENCE_MS_MAX);
      byte[] first = socket.getInputStream().readNBytes(1);
      InputStream seen = new ByteArrayInputStream(first);
      if (first.length == 1 && first[0] == TLS_HANDSHAKE_BYTE) {
        try (Socket secured = certificate.sockets().createSocket(socket, seen, true)) {
          exchange(secured, secured.getInputStream(), true);
        }
      } else {
        exchange(socket, new SequenceInputStream(seen, socket.getInputStream()), false);
      }
    } catch (IOException e) {
      LOG.debug("A request to the metrics port has failed", e);
    }
  }

  private void exchange(Socket socket, InputStream in, boolean encrypted) throws IOException {
    MetricsRequest request =
        MetricsRequest.read(new BufferedInputStream(in), socket.getInetAddress(), encrypted);
    handler.answer(request).write(socket.getOutputStream(), !request.method().equals("HEAD"));
  }

  /** Waits for the accepting thread, because the port stays bound until that has returned. */
  @Override
  public void close() {
    acceptor.interrupt();
    try {
      listener.close();
      acceptor.join(STOP_MS_MAX);
    } catch (IOException e) {
      LOG.debug("Cannot close the metrics port", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    exchanges.interruptAll();
  }
}
