package io.sluice.datanode.pipe.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.datanode.pipe.copy.core.Fingerprint;
import io.sluice.datanode.pipe.copy.core.HardwareId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a node's directory on machines whose {@code sys} and {@code proc} are made up. */
class CopyCheckTest {
  private static final String FIRST = "00:1b:21:00:00:01";
  private static final String SECOND = "00:1b:21:00:00:02";
  private static final String THIRD = "00:1b:21:00:00:03";

  @TempDir Path folder;
  private Path data;

  @BeforeEach
  void createDirectory() throws IOException {
    data = Files.createDirectory(folder.toRealPath().resolve("system"));
  }

  @Test
  void aRestartNeitherWaitsNorWrites() throws IOException {
    Machine machine = new Machine().card("eth0", FIRST).disk("A").board("10000000a1");
    assertThat(start(machine)).isEmpty();
    Files.setLastModifiedTime(record(), FileTime.fromMillis(0));

    assertThat(start(machine)).isEmpty();
    assertThat(Files.getLastModifiedTime(record()).toMillis()).isZero();
  }

  @Test
  void aDiskOnOtherHardwareWaitsUntilItIsConfirmed() throws IOException {
    Machine original = new Machine().card("eth0", FIRST).disk("A");
    Machine other = new Machine().card("eth0", SECOND).disk("A");
    start(original);

    WaitingCopy copy = start(other).orElseThrow();
    assertThat(copy.evidence()).contains("other hardware");
    assertThat(start(other)).contains(copy);
    assertThat(check(other, false).waiting()).as("after DROP PIPE").contains(copy);

    CopyCheck check = check(other, true);
    check.confirm();
    assertThat(check.waiting()).isEmpty();
    assertThat(start(other)).isEmpty();
    assertThat(start(original)).isPresent();
  }

  @Test
  void aNewNodeOfAWaitingClusterWaitsUntilItIsConfirmed() throws IOException {
    Machine machine = new Machine().card("eth0", FIRST);
    Fingerprint present = new FingerprintReader(machine.root).of(data);

    WaitingCopy copy = new CopyCheck(data, present, false, true).waiting().orElseThrow();
    assertThat(copy.evidence()).contains("added to a copy");
    assertThat(start(machine)).contains(copy);

    check(machine, true).confirm();
    assertThat(new CopyCheck(data, present, true, true).waiting()).isEmpty();
  }

  @Test
  void aCardThatReturnsToItsMachineNeedsNoConfirmation() throws IOException {
    Machine original = new Machine().board("10000000a1").disk("A");
    start(original);

    assertThat(start(new Machine().board("10000000b2").disk("A"))).isPresent();
    assertThat(start(original)).isEmpty();
  }

  @Test
  void aConfirmationFitsNeitherAnotherCopyNorALaterOne() throws IOException {
    Machine other = new Machine().card("eth0", SECOND);
    start(new Machine().card("eth0", FIRST));
    byte[] image = Files.readAllBytes(record());
    String name = start(other).orElseThrow().name();

    WaitingCopy third = start(new Machine().card("eth0", THIRD)).orElseThrow();
    assertThat(third.isConfirmedBy(name)).isFalse();
    assertThat(third.isConfirmedBy("")).isFalse();
    assertThat(third.isConfirmedBy("any")).isTrue();
    assertThat(start(other).orElseThrow().isConfirmedBy(name)).isTrue();
    Files.write(record(), image);
    assertThat(start(other).orElseThrow().isConfirmedBy(name)).isFalse();
  }

  @Test
  void theProblemFitsIntoAHeartbeat() throws IOException {
    start(new Machine());
    copyDirectory();
    var finding = start(new Machine()).orElseThrow().finding(UUID.randomUUID());

    assertThat(finding.sanitized()).isEqualTo(finding);
  }

  @Test
  void aCopiedDirectoryWaitsButARenamedOneDoesNot() throws IOException {
    Machine machine = new Machine().card("eth0", FIRST);
    start(machine);
    data = Files.move(data, data.resolveSibling("renamed"));
    assertThat(start(machine)).isEmpty();

    copyDirectory();
    assertThat(start(machine).orElseThrow().evidence()).contains("home directory");
  }

  @Test
  void aFileSystemMayNumberItsFilesAnew() throws IOException {
    Set<HardwareId> hardware = Set.of(new HardwareId(HardwareId.Part.NETWORK, FIRST));
    new CopyCheck(data, new Fingerprint("/data", 1, hardware, false), true, false);

    assertThat(
            new CopyCheck(data, new Fingerprint("/data", 2, hardware, false), true, false)
                .waiting())
        .isEmpty();
  }

  @Test
  void aNodeWithoutPipesOrWithoutAnIntactRecordDoesNotWait() throws IOException {
    start(new Machine().card("eth0", FIRST));
    Machine second = new Machine().card("eth0", SECOND);
    assertThat(check(second, false).waiting()).isEmpty();
    assertThat(start(second)).isEmpty();

    Files.writeString(record(), "torn");
    assertThat(start(new Machine().card("eth0", THIRD))).isEmpty();
    assertThat(start(second)).isPresent();
  }

  @Test
  void partsMayComeGoAndChangeTheirNames() throws IOException {
    start(new Machine().card("eth0", FIRST).card("wlan0", SECOND).board("a1").disk("A"));

    assertThat(start(new Machine().card("enp1s0", FIRST).board("00a1").disk("B"))).isEmpty();
    assertThat(start(new Machine().card("wlan0", SECOND).disk("C"))).isEmpty();
    assertThat(start(new Machine())).isEmpty();
    assertThat(start(new Machine().card("eth0", FIRST).card("eth1", THIRD))).isEmpty();
  }

  @Test
  void pluggedAndVirtualInterfacesSayNothing() throws IOException {
    start(new Machine().link("pci0/usb1/1-1", "eth1", FIRST, 0).link("virtual", "br0", FIRST, 0));
    assertThat(
            start(
                new Machine()
                    .link("pci0/usb1/1-1", "eth1", SECOND, 0)
                    .link("virtual", "br0", SECOND, 0)))
        .isEmpty();

    start(new Machine().card("eth0", FIRST).link("pci0/usb1/1-1", "eth1", THIRD, 0));
    assertThat(start(new Machine().card("eth0", SECOND).link("pci0/usb1/1-1", "eth1", THIRD, 0)))
        .as("the modem has moved with the disk")
        .isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"02:aa:bb:00:00:0", "be:aa:bb:00:00:0", "00:15:5d:00:00:0"})
  void anAddressThatSoftwareDrawsSaysNothing(String prefix) throws IOException {
    start(new Machine().card("eth0", prefix + 1).link("pci0", "eth1", FIRST, 3));

    assertThat(start(new Machine().card("eth0", prefix + 2).link("pci0", "eth1", SECOND, 3)))
        .isEmpty();
  }

  @Test
  void aBlankSerialNumberDoesNotHideOtherHardware() throws IOException {
    start(new Machine().board("0000000000000000").card("eth0", "52:54:00:00:00:01"));

    assertThat(start(new Machine().board("0000000000000000").card("eth0", "52:54:00:00:00:02")))
        .isPresent();
  }

  @Test
  void aContainerOnTheDiskOfItsHostWaitsOnlyOnAnotherHost() throws IOException {
    start(new Machine().disk("A").container("8:1", "/volumes/edge"));

    assertThat(start(new Machine().disk("A").container("8:1", "/volumes/edge"))).isEmpty();
    assertThat(start(new Machine().disk("B").container("8:1", "/volumes/edge"))).isPresent();
  }

  @Test
  void aPodMayMoveWithItsVolume() throws IOException {
    start(new Machine().card("eth0", FIRST).disk("A").container("8:16", "/"));

    assertThat(start(new Machine().card("eth0", SECOND).disk("B").container("8:32", "/")))
        .isEmpty();
  }

  @Test
  void aCopiedVolumeWaitsAtTheSamePath() throws IOException {
    start(new Machine().disk("A").container("8:1", "/volumes/edge"));
    Path path = data;
    copyDirectory();
    DurableFiles.deleteTree(path);
    data = Files.move(data, path);

    assertThat(start(new Machine().disk("A").container("8:1", "/volumes/copy"))).isPresent();
  }

  @Test
  void aDataPartitionInTheSandboxOfSystemdIsNoVolume() throws IOException {
    String mounts = "1 0 8:1 / / rw\n2 1 8:1 /etc /etc ro\n3 1 8:2 / %s rw\n".formatted(data);
    start(new Machine().card("eth0", FIRST).file("proc/self/mountinfo", mounts));

    assertThat(start(new Machine().card("eth0", SECOND).file("proc/self/mountinfo", mounts)))
        .isPresent();
  }

  private Path record() {
    return data.resolve(WaitingCopy.FINGERPRINT_FILE);
  }

  private void copyDirectory() throws IOException {
    Path original = record();
    data = Files.createDirectory(data.resolveSibling("copy"));
    Files.copy(original, record());
  }

  private Optional<WaitingCopy> start(Machine machine) throws IOException {
    return check(machine, true).waiting();
  }

  private CopyCheck check(Machine machine, boolean hasPipes) throws IOException {
    return new CopyCheck(data, new FingerprintReader(machine.root).of(data), hasPipes, false);
  }

  private final class Machine {
    final Path root;

    Machine() throws IOException {
      root = Files.createTempDirectory(folder, "machine");
    }

    Machine file(String name, String content) throws IOException {
      Files.createDirectories(root.resolve(name).getParent());
      Files.writeString(root.resolve(name), content);
      return this;
    }

    Machine board(String serial) throws IOException {
      return file("sys/firmware/devicetree/base/serial-number", serial + "\0");
    }

    Machine card(String name, String address) throws IOException {
      return link("pci0", name, address, 0);
    }

    Machine link(String bus, String name, String address, int assignment) throws IOException {
      String device = "devices/%s/net/%s".formatted(bus, name);
      file("sys/" + device + "/address", address + "\n");
      file("sys/" + device + "/addr_assign_type", assignment + "\n");
      if (!bus.equals("virtual")) {
        file("sys/" + device + "/device/uevent", "");
      }
      return listed("sys/class/net/" + name, "../../" + device);
    }

    Machine disk(String serial) throws IOException {
      file("sys/devices/pci0/block/sda/device/wwid", "t10.ATA     Disk   " + serial + "\n");
      return listed("sys/block/sda", "../devices/pci0/block/sda");
    }

    /** The host's disk is the device 8:1. */
    Machine container(String device, String volume) throws IOException {
      link("virtual", "veth", THIRD, 0);
      return file(
          "proc/self/mountinfo",
          "1 0 0:50 / / rw\n2 1 %s %s %s rw\n3 1 8:1 /containers/%s/hosts /etc/hosts rw\n"
              .formatted(device, volume, data, UUID.randomUUID()));
    }

    private Machine listed(String link, String target) throws IOException {
      Files.createDirectories(root.resolve(link).getParent());
      Files.createSymbolicLink(root.resolve(link), Path.of(target));
      return this;
    }
  }
}
