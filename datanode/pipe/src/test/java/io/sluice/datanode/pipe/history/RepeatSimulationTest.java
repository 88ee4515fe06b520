package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.SimulationSize;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.pipe.history.PointHistories.Change;
import io.sluice.datanode.pipe.history.PointHistories.Event;
import io.sluice.datanode.pipe.history.PointHistories.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks all short histories of a point against {@link PointModel}. */
@Tag("pipes")
@Tag("essential")
class RepeatSimulationTest {
  @TempDir(factory = InMemory.class)
  Path folder;

  @Test
  void everyShortHistoryFollowsTheRule() throws Exception {
    List<String> violations = new ArrayList<>();
    for (List<Event> events :
        sequences(
            EnumSet.complementOf(EnumSet.of(Event.SEAL, Event.OUTAGE)),
            SimulationSize.of("events", 2, 3))) {
      if (events.get(0) != Event.RESTORE_EDGE && events.get(0) != Event.RESTORE_CLOUD) {
        violations.addAll(violations(events, Proof.HASHES));
      }
    }
    assertThat(violations).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELIVER GAP RESTORE_EDGE POWER_CUT",
        "DELIVER DELIVER REPAIR SWITCH_DELETIONS",
        "DELIVER MERGE RECREATE",
        "RECREATE RESTORE_EDGE GAP RECREATE",
        "REPAIR RESTORE_EDGE GAP",
        "DELIVER GAP RECREATE",
        "DELIVER ALTER RECREATE"
      })
  void soDoTheLongerHistoriesOfKnownFaults(String events) throws Exception {
    assertThat(violations(parse(events), Proof.HASHES)).isEmpty();
  }

  @Test
  void noAutomaticResendUndoesALargeEdit() throws Exception {
    List<String> violations = new ArrayList<>();
    Set<Event> automatic =
        EnumSet.of(
            Event.DELIVER, Event.POWER_CUT, Event.MERGE, Event.SEAL, Event.OUTAGE, Event.GAP);
    for (List<Event> events : sequences(automatic, SimulationSize.of("events", 2, 3))) {
      violations.addAll(violations(events, Proof.SETTLEMENT));
    }
    assertThat(violations).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SEAL OUTAGE OUTAGE",
        "DELIVER OUTAGE GAP OUTAGE",
        "SEAL DELIVER OUTAGE MERGE",
        "POWER_CUT GAP MERGE OUTAGE"
      })
  void norDoesItInLongerHistories(String events) throws Exception {
    assertThat(violations(parse(events), Proof.SETTLEMENT)).isEmpty();
  }

  private static List<Event> parse(String events) {
    return Stream.of(events.split(" ", -1)).map(Event::valueOf).toList();
  }

  private List<String> violations(List<Event> events, Proof proof)
      throws IOException, StatusException {
    List<String> found = new ArrayList<>();
    violation(events, proof, true, EnumSet.allOf(Change.class)).ifPresent(found::add);
    violation(events, proof, false, EnumSet.allOf(Change.class)).ifPresent(found::add);
    // A deletion at the edge seals the rows of all points, so that old and new ones share no
    // memtable.
    violation(events, proof, false, EnumSet.complementOf(EnumSet.of(Change.DELETE)))
        .ifPresent(found::add);
    return found;
  }

  private Optional<String> violation(
      List<Event> events, Proof proof, boolean deletions, Set<Change> changes)
      throws IOException, StatusException {
    Path home = Files.createTempDirectory(folder, "history");
    try (var histories =
        new PointHistories(home, deletions, proof, sequences(changes, events.size()))) {
      histories.run(events);
      return Optional.empty();
    } catch (AssertionError e) {
      return Optional.of(
          "%s with SyncDelOp=%s and %d kinds of changes, %s"
              .formatted(events, deletions, changes.size(), e.getMessage()));
    } finally {
      DurableFiles.deleteTree(home);
    }
  }

  private static <T> List<List<T>> sequences(Set<T> elements, int length) {
    return length == 0
        ? List.of(List.of())
        : sequences(elements, length - 1).stream()
            .flatMap(
                head ->
                    elements.stream()
                        .map(last -> Stream.concat(head.stream(), Stream.of(last)).toList()))
            .toList();
  }
}
