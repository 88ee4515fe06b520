package io.sluice.common.net;

import io.sluice.common.tls.TlsFailure;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import org.apache.thrift.TException;
import org.apache.thrift.transport.TTransportException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's end of a connection that may be protected or plain: its first byte tells. Both it
 * and the handshake come with the first read, on the thread that serves the connection, and have
 * {@value NodeTls#HANDSHAKE_MS_MAX} ms.
 */
final class AcceptedSocket extends TlsSocket {
  /** A connection that begins with this byte gets it back, and ends. Anybody may send it. */
  static final int PING_BYTE = 0x7e;

  private static final Logger LOG = LoggerFactory.getLogger(AcceptedSocket.class);

  private final Socket socket;
  private final String service;
  private final NodeTls tls;
  private final CallWatch watch;
  private final Runnable onStranger;
  private boolean begun;
  private boolean plain;

  /**
   * @param service names the server in the log
   * @param onStranger runs if the other end is a node, but not a member
   */
  AcceptedSocket(Socket socket, String service, NodeTls tls, CallWatch watch, Runnable onStranger)
      throws TTransportException {
    super(socket);
    this.socket = socket;
    this.service = service;
    this.tls = tls;
    this.watch = watch;
    this.onStranger = onStranger;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws TTransportException {
    if (!begun) {
      begun = true;
      begin();
    }
    int count = super.read(bytes, offset, length);
    if (plain && !tls.takesPlain()) {
      throw new TTransportException(TTransportException.END_OF_FILE, NodeTls.PLAIN_REFUSED);
    }
    return count;
  }

  private void begin() throws TTransportException {
    try (CallWatch.Watched watched =
        watch.watch(waitedMs -> waitedMs > NodeTls.HANDSHAKE_MS_MAX, this::cut)) {
      try {
        int first = socket.getInputStream().read();
        if (first >= 0) {
          begin(first);
        }
      } catch (IOException | TException e) {
        if (watched.cut()) {
          refused("no handshake within " + NodeTls.HANDSHAKE_MS_MAX + " ms");
        } else if (!socket.isClosed()) { // else by this server's end
          refused(TlsFailure.reason(e));
          if (TlsFailure.isRefusal(e)) {
            onStranger.run();
          }
          awaitAlertRead();
        }
        throw new TTransportException(TTransportException.END_OF_FILE, e);
      }
    }
  }

  private void refused(String why) {
    String peer = socket.getInetAddress().getHostAddress();
    tls.refused(service + ": no connection from " + peer + ": " + why);
  }

  private void begin(int first) throws IOException, TException {
    InputStream seen = new ByteArrayInputStream(new byte[] {(byte) first});
    InputStream all = new SequenceInputStream(seen, socket.getInputStream());
    if (first == NodeTls.HANDSHAKE_BYTE) {
      // Leaves the socket open when the handshake fails: see awaitAlertRead.
      SSLSocket secured =
          (SSLSocket) tls.context().getSocketFactory().createSocket(socket, seen, false);
      secured.setNeedClientAuth(true);
      secured.startHandshake();
      protectedBy(secured);
    } else if (first == OwnPorts.FIRST_BYTE && tls.ownPorts().recognizes(socket.getInputStream())) {
      inputStream_ = new BufferedInputStream(socket.getInputStream());
    } else if (first == PING_BYTE) {
      socket.getOutputStream().write(PING_BYTE);
      inputStream_ = InputStream.nullInputStream();
    } else if (tls.takesPlain()) {
      plain = true;
      inputStream_ = new BufferedInputStream(all);
    } else {
      PlainRefusal.answer(all, socket.getOutputStream());
      onStranger.run();
      throw new TTransportException("a plain connection; " + NodeTls.PLAIN_REFUSED);
    }
  }

  /**
   * Waits for the other end to close: bytes of it that came here unread would have its system drop
   * what it was told.
   */
  private void awaitAlertRead() {
    try {
      socket.shutdownOutput();
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      LOG.debug("a refused connection ended before its end", e);
    }
  }

  private void cut() {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("a connection could not be closed", e);
    }
  }
}
