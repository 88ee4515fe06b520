package io.sluice.common.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The internal ports of this process. A connection from the process to itself begins with a random
 * token instead of a TLS handshake, so a standalone node never pays for TLS. The token goes only to
 * a socket that this process holds, and therefore never leaves it. Thread-safe.
 */
final class OwnPorts {
  /** Neither a TLS record nor a frame of a permitted size begins with this byte. */
  static final int FIRST_BYTE = 0x7f;

  private final byte[] token = new byte[16];
  private final Set<InetSocketAddress> listening = ConcurrentHashMap.newKeySet();

  OwnPorts() {
    new SecureRandom().nextBytes(token);
  }

  /** Call it after the address is bound. */
  void add(InetSocketAddress address) {
    listening.add(address);
  }

  /** Call it before the address is released. */
  void remove(InetSocketAddress address) {
    listening.remove(address);
  }

  /** Sends the token if a new connection leads to this process, and returns whether it does. */
  boolean greet(Socket connected) throws IOException {
    if (!listening.contains((InetSocketAddress) connected.getRemoteSocketAddress())) {
      return false;
    }
    OutputStream out = connected.getOutputStream();
    out.write(FIRST_BYTE);
    out.write(token);
    return true;
  }

  /** Reads what follows {@link #FIRST_BYTE}, and returns whether it is the token. */
  boolean recognizes(InputStream in) throws IOException {
    return MessageDigest.isEqual(token, in.readNBytes(token.length));
  }
}
