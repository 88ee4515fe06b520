package io.sluice.common.net;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The names and gateways of this machine or container. Finding them needs no name server. */
public final class HostNetwork {
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
  private static final Path ROUTES = Path.of("/proc/net/route");
  private static final String ANY = "00000000";

  private HostNetwork() {}

  /** Returns the addresses and, on Linux, the host name. */
  public static List<String> names() throws IOException {
    return Stream.concat(
            lines(HOST_NAME).stream().filter(name -> name.matches("[\\w.-]+")),
            NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLinkLocalAddress())
                .map(NetUtil::toAddressString))
        .toList();
  }

  /** Returns the IPv4 addresses of the default gateways; none on other systems than Linux. */
  public static List<String> gateways() throws IOException {
    return gateways(lines(ROUTES), ByteOrder.nativeOrder());
  }

  /** Parses the routing table, which has each address as a number in the machine's byte order. */
  static List<String> gateways(List<String> routes, ByteOrder order) {
    // The columns are Iface, Destination, Gateway, Flags, RefCnt, Use, Metric and Mask.
    return routes.stream()
        .map(route -> route.split("\\s+", -1))
        .filter(route -> route.length > 7 && route[7].equals(ANY) && !route[2].equals(ANY))
        .map(route -> Integer.parseUnsignedInt(route[2], 16))
        .map(number -> ByteBuffer.allocate(Integer.BYTES).order(order).putInt(number).array())
        .map(NetUtil::bytesToIpAddress)
        .toList();
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
  }
}
