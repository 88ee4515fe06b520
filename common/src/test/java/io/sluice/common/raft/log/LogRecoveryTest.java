package io.sluice.common.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogRecoveryTest {
  private static final int BLOCK = 512;
  private static final String OPEN = "log_inprogress_10";

  @TempDir Path folder;
  private WrittenLog log;

  @BeforeEach
  void make() throws IOException {
    log = new WrittenLog(folder.resolve("group"));
  }

  private static List<Long> indexes(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  private static byte[] zeroed(byte[] bytes, int from, int to) {
    Arrays.fill(bytes, from, to, (byte) 0);
    return bytes;
  }

  private void refuses(String name, int offset, String why) throws IOException {
    byte[] before = Files.readAllBytes(log.file(name));
    assertThatThrownBy(() -> log.recover(-1))
        .isInstanceOfSatisfying(
            CorruptLogException.class,
            e -> {
              assertThat(e.file()).isEqualTo(log.file(name));
              assertThat(e.offset()).isEqualTo(offset);
            })
        .hasMessageContainingAll(log.file(name).toString(), "offset " + offset, why);
    assertThat(Files.readAllBytes(log.file(name))).isEqualTo(before);
  }

  @Test
  void aLastEntryIsDiscardedWhereverItsWriteEnded() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 14, 100);
    byte[] whole = Files.readAllBytes(log.file(OPEN));
    int start = offsets.get(4);
    int end = offsets.get(5);
    assertThat(start / BLOCK).isLessThan(end / BLOCK);
    for (int cut = start; cut < end; cut++) {
      if (whole[cut] != 0) {
        Files.write(log.file(OPEN), zeroed(whole.clone(), cut, end));
        log.recover(-1);
        assertThat(log.read()).as("zeros from %d", cut).isEqualTo(indexes(10, 13));
      }
      Files.write(log.file(OPEN), Arrays.copyOf(whole, cut));
      log.recover(-1);
      assertThat(log.read()).as("the file ends at %d", cut).isEqualTo(indexes(10, 13));
    }
  }

  @Test
  void aCompleteLogLosesOnlyItsPreallocatedZeros() throws IOException {
    log.write("log_0-9", 0, 9, 100);
    int end = log.write(OPEN, 10, 300, 100).get(291);
    byte[] before = Files.readAllBytes(log.file(OPEN));
    log.recover(-1);
    assertThat(log.read()).isEqualTo(indexes(0, 300));
    assertThat(Files.readAllBytes(log.file(OPEN))).isEqualTo(Arrays.copyOf(before, end));
  }

  /** The limits are those of a DataNode's log and of the ConfigNode's log. */
  @ParameterizedTest
  @ValueSource(ints = {(128 << 10) - 8, 2 << 20})
  void zerosLongerThanTheEntrySizeLimitDoNotKeepRatisFromReadingTheLog(int entryBytesMax)
      throws IOException {
    for (String name : List.of("log_0-1", "log_inprogress_2")) {
      long first = name.equals("log_0-1") ? 0 : 2;
      log.write(name, first, first + 1, entryBytesMax * 3 / 4);
      log.change(name, bytes -> Arrays.copyOf(bytes, bytes.length + 2 * entryBytesMax));
    }
    log.recover(-1);
    assertThat(log.read(entryBytesMax)).isEqualTo(indexes(0, 3));
  }

  @Test
  void aLogThatBeginsBehindWhatIsDurableIsRefused() throws IOException {
    log.write("log_10-19", 10, 19, 100);
    log.write(OPEN, 20, 30, 100);
    assertThatThrownBy(() -> LogRecovery.recover(log.group, 8))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("log_10-19")
        .hasMessageContaining("entries are missing");
    assertThat(LogRecovery.recover(log.group, 9)).isTrue();
  }

  @Test
  void aChangedBitIsRefusedInTheMiddleAndAtTheEnd() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 20, 100);
    byte[] whole = Files.readAllBytes(log.file(OPEN));
    for (int entry : new int[] {0, 5, 10}) {
      byte[] changed = whole.clone();
      changed[offsets.get(entry) + 50] ^= 4;
      Files.write(log.file(OPEN), changed);
      refuses(OPEN, offsets.get(entry), "entry " + (10 + entry) + " cannot be read");
    }
  }

  /**
   * When a block reaches the disk, it has everything appended to it before, or a first part of
   * that.
   */
  @Test
  void zerosInFrontOfAnotherEntryInTheSameBlockAreNoInterruptedWrite() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 20, 100);
    byte[] whole = Files.readAllBytes(log.file(OPEN));
    for (int entry = 0; entry < 10; entry++) {
      int end = offsets.get(entry + 1);
      for (int zeros : new int[] {4, 8, 60}) {
        if (end % BLOCK != 0) {
          Files.write(log.file(OPEN), zeroed(whole.clone(), end - zeros, end));
          refuses(OPEN, offsets.get(entry), "but entry 20 behind it can");
        }
      }
    }
  }

  /** With the wrong size, the entry may seem to end in the zeros after the last one. */
  @Test
  void aChangedSizeInFrontOfOtherEntriesIsRefused() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 20, 300);
    byte[] whole = Files.readAllBytes(log.file(OPEN));
    for (int bit = 0; bit < 2 * Byte.SIZE; bit++) {
      byte[] changed = whole.clone();
      changed[offsets.get(5) + bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(log.file(OPEN), changed);
      refuses(OPEN, offsets.get(5), "but entry 20 behind it can");
    }
  }

  @Test
  void aBlockMissingAmongTheLastEntriesIsAnInterruptedWrite() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 200, 700);
    int broken = 150;
    int block = (offsets.get(broken) / BLOCK + 1) * BLOCK;
    log.change(OPEN, bytes -> zeroed(bytes, block, block + BLOCK));
    log.recover(-1);
    assertThat(log.read()).isEqualTo(indexes(10, 10 + broken - 1));
  }

  /** There is always an fsync within this many entries. */
  @Test
  void aBlockMissingFurtherBackWasAcknowledged() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 200, 700);
    int broken = 190 - LogRecovery.UNSYNCED_ENTRIES_MAX;
    int block = (offsets.get(broken) / BLOCK + 1) * BLOCK;
    log.change(OPEN, bytes -> zeroed(bytes, block, block + BLOCK));
    refuses(OPEN, offsets.get(broken), "but entry 200 behind it can");
  }

  @Test
  void aLogWhoseLastEntryIsBrokenIsNotNeededWhenThatEntryIsDurable() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 12, 100);
    log.change(OPEN, bytes -> zeroed(bytes, offsets.get(3) - 8, offsets.get(3)));
    assertThat(log.recover(12)).isFalse();
    assertThatThrownBy(() -> log.recover(13)).isInstanceOf(CorruptLogException.class);
    assertThat(log.recover(11)).isTrue();
    assertThat(log.read()).isEqualTo(indexes(10, 11));
  }

  /** Tries all subsets of the blocks written since the last fsync. */
  @Test
  void everyStateThatAPowerCutLeavesOpensWithAllThatWasSynced() throws IOException {
    Random random = new Random(4);
    List<Integer> offsets = List.of();
    byte[] whole = {};
    for (int round = 0; round < 200; round++) {
      int unsynced = random.nextInt(LogRecovery.UNSYNCED_ENTRIES_MAX) + 1;
      int synced = random.nextInt(20);
      if (round % 20 == 0) {
        offsets = log.write(OPEN, 10, 10 + 150, random.nextInt(1500));
        whole = Files.readAllBytes(log.file(OPEN));
      }
      byte[] bytes = zeroed(whole.clone(), offsets.get(synced + unsynced), whole.length);
      int from = offsets.get(synced);
      int survivors = random.nextInt(101);
      for (int at = from; at < bytes.length; at = (at / BLOCK + 1) * BLOCK) {
        if (random.nextInt(100) >= survivors) {
          zeroed(bytes, at, Math.min(bytes.length, (at / BLOCK + 1) * BLOCK));
        }
      }
      int length = random.nextBoolean() ? bytes.length : from + random.nextInt(bytes.length - from);
      Files.write(log.file(OPEN), Arrays.copyOf(bytes, length));
      log.recover(-1);
      List<Long> read = log.read();
      assertThat(read).as("round %d", round).isEqualTo(indexes(10, 9 + read.size()));
      assertThat(read.size()).as("round %d", round).isGreaterThanOrEqualTo(synced);
    }
  }

  /** If a write fails halfway, Ratis keeps its buffer and writes it again on close. */
  @Test
  void aBufferThatWasWrittenTwiceIsCutWhereItFailed() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 20, 100);
    int first = offsets.get(6);
    int failed = offsets.get(9) + 50;
    log.change(
        OPEN,
        bytes -> {
          byte[] twice = Arrays.copyOf(bytes, bytes.length);
          zeroed(twice, failed, twice.length);
          System.arraycopy(bytes, first, twice, failed, failed - first);
          return twice;
        });
    log.recover(-1);
    assertThat(log.read()).isEqualTo(indexes(10, 18));
  }

  @Test
  void aSegmentThatWasOnlyMadeIsRemoved() throws IOException {
    log.write("log_0-9", 0, 9, 10);
    for (byte[] content : List.of(new byte[0], "RaftL".getBytes(), new byte[600])) {
      Files.write(log.file(OPEN), content);
      log.recover(-1);
      assertThat(log.names()).containsExactly("log_0-9");
    }
    Files.write(log.file(OPEN), "something else".getBytes());
    refuses(OPEN, 0, "does not begin as a log does");
  }

  @Test
  void aLostRenameOfAClosedSegmentIsMadeAgain() throws IOException {
    log.write("log_inprogress_0", 0, 9, 10);
    log.write(OPEN, 10, 12, 10);
    log.recover(-1);
    assertThat(log.names()).containsExactly("log_0-9", OPEN);
    assertThat(log.read()).isEqualTo(indexes(0, 12));
  }

  @Test
  void entriesThatANewLeaderOverruledDoNotComeBack() throws IOException {
    log.write("log_0-15", 0, 15, 10);
    log.write(OPEN, 10, 12, 10);
    log.recover(-1);
    assertThat(log.names()).containsExactly("log_0-9", OPEN);
    assertThat(log.read()).startsWith(indexes(0, 9).toArray(Long[]::new)).endsWith(10L, 11L, 12L);
  }

  @Test
  void anInterruptedPurgeIsCompleted() throws IOException {
    log.write("log_0-3", 0, 3, 10);
    log.write("log_7-9", 7, 9, 10);
    log.write(OPEN, 10, 12, 10);
    refuses("log_7-9", 0, "entries 4 to 6 are missing");
    log.recover(6);
    assertThat(log.names()).containsExactly("log_7-9", OPEN);
  }

  @Test
  void aClosedSegmentIsRefusedWhenAnEntryIsMissingThatIsStillNeeded() throws IOException {
    log.write("log_0-3", 0, 3, 10);
    List<Integer> offsets = log.write("log_4-9", 4, 9, 10);
    log.write(OPEN, 10, 12, 10);
    log.change("log_4-9", bytes -> Arrays.copyOf(bytes, offsets.get(5)));
    refuses("log_4-9", offsets.get(5), "entry 9 of 9 cannot be read");
    log.recover(9);
    assertThat(log.names()).containsExactly(OPEN);
  }

  /**
   * After a failed fsync, entries are still readable from the page cache, and Linux regards them as
   * written.
   */
  @Test
  void entriesCountOnlyOnceAnFsyncOfTheirBytesHasSucceeded() throws IOException {
    List<Integer> offsets = log.write(OPEN, 10, 300, 100);
    int unsynced = offsets.get(291 - LogRecovery.UNSYNCED_ENTRIES_MAX);
    log.disk.failing = true;
    assertThatThrownBy(() -> log.recover(-1)).hasMessage("the disk failed");
    log.disk.failing = false;
    log.recover(-1);
    assertThat(log.disk.syncedFrom).isEqualTo(unsynced);
    assertThat(log.disk.syncedTo).isEqualTo(offsets.get(291).longValue());
    log.write(OPEN, 10, 20, 100);
    log.recover(-1);
    assertThat(log.disk.syncedFrom).as("the header too").isZero();
  }
}
