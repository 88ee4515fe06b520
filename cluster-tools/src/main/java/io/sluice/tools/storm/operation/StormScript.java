package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.StormModel;
import io.sluice.tools.storm.model.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Draws all steps of one seed. */
public final class StormScript {
  /** After the start time of every pipe, so that every pipe without an end time selects it. */
  public static final long ALWAYS_SENT_MS = StormModel.FUTURE_MS + 1_000_000;

  private static final int BACKLOG_ROWS = 10_000;
  private static final List<String> BACKLOG_MEASUREMENTS =
      IntStream.range(0, 10).mapToObj(i -> "m" + i).toList();

  private StormScript() {}

  /**
   * Returns the steps, the last of which compares both sides.
   *
   * @param backlogPoints written before the pipe is created
   * @param activities how many to draw from the mix
   * @param kills more steps are added until SIGKILL is sent this many times
   */
  public static List<Operation> draw(Mix mix, long backlogPoints, int activities, int kills) {
    List<Operation> steps = backlog(mix, backlogPoints);
    steps.addAll(mix.operations(mix.between(0, 3), Activity.Scope.ANY_FAULT));
    steps.add(ChangePipe.drawCreation(mix));
    if (backlogPoints > 0 && kills > 0) {
      // This one interrupts the upload of the backlog.
      steps.add(Disruption.drawKill(mix));
    }
    int comparisonInterval = mix.between(4, 12);
    for (int done = 0; done < activities || kills(steps) < kills; done++) {
      if (done > 0 && done % comparisonInterval == 0) {
        steps.add(CompareSides.draw(mix));
      }
      if (done < activities) {
        steps.addAll(mix.operations(1, Activity.Scope.NO_FAULT));
      } else {
        steps.addAll(mix.killingActivity().draw(mix));
      }
    }
    steps.add(CompareSides.draw(mix));
    return List.copyOf(steps);
  }

  /** Returns the steps that follow those of {@link #draw}, when no other client is left. */
  public static List<Operation> finalChecks(Topology topology) {
    return topology.replicas() > 1 ? List.of(new CompareReplicas()) : List.of();
  }

  /** Returns how many times the steps send SIGKILL. */
  public static int kills(List<Operation> steps) {
    return steps.stream().mapToInt(Operation::kills).sum();
  }

  private static List<Operation> backlog(Mix mix, long points) {
    List<Operation> writes = new ArrayList<>();
    for (long left = points; left > 0; left -= (long) BACKLOG_ROWS * BACKLOG_MEASUREMENTS.size()) {
      String kind = writes.size() % 2 == 0 ? "plain" : WriteBatch.ALIGNED_PREFIX;
      int rows = (int) Math.min(BACKLOG_ROWS, (left - 1) / BACKLOG_MEASUREMENTS.size() + 1);
      writes.add(
          new WritePoints(
              mix.edgeNode(),
              WriteCall.TABLET,
              "root.bulk." + kind + "_" + writes.size(),
              BACKLOG_MEASUREMENTS,
              Interval.of(mix.topology().ticks(ALWAYS_SENT_MS), rows),
              WritePoints.SHORT_TEXT_LENGTH));
    }
    return writes;
  }
}
