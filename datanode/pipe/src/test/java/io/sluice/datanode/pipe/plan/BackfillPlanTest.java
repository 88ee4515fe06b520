package io.sluice.datanode.pipe.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackfillPlanTest {
  private static final String DEVICE = "root.line.d";
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final int TIMES = 12;
  private static final List<SealedFile> FILES =
      LongStream.range(0, TIMES).mapToObj(BackfillPlanTest::halfAStep).toList();
  private static final List<DeletionAt> DELETIONS =
      List.of(deletion(3, "a"), deletion(7, "b"), deletion(15, "a"));

  private static SealedFile halfAStep(long time) {
    return new SealedFile(
        0, 1, Path.of("f"), BackfillPlan.STEP_BYTES / 2, 0, new TimeRange(time, time), Route.HERE);
  }

  private static DeletionAt deletion(long index, String name) {
    List<Deletion.Device> series = List.of(new Deletion.Device(DEVICE, List.of(name)));
    return new DeletionAt(index, Route.HERE, new Deletion(TimeRange.ALL, false, series));
  }

  private static PipeSelection selection(TimeRange times, Stream<String> names) {
    return new PipeSelection(
        names.map(name -> PathPattern.parse(DEVICE + "." + name)).toList(), times);
  }

  private static PipeSelection randomSelection(Random random) {
    long first = random.nextBoolean() ? Long.MIN_VALUE : random.nextInt(TIMES);
    long last = random.nextBoolean() ? Long.MAX_VALUE : Math.max(0, first) + random.nextInt(TIMES);
    String always = NAMES.get(random.nextInt(NAMES.size()));
    return selection(
        new TimeRange(first, last),
        NAMES.stream().filter(name -> name.equals(always) || random.nextBoolean()));
  }

  private static List<SelectionStep> missing(PipeScope scope, List<SelectionStep> steps) {
    return new BackfillPlan(
            new SelectionHistory(scope, steps, "root.line"),
            false,
            FILES,
            index -> DELETIONS.stream().filter(one -> one.index() > index).findFirst())
        .missingSteps();
  }

  private static boolean passes(PointFilter filter, String name, long time) {
    return filter.times().contains(time) && filter.includes(new SeriesKey(DEVICE, name));
  }

  @Test
  void historyIsDividedAndOnlyDeletionsOfSeriesThatReturnAreRepeated() {
    PipeScope scope =
        new PipeScope(selection(TimeRange.ALL, Stream.of("a", "c")), PathPrefix.NONE, false)
            .alteredTo(selection(TimeRange.ALL, Stream.of("c")))
            .alteredTo(selection(new TimeRange(0, 4), NAMES.stream()));
    List<SelectionStep> switches =
        List.of(SelectionStep.switchTo(1).at(5), SelectionStep.switchTo(2).at(10));
    assertThat(missing(scope, switches))
        .containsExactly(
            new SelectionStep(0, 2, 3, new TimeRange(0, 4)),
            new SelectionStep(0, 2, 0, new TimeRange(0, 1)),
            new SelectionStep(0, 2, 0, new TimeRange(2, 3)),
            new SelectionStep(0, 2, 0, new TimeRange(4, 4)));
  }

  @Test
  void everySelectedPointOfAnOldFileIsSentOnceAndAnInterruptedPlanContinues() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      PipeScope scope = new PipeScope(randomSelection(random), PathPrefix.NONE, false);
      List<SelectionStep> steps = new ArrayList<>();
      for (int revision = 1; revision <= 4; revision++) {
        scope = scope.alteredTo(randomSelection(random));
        // A region can miss a revision, for example while it has no leader.
        if (revision == 4 || random.nextInt(4) > 0) {
          steps.add(SelectionStep.switchTo(revision).at(revision * 10L));
        }
      }
      List<SelectionStep> plan = missing(scope, steps);
      for (int done = 0; done < plan.size(); done++) {
        steps.add(plan.get(done).at(100L + done));
        assertThat(missing(scope, steps))
            .as("seed %d", seed)
            .isEqualTo(plan.subList(done + 1, plan.size()));
      }
      assertSentOnce(new SelectionHistory(scope, steps, "root.line"), scope.selection(), seed);
    }
  }

  private static void assertSentOnce(SelectionHistory history, PipeSelection current, int seed) {
    List<PointFilter> changesets = new ArrayList<>(List.of(history.filterAt(1)));
    history.steps().stream()
        .filter(step -> !step.isSwitch() && !step.isDeletion())
        .forEach(step -> changesets.add(history.filterOf(step)));
    for (String name : NAMES) {
      for (long time = -1; time <= 2 * TIMES; time++) {
        long at = time;
        boolean selected =
            current.times().contains(at) && current.series().matches(DEVICE + "." + name);
        assertThat(changesets.stream().filter(filter -> passes(filter, name, at)).count())
            .as("seed %d, %s at %d", seed, name, at)
            .isEqualTo(selected ? 1 : 0);
      }
    }
  }
}
