package io.sluice.storage.tsfile.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Remembers which devices the files with few devices have. A region that many edges share has files
 * for each of them, and a query must not look for one edge's series in all others. Thread-safe.
 */
final class KnownDevices {
  private static final int BYTES_MAX = 4 << 20;
  private static final int ENTRY_BYTES = 128;

  /** The sorted hashes of a file's devices. No hashes mean that it has too many. */
  private final Cache<FileKey, int[]> hashes =
      Caffeine.newBuilder()
          .maximumWeight(BYTES_MAX)
          .weigher((FileKey file, int[] all) -> ENTRY_BYTES + all.length * Integer.BYTES)
          .executor(Runnable::run)
          .build();

  void learn(FileKey file, OpenTsFile open) throws IOException {
    if (hashes.getIfPresent(file) == null) {
      List<IDeviceID> devices = open.devicesInRoot().orElse(List.of());
      hashes.put(file, devices.stream().mapToInt(KnownDevices::hash).sorted().toArray());
    }
  }

  void forget(Path path) {
    hashes.asMap().keySet().removeIf(file -> file.path().equals(path));
  }

  /** Returns a test that fails only for files that are known to lack the device. */
  Predicate<FileKey> mayHold(String device) {
    int hash = hash(DeviceIds.of(device));
    return file -> {
      int[] known = hashes.getIfPresent(file);
      return known == null || known.length == 0 || Arrays.binarySearch(known, hash) >= 0;
    };
  }

  private static int hash(IDeviceID device) {
    return DeviceIds.pathOf(device).hashCode();
  }
}
