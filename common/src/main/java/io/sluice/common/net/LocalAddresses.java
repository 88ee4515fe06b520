package io.sluice.common.net;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/** The addresses of this machine, or of this container. */
public final class LocalAddresses {
  private LocalAddresses() {}

  /** Returns whether traffic with this address stays on this machine. */
  public static boolean contains(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }
}
