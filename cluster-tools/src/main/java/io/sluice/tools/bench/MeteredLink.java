package io.sluice.tools.bench;

import io.sluice.tools.local.Programs;
import java.io.IOException;

/** Counts the IP bytes to and from one loopback address. */
final class MeteredLink {
  static final String ADDRESS = "127.0.0.2";

  private MeteredLink() {}

  /** Changes the loopback interface, so the process must have a network namespace of its own. */
  static MeteredLink create() throws IOException {
    if (!Programs.run("ip", "link", "show", "up").isEmpty()) {
      throw new IOException("the network namespace is already in use");
    }
    // Packets are then as large, and have as many headers, as on a real link.
    Programs.run("ip", "link", "set", "lo", "up", "mtu", "1500", "gso_max_segs", "1");
    Programs.run("iptables", "-A", "INPUT", "-d", ADDRESS, "-j", "ACCEPT");
    Programs.run("iptables", "-A", "INPUT", "-s", ADDRESS, "-j", "ACCEPT");
    return new MeteredLink();
  }

  long bytes() throws IOException {
    return Programs.run("iptables", "-nvxL", "INPUT")
        .lines()
        .filter(rule -> rule.contains(ADDRESS))
        .mapToLong(rule -> Long.parseLong(rule.strip().split(" +", -1)[1]))
        .sum();
  }
}
