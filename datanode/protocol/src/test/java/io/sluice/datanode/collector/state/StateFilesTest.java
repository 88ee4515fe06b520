package io.sluice.datanode.collector.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Gaps;
import io.sluice.datanode.collector.core.Identities;
import io.sluice.datanode.collector.core.Lateness;
import io.sluice.datanode.collector.core.Progress;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFilesTest {
  private static final Subscription SUBSCRIPTION =
      subscription(
          14,
          15,
          16,
          new Identities(Set.of("r"), Set.of("s"), Map.of("e", new Identities.Binding("b", "a"))),
          new Lateness(Map.of("d", new Lateness.Lag(17, "w", 19)), List.of(18L)));

  @TempDir Path system;
  private Path directory;

  private static Subscription subscription(
      long sessionTimeout, int qualifier, int elements, Identities identities, Lateness lateness) {
    return new Subscription(
        1,
        2,
        new Subscription.Host("u", 3, List.of("n")),
        "t",
        new Subscription.Timing(4, 5, 6),
        sessionTimeout,
        8,
        Map.of(
            7,
            new Subscription.Item(
                new Variable("p", "i", "d", "m"), 9, 10, 11, 12, 13, qualifier, elements)),
        new Subscription.Memory(Set.of("x"), identities, lateness));
  }

  private static Progress progress(long sequence) {
    return progress(sequence, 15, 16);
  }

  private static Progress progress(long sequence, long substitutedUntil, long verifiedAt) {
    return new Progress(
        1,
        Progress.Phase.DRAINING,
        sequence,
        3,
        4,
        5,
        new ClockOffsets(List.of(6L), 7),
        new Gaps(8, 9, new Gaps.Gap(10, 11), List.of(12L), new TreeMap<>(Map.of(13L, true))),
        14,
        substitutedUntil,
        verifiedAt);
  }

  @BeforeEach
  void save() throws IOException {
    directory = system.resolve("collectors/one");
    var files = new StateFiles(directory, "root.p");
    files.save(SUBSCRIPTION);
    files.saveTicket("k");
    files.save(progress(1));
    files.save(progress(2));
  }

  private void damage(String name, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(directory.resolve(name));
    bytes[offset] ^= 1;
    Files.write(directory.resolve(name), bytes);
  }

  @Test
  void theProgressOfVersion1IsRead() throws IOException {
    byte[] block =
        HexFormat.of()
            .parseHex(
                "0000009bd6fb22660100000000000000030008445241494e494e47000000000000000100"
                    + "000000000000020000000000000003000000000000000400000000000000050000000100"
                    + "000000000000060000000000000007000000000000000800000000000000090000000000"
                    + "00000a000000000000000b00000001000000000000000c00000001000000000000000d01"
                    + "000000000000000e00016b0006726f6f742e70");
    Files.write(directory.resolve("progress"), Arrays.copyOf(block, 8_192));
    assertThat(new StateFiles(directory, "root.p").progress())
        .isEqualTo(progress(2, Ticks.NONE, Ticks.NONE));
  }

  @Test
  void theSubscriptionOfVersion1IsRead() throws IOException {
    Files.write(
        directory.resolve("subscription"),
        HexFormat.of()
            .parseHex(
                "000000858c63347b01000000000000000100000000000000020001750000000000000003"
                    + "0000000100016e0001740000000000000004000000000000000500000000000000060000"
                    + "0008000000010000000700017000016900016400016d0000000000000009000000000000"
                    + "000a000000000000000b000000000000000c000000000000000d00000001000178"));

    assertThat(new StateFiles(directory, "root.p").subscription())
        .contains(subscription(0, 0, 0, Identities.NONE, Lateness.NONE));
  }

  @Test
  void theFilesKeepTheirBytes() throws IOException {
    var files = new StateFiles(directory, "root.p");
    assertThat(files.progress()).isEqualTo(progress(2));
    assertThat(files.subscription()).contains(SUBSCRIPTION);
    assertThat(files.ticket()).isEqualTo("k");
    assertThat(
            List.of(
                DurableFiles.crc32c(directory.resolve("progress")),
                DurableFiles.crc32c(directory.resolve("subscription"))))
        .containsExactly(-1301041008, -607231237);
  }

  @Test
  void aTornWriteLeavesThePreviousProgress() throws IOException {
    for (int round = 0; round < 2; round++) {
      damage("progress", 4_096 + 30);
      var files = new StateFiles(directory, "root.p");
      assertThat(files.progress()).isEqualTo(progress(1));
      files.save(progress(3));
    }
  }

  @Test
  void aDamagedSubscriptionKeepsTheStartOfTheGap() throws IOException {
    damage("subscription", 20);
    var files = new StateFiles(directory, "root.p");
    assertThat(files.subscription()).isEmpty();
    assertThat(files.progress()).isEqualTo(progress(2));
  }
}
