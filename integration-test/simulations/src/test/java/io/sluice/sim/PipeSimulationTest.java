package io.sluice.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.sluice.common.SimulationSize;
import io.sluice.confignode.core.statement.Milestone;
import io.sluice.confignode.core.statement.PipeEffect.Outcome;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random histories of pipe statements, each determined by a seed. In each, clients run statements
 * on three pipes while DataNodes die, restart, hang, lose their table or fail to write it, messages
 * are lost, late, doubled and overtaken, and the leading ConfigNode is killed or deposed after any
 * effect. Then all faults end, and the following must hold:
 *
 * <ul>
 *   <li>every DataNode knows the pipe table and nothing else, and does so again within two
 *       heartbeats after it has forgotten everything;
 *   <li>no procedure is left, and every statement whose leader lives has an answer;
 *   <li>the table is what the statements that ended well make of it;
 *   <li>success was answered after the end was recorded and every DataNode that was to be told had
 *       done it; a statement answered as failed, or as asked of the wrong ConfigNode, has no
 *       effect;
 *   <li>no statement began within another on the same pipe, and no DataNode did one's operation
 *       after a later one's.
 * </ul>
 *
 * <p>Bugs reintroduced by hand, and the first seed that found each: an unknown outcome taken for no
 * effect (1), a lost or unknown end taken for success (1), an end that recorded nothing taken for
 * success (1), an operation of the table's own version left out (2), a table that overrides it (3)
 * or drops a newer one (68), an operation on a pipe the table has done away with taken over (12), a
 * leader that ceases answering statements whose end is being decided (5), no turns (1), an end (1)
 * or an undoing (42) that is not idempotent, an end that raises no version (2), nothing taken over
 * on a tick (10). Not noticed, since an end raises the version anyway: a beginning or an undoing
 * that does not.
 *
 * <p>A seed that fails prints itself; {@code -Dsluice.sim.seed=N} runs it alone and prints what
 * happens. {@code mvn verify -Pfuzz -Dseeds=N} runs that many.
 */
@Tag("pipes")
@Tag("essential")
class PipeSimulationTest {
  private static final int HISTORIES = SimulationSize.of("seeds", 700, 2_000);
  private static final Long ONE = Long.getLong("sluice.sim.seed");

  /** Number of histories within which a deliberate flaw must be detected. */
  private static final int HISTORIES_OF_A_FLAW = 400;

  @Test
  void whateverHappensTheAnswersAreTrueAndTheTableIsEverywhere() {
    if (ONE != null) {
      new PipeHistory(ONE, SimFlaw.NONE, SimDataNode.Flaw.NONE, true).run();
      return;
    }
    Map<Fault, Long> faults = new EnumMap<>(Fault.class);
    Map<Milestone, Long> killedAt = new EnumMap<>(Milestone.class);
    Map<String, Long> answers = new TreeMap<>();
    for (long seed = 1; seed <= HISTORIES; seed++) {
      PipeHistory history = new PipeHistory(seed, SimFlaw.NONE, SimDataNode.Flaw.NONE, false);
      try {
        history.run();
      } catch (AssertionError | RuntimeException e) {
        fail("seed " + seed + " (-Dsluice.sim.seed=" + seed + " replays it): " + e.getMessage(), e);
      }
      history.world.faults.forEach((fault, count) -> faults.merge(fault, count, Long::sum));
      history.cluster.killedAt.forEach((at, count) -> killedAt.merge(at, count, Long::sum));
      SimTruth truth = history.cluster.truth;
      answers.merge("success", truth.answers(Outcome.Success.class), Long::sum);
      answers.merge("failure", truth.answers(Outcome.Failure.class), Long::sum);
      answers.merge("not leading", truth.answers(Outcome.NotLeading.class), Long::sum);
      answers.merge("none", truth.unanswered(), Long::sum);
    }
    System.out.println(HISTORIES + " histories, answers " + answers);
    System.out.println("faults " + faults);
    System.out.println("leader lost at " + killedAt);
    assertThat(faults).containsOnlyKeys(Fault.values());
    assertThat(killedAt).containsOnlyKeys(Milestone.values());
    assertThat(answers.values()).allMatch(count -> count > HISTORIES / 2);
  }

  /** Checks that the simulation detects deliberate flaws. */
  @ParameterizedTest
  @EnumSource(value = SimDataNode.Flaw.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void aDataNodeWithAFlawIsNoticed(SimDataNode.Flaw flaw) {
    assertThat(noticed(SimFlaw.NONE, flaw)).as(flaw.name()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(value = SimFlaw.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void aConfigNodeWithAFlawIsNoticed(SimFlaw flaw) {
    assertThat(noticed(flaw, SimDataNode.Flaw.NONE)).as(flaw.name()).isTrue();
  }

  private static boolean noticed(SimFlaw flaw, SimDataNode.Flaw nodeFlaw) {
    for (long seed = 1; seed <= HISTORIES_OF_A_FLAW; seed++) {
      try {
        new PipeHistory(seed, flaw, nodeFlaw, false).run();
      } catch (AssertionError noticed) {
        System.out.println(flaw + " " + nodeFlaw + ": seed " + seed + ": " + noticed.getMessage());
        return true;
      }
    }
    return false;
  }

  @Test
  void aSeedIsOneHistory() {
    PipeHistory one = new PipeHistory(7, SimFlaw.NONE, SimDataNode.Flaw.NONE, false);
    PipeHistory two = new PipeHistory(7, SimFlaw.NONE, SimDataNode.Flaw.NONE, false);
    one.run();
    two.run();
    assertThat(two.cluster.image()).isEqualTo(one.cluster.image());
    assertThat(two.world.faults).isEqualTo(one.world.faults);
  }
}
