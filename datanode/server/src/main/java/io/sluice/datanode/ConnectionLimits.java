package io.sluice.datanode;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * How many connections of each kind the client port takes. All together take at most half of the
 * files that the process may have open, so that data always finds the other half.
 *
 * @param clients logged in at once
 * @param senders of other clusters
 * @param reducedFor the limit of open files for which the numbers were reduced; 0 when they are as
 *     configured
 */
record ConnectionLimits(int clients, int senders, long reducedFor) {
  private static final long CONNECTIONS_PART = 2;

  /**
   * @param openFilesMax of the process
   */
  static ConnectionLimits of(int clientsMax, int sendersMax, long openFilesMax) {
    long wanted = (long) clientsMax + sendersMax;
    long allowed = openFilesMax / CONNECTIONS_PART;
    if (wanted <= allowed) {
      return new ConnectionLimits(clientsMax, sendersMax, 0);
    }
    return new ConnectionLimits(
        (int) Math.max(1, clientsMax * allowed / wanted),
        (int) Math.max(1, sendersMax * allowed / wanted),
        openFilesMax);
  }

  /**
   * The hard limit of open files, to which the JVM raises its soft limit; very large on systems
   * without one.
   */
  static long openFilesMax() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? system.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }
}
