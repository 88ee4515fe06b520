package io.sluice.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.crash.disk.DiskEvent;
import io.sluice.crash.disk.RecordedDisk;
import io.sluice.crash.disk.RecordedDisk.NameOrder;
import io.sluice.it.Sql;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restarts a node with default log settings after each {@link WriteKind} was the last write. What
 * Ratis finds at the end of a log depends on the size of the last entries, and the rows of {@link
 * RecordedLoad} are all small.
 */
@Tag("storage")
class LastWriteIT {
  private static final FreePorts PORTS = new FreePorts();

  @TempDir static Path folder;
  private static List<Integer> ports;
  private static List<DiskEvent> events;
  private static RecordedDisk disk;

  @TempDir Path home;

  @BeforeAll
  static void record() throws Exception {
    ports = PORTS.take(EmbeddedNode.PORT_COUNT);
    events = Recording.make(folder, RecordedWrites.class, ports).events();
    disk = new RecordedDisk(events, RecordedWrites.NODE);
  }

  @AfterAll
  static void releasePorts() throws Exception {
    PORTS.close();
  }

  @ParameterizedTest
  @EnumSource
  void aPowerCutRightAfterTheAcknowledgementLosesNothing(WriteKind last) throws Exception {
    int cut = at(RecordedWrites.acknowledged(last)) + 1;
    disk.writeAfterCrash(cut, NameOrder.ANY, CrashState.random(cut), home);
    assertRestartKeepsAllAcknowledgedBefore(cut);
  }

  @ParameterizedTest
  @MethodSource("kindsThatPreallocate")
  void aKillRightAfterTheLargestPreallocationLosesNothing(WriteKind last) throws Exception {
    int cut = largestPreallocation(last).orElseThrow() + 1;
    disk.writeAsItWas(cut, home);
    assertRestartKeepsAllAcknowledgedBefore(cut);
  }

  static List<WriteKind> kindsThatPreallocate() {
    return Arrays.stream(WriteKind.values())
        .filter(kind -> largestPreallocation(kind).isPresent())
        .toList();
  }

  private void assertRestartKeepsAllAcknowledgedBefore(int cut) throws Exception {
    try (EmbeddedNode node = EmbeddedNode.start(home, ports);
        Sql sql = Sql.at("127.0.0.1", node.clientPort())) {
      for (WriteKind kind : WriteKind.values()) {
        if (at(RecordedWrites.acknowledged(kind)) < cut) {
          Sql.Table table = kind.read(sql);
          assertThat(table.rows().size()).as("rows of %s", kind).isEqualTo(kind.rows());
          assertThat(at(RecordedWrites.result(kind, table))).as("values of %s", kind).isPositive();
        }
      }
      sql.run("INSERT INTO root.restarted.d(timestamp, s) VALUES(1, 1)");
      assertThat(sql.table("SELECT s FROM root.restarted.d").rows()).hasSize(1);
      assertThat(node.fault()).isNull();
    }
  }

  /** Returns the position of the note among the events, or -1. */
  private static int at(String note) {
    return events.indexOf(new DiskEvent.Note(note));
  }

  /** Returns the event that writes the most zeros while the write is in progress. */
  private static Optional<Integer> largestPreallocation(WriteKind kind) {
    return IntStream.range(at(RecordedWrites.started(kind)), at(RecordedWrites.acknowledged(kind)))
        .filter(event -> zerosWritten(event) > 0)
        .boxed()
        .max(Comparator.comparingInt(LastWriteIT::zerosWritten).thenComparingInt(event -> event));
  }

  private static int zerosWritten(int event) {
    return events.get(event) instanceof DiskEvent.Written written
            && Arrays.equals(written.bytes(), new byte[written.bytes().length])
        ? written.bytes().length
        : 0;
  }
}
