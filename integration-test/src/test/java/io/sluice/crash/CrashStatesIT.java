package io.sluice.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.sluice.common.net.FreePorts;
import io.sluice.crash.CrashState.Machine;
import io.sluice.crash.disk.RecordedDisk;
import io.sluice.it.Build;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records all disk operations of a sender and a receiver under load. From the recording, it derives
 * disk states that a power cut at any point may leave, starts a node on each, and checks that the
 * node shows everything acknowledged before the cut.
 *
 * <p>{@code mvn verify -Pcrash -Dstates=N} tries that many. A state that fails prints its seed and
 * the properties that replay it alone; the recording it belongs to is kept.
 */
@Tag("storage")
class CrashStatesIT {
  private static final long STATES = Long.getLong("states", 200);
  private static final long FIRST = Long.getLong("first.seed", 1);
  private static final Long ONE = Long.getLong("sluice.crash.seed");
  private static final String RECORDED = System.getProperty("sluice.crash.recording");

  /** Number of single-node states per state of sender and receiver together, which takes longer. */
  private static final int STATES_PER_PAIR = 20;

  /**
   * States checked in parallel; more than there are cores, since nodes mostly wait while starting.
   */
  private static final int LANES = 4;

  private static final int FAILURES_MAX = 10;

  private static final FreePorts PORTS = new FreePorts();

  @TempDir static Path folder;
  private static Recording recording;
  private static Machine edge;
  private static Machine cloud;

  @BeforeAll
  static void record() throws Exception {
    // Reserve the ports, so that the pipe reaches no other process.
    List<Integer> ports = PORTS.take(2 * EmbeddedNode.PORT_COUNT);
    recording =
        RECORDED == null
            ? Recording.make(folder, RecordedLoad.class, ports)
            : Recording.read(Path.of(RECORDED));
    edge = machine(RecordedLoad.EDGE);
    cloud = machine(RecordedLoad.CLOUD);
  }

  private static Machine machine(String name) {
    return new Machine(
        name, new RecordedDisk(recording.events(), name), new Promises(name, recording.events()));
  }

  @AfterAll
  static void leavePorts() throws Exception {
    PORTS.close();
  }

  /**
   * Checks that the recording is complete: replaying it gives the folders as the processes left
   * them.
   */
  @Test
  void theRecordingIsWhatTheFoldersAre() throws Exception {
    assumeThat(recording.disk()).as("the folders of an older recording").isNotNull();
    for (Machine machine : List.of(edge, cloud)) {
      Path replayed = folder.resolve("replayed-" + machine.name());
      machine.disk().writeAsItWas(recording.events().size(), replayed);
      assertThat(content(replayed)).isEqualTo(content(recording.disk().resolve(machine.name())));
    }
  }

  private static Map<String, String> content(Path top) throws Exception {
    Map<String, String> content = new TreeMap<>();
    try (Stream<Path> all = Files.walk(top)) {
      for (Path path : all.toList()) {
        String text =
            Files.isDirectory(path)
                ? "folder"
                : Files.readString(path, StandardCharsets.ISO_8859_1);
        content.put(top.relativize(path).toString(), text.length() + " " + text.hashCode());
      }
    }
    return content;
  }

  /** Checks that the load covers all kinds of disk operations, as only recorded ones are tested. */
  @Test
  void theLoadTakesEveryWayOfWriting() {
    for (Machine machine : List.of(edge, cloud)) {
      assertThat(machine.disk().names())
          .as(machine.name())
          .anyMatch(name -> name.matches("log_\\d+-\\d+"))
          .anyMatch(name -> name.contains(".merged-"));
    }
    assertThat(edge.disk().names()).contains("scrub-place", "pipes");
    assertThat(cloud.disk().names())
        .anyMatch(name -> name.endsWith(".chunks"))
        .anyMatch(name -> name.endsWith(".loaded.tsfile"));
  }

  @Test
  void aNodeStartsFromEveryStateWithAllThatWasAcknowledged() throws Exception {
    run(STATES, LANES, seed -> CrashState.of(seed, List.of(edge, cloud)));
  }

  @Test
  void aNodeIgnoresAndKeepsStrayFilesInAllItsDirectories() throws Exception {
    int end = recording.events().size();
    for (Machine machine : List.of(edge, cloud)) {
      Path home = folder.resolve("strays-" + machine.name());
      machine.disk().writeAsItWas(end, home);
      List<Path> strays = StrayFiles.plantBelow(home.resolve("data"));
      try (EmbeddedNode node = EmbeddedNode.start(home, PORTS.take(EmbeddedNode.PORT_COUNT))) {
        new CrashState(machine, 0, end, RecordedDisk.NameOrder.JOURNALED)
            .assertPromisesKept(CrashState.visible(node));
        assertThat(node.fault()).isNull();
      }
      assertThat(strays).filteredOn(Files::notExists).isEmpty();
    }
  }

  /** The receiver must still have everything that the sender regards as received. */
  @Test
  void aPipeGoesOnFromEveryStateUntilBothEndsAreEqual() throws Exception {
    run(Math.max(1, STATES / STATES_PER_PAIR), 1, seed -> CrashedPair.of(seed, edge, cloud));
  }

  private static void run(long count, int lanes, LongFunction<Trial> trials) throws Exception {
    Map<Long, Throwable> failures = new ConcurrentSkipListMap<>();
    long first = ONE == null ? FIRST : ONE;
    long end = ONE == null ? FIRST + count : ONE + 1;
    AtomicLong next = new AtomicLong(first);
    ExecutorService threads = Executors.newFixedThreadPool(lanes);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < lanes; i++) {
        List<Integer> ports = PORTS.take(EmbeddedNode.PORT_COUNT);
        running.add(threads.submit(() -> lane(next, end, trials, ports, failures)));
      }
      for (Future<?> lane : running) {
        lane.get();
      }
    } finally {
      threads.shutdownNow();
    }
    if (!failures.isEmpty()) {
      fail(failures);
    }
  }

  private static void lane(
      AtomicLong next,
      long end,
      LongFunction<Trial> trials,
      List<Integer> ports,
      Map<Long, Throwable> failures) {
    for (long seed = next.getAndIncrement();
        seed < end && failures.size() < FAILURES_MAX;
        seed = next.getAndIncrement()) {
      Trial trial = trials.apply(seed);
      try {
        trial.check(ports, folder);
      } catch (Exception | AssertionError e) {
        failures.put(seed, new AssertionError(trial + ": " + e.getMessage(), e));
      }
    }
  }

  private static void fail(Map<Long, Throwable> failures) throws Exception {
    Path kept = Build.root().resolve("integration-test/target/crash-recording");
    if (!kept.equals(recording.file())) {
      Files.copy(recording.file(), kept, StandardCopyOption.REPLACE_EXISTING);
    }
    String all =
        failures.values().stream().map(Throwable::getMessage).collect(Collectors.joining("\n"));
    long first = failures.keySet().iterator().next();
    throw new AssertionError(
        "-Pcrash -Dsluice.crash.recording=%s -Dsluice.crash.seed=%d replays the first of:%n%s"
            .formatted(kept, first, all),
        failures.get(first));
  }
}
