package io.sluice.datanode.pipe.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.datanode.pipe.copy.core.Fingerprint;
import io.sluice.datanode.pipe.copy.core.HardwareId;
import io.sluice.datanode.pipe.copy.core.HardwareId.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes a fingerprint from what Linux shows to every account. Other systems have no hardware IDs.
 *
 * @param root the directory that contains {@code sys} and {@code proc}
 */
public record FingerprintReader(Path root) {
  public static final FingerprintReader SYSTEM = new FingerprintReader(Path.of("/"));

  private static final List<String> BOARD_SERIALS =
      List.of("sys/firmware/devicetree/base/serial-number", "sys/devices/soc0/serial_number");

  private static final List<String> DISK_SERIALS =
      List.of("wwid", "serial", "device/wwid", "device/serial", "device/cid");

  /** Firmware reports zeros if it knows no number. */
  private static final Pattern BLANK = Pattern.compile("(0x)?[0: ]*");

  /**
   * Software may draw a locally administered MAC address at each boot, but QEMU's is configured.
   * Hyper-V draws its addresses from a universal range.
   */
  private static final Pattern LASTING_ADDRESS =
      Pattern.compile("52:54:00:.*|(?!00:15:5d:)[0-9a-f][048c]:.*");

  /** Container runtimes mount this file from a disk of the host. */
  private static final Path HOSTS = Path.of("/etc/hosts");

  /**
   * A line of {@code mountinfo}.
   *
   * @param source the directory of the file system that is visible at {@code point}
   */
  private record Mount(String device, String source, Path point) {}

  /** Returns the fingerprint of an existing directory. */
  public Fingerprint of(Path directory) throws IOException {
    Path real = directory.toRealPath();
    List<Mount> mounts = mounts();
    Optional<Mount> volume = mountOf(real, mounts);
    boolean detachable =
        mountOf(HOSTS, mounts)
            .filter(hosts -> hosts.point().equals(HOSTS))
            .filter(hosts -> volume.stream().noneMatch(own -> own.device().equals(hosts.device())))
            .isPresent();
    // All containers have the same path. The source tells their volumes apart.
    String path = volume.map(Mount::source).orElse("/") + " " + real;
    return new Fingerprint(
        path, (Long) Files.getAttribute(real, "unix:ino"), hardware(), detachable);
  }

  private List<Mount> mounts() {
    return text(root.resolve("proc/self/mountinfo"))
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(fields -> fields.length > 4 && fields[4].chars().allMatch(c -> c < 128))
        .map(fields -> new Mount(fields[2], fields[3], Path.of(fields[4].replace("\\040", " "))))
        .toList();
  }

  /** A later mount hides an earlier one at the same point. */
  private static Optional<Mount> mountOf(Path file, List<Mount> mounts) {
    return mounts.stream()
        .filter(mount -> file.startsWith(mount.point()))
        .reduce((earlier, later) -> later.point().startsWith(earlier.point()) ? later : earlier);
  }

  private Set<HardwareId> hardware() {
    Set<HardwareId> ids = new HashSet<>();
    BOARD_SERIALS.forEach(file -> add(ids, Part.BOARD, text(root.resolve(file))));
    // A container cannot read the device tree, but a Raspberry Pi repeats its number here.
    text(root.resolve("proc/cpuinfo"))
        .lines()
        .filter(line -> line.startsWith("Serial"))
        .forEach(line -> add(ids, Part.BOARD, line.substring(line.indexOf(':') + 1)));
    for (Path link : builtIn("sys/class/net")) {
      String address = text(link.resolve("address"));
      if (Files.exists(link.resolve("device"))
          && text(link.resolve("addr_assign_type")).equals("0")
          && LASTING_ADDRESS.matcher(address).matches()) {
        add(ids, Part.NETWORK, address);
      }
    }
    for (Path disk : builtIn("sys/block")) {
      DISK_SERIALS.forEach(file -> add(ids, Part.DISK, text(disk.resolve(file))));
    }
    return ids;
  }

  private static void add(Set<HardwareId> ids, Part part, String text) {
    String value = text.replaceAll("[^!-~]+", " ").strip();
    if (!BLANK.matcher(value).matches()) {
      ids.add(new HardwareId(part, value));
    }
  }

  /** Lists the devices of a class, except those that are attached by USB. */
  private List<Path> builtIn(String deviceClass) {
    try (Stream<Path> devices = Files.list(root.resolve(deviceClass))) {
      return devices.filter(FingerprintReader::isBuiltIn).toList();
    } catch (IOException hidden) {
      return List.of();
    }
  }

  private static boolean isBuiltIn(Path device) {
    try {
      return !Files.readSymbolicLink(device).toString().contains("/usb");
    } catch (IOException notADevice) {
      return false;
    }
  }

  /** Most machines lack most of the files, and some drivers fail to read theirs. */
  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8).strip();
    } catch (IOException absent) {
      return "";
    }
  }
}
