package io.sluice.common.net;

import io.sluice.common.config.Parameter;
import io.sluice.common.config.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a node's ports before anything is opened, so that the error names the parameter of a taken
 * one.
 */
public final class PortCheck {
  private static final String LISTENING = "0A";

  /** One of the checks of this class. */
  @FunctionalInterface
  public interface Rule {
    void require(Settings settings, Parameter<String> address, Parameter<Integer> port)
        throws IOException;
  }

  private PortCheck() {}

  /**
   * Returns a check for the ports of a process that may be running. A listener of this user counts
   * as that process.
   */
  public static Rule forNextStart() {
    Map<InetSocketAddress, String> keys = new HashMap<>();
    return (settings, address, port) -> {
      var own =
          new InetSocketAddress(ownAddress(settings.get(address), address), settings.get(port));
      for (var other : keys.entrySet()) {
        if (overlap(own, other.getKey())) {
          throw new IOException(
              "%s and %s are both %d: set another port for one of them"
                  .formatted(other.getValue(), port.key(), own.getPort()));
        }
      }
      keys.put(own, port.key());
      requireNoOtherUser(settings, address, port);
    };
  }

  private static boolean overlap(InetSocketAddress a, InetSocketAddress b) {
    return a.getPort() == b.getPort()
        && (a.equals(b)
            || a.getAddress().isAnyLocalAddress()
            || b.getAddress().isAnyLocalAddress());
  }

  private static void requireNoOtherUser(
      Settings settings, Parameter<String> address, Parameter<Integer> port) throws IOException {
    List<String> users = listeningUsers(settings.get(port));
    if (!users.isEmpty()
        && !users.contains(Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString())) {
      requireFree(settings, address, port);
    }
  }

  /** Returns the IDs of the users who listen on a port. Only Linux provides them. */
  private static List<String> listeningUsers(int port) throws IOException {
    List<String> sockets = new ArrayList<>();
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      if (Files.isReadable(table)) {
        sockets.addAll(Files.readAllLines(table));
      }
    }
    String suffix = ":%04X".formatted(port);
    return sockets.stream()
        .map(line -> line.strip().split(" +", -1))
        .filter(fields -> fields[1].endsWith(suffix) && fields[3].equals(LISTENING))
        .map(fields -> fields[7])
        .toList();
  }

  /**
   * @throws IOException in one line that says what to do
   */
  public static void requireFree(
      Settings settings, Parameter<String> address, Parameter<Integer> port) throws IOException {
    String host = settings.get(address);
    int number = settings.get(port);
    InetAddress own = ownAddress(host, address);
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(own, number));
    } catch (IOException e) {
      throw new IOException(
          "%s=%d on %s cannot be used (%s): stop what listens there, or set another port in %s"
              .formatted(port.key(), number, host, e.getMessage(), port.file().fileName()),
          e);
    }
  }

  private static InetAddress ownAddress(String host, Parameter<String> parameter)
      throws IOException {
    // Any free port will do where the address is one of this machine.
    try (ServerSocket probe = new ServerSocket()) {
      InetAddress address = InetAddress.getByName(host);
      probe.bind(new InetSocketAddress(address, 0));
      return address;
    } catch (IOException e) {
      throw new IOException(
          "%s=%s is no address of this machine (%s): set one of its own in %s"
              .formatted(parameter.key(), host, e.getMessage(), parameter.file().fileName()),
          e);
    }
  }
}
