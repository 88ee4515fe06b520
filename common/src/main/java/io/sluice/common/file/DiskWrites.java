package io.sluice.common.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the bytes written to the disks of some directories since this object was created.
 * Thread-safe.
 */
public final class DiskWrites {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWrites.class);

  /** Empty unless every directory has one. The kernel's estimate for the process is used then. */
  private final Set<BlockDevice> devices;

  private long lastReading = Long.MAX_VALUE;
  private long bytes;

  public DiskWrites(List<Path> directories) {
    this(devicesOf(directories));
  }

  DiskWrites(Set<BlockDevice> devices) {
    this.devices = devices;
    bytes();
  }

  private static Set<BlockDevice> devicesOf(List<Path> directories) {
    Set<BlockDevice> devices = new HashSet<>();
    for (Path directory : directories) {
      try {
        Optional<BlockDevice> device = BlockDevice.of(directory);
        if (device.isEmpty()) {
          return Set.of();
        }
        devices.add(device.get());
      } catch (IOException e) {
        LOG.debug("The writes to {} are not counted", directory, e);
      }
    }
    return Set.copyOf(devices);
  }

  /**
   * Never decreases, although the counters of a 32-bit kernel wrap. Returns 0 on systems other than
   * Linux.
   */
  public synchronized long bytes() {
    try {
      long reading =
          devices.isEmpty() ? ProcessIo.of(ProcessHandle.current().pid()).diskBytes() : 0;
      for (BlockDevice device : devices) {
        reading += device.writtenBytes();
      }
      bytes += Math.max(0, reading - lastReading);
      lastReading = reading;
    } catch (IOException e) {
      LOG.debug("Could not read the counters of the disks", e);
    }
    return bytes;
  }
}
