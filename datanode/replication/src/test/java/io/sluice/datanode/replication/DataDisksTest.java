package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDisksTest {
  @TempDir Path home;

  private List<String> open(String... names) throws IOException {
    var disks = new DataDisks(Stream.of(names).map(home::resolve).toList(), 1_024);
    try {
      disks.open(new MountPoints(home.resolve("mounts")));
      return disks.all().stream().map(disk -> home.relativize(disk.root()).toString()).toList();
    } finally {
      disks.close();
    }
  }

  @Test
  void aDirectoryThatHasDisappearedIsLeftOutUntilItIsCreated() throws IOException {
    assertThat(open("one")).containsExactly("one");
    assertThat(open("one", "two")).containsExactly("one", "two");
    DurableFiles.deleteTree(home.resolve("one"));
    assertThat(open("one", "two")).containsExactly("two");
    assertThat(open("one", "two")).as("at the next start").containsExactly("two");
    assertThat(home.resolve("one")).doesNotExist();
    Files.createDirectory(home.resolve("one"));
    assertThat(open("one", "two")).containsExactly("one", "two");
  }

  @Test
  void aRetiredDirectoryIsForgotten() throws IOException {
    open("one", "two");
    open("one");
    DurableFiles.deleteTree(home.resolve("two"));
    assertThat(open("one", "two")).containsExactly("one", "two");
  }

  @Test
  void nothingIsWrittenBelowAnEmptyMountPoint() throws IOException {
    var disks = new DataDisks(List.of(home.resolve("one"), home.resolve("two")), 1_024);
    disks.open(new MountPoints(home.resolve("mounts")));
    UUID log = new UUID(1, 1);
    disks.place(log, disks.all().get(0));
    Files.move(home.resolve("one"), home.resolve("unmounted"));
    Files.createDirectory(home.resolve("one"));

    disks.measure(0);
    new FailedReplicas(disks).setAside(log);

    assertThat(disks.missing()).containsExactly(home.resolve("one"));
    assertThat(disks.forCopy().root()).isEqualTo(home.resolve("two"));
    assertThat(home.resolve("one")).isEmptyDirectory();
    disks.close();
  }

  @Test
  void aFormerMountPointIsUsedOnlyOnRequest() throws IOException {
    Files.writeString(
        home.resolve("mounts"), Files.createDirectory(home.resolve("one")).toString());
    assertThat(open("one", "two")).containsExactly("two");
    assertThatThrownBy(() -> open("one")).hasMessageContaining("no disk is mounted");

    Files.createDirectory(home.resolve("one/regions"));
    assertThat(open("one")).containsExactly("one");
  }
}
