package io.sluice.tools.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.Topology;
import io.sluice.tools.storm.operation.Activity;
import java.io.PrintWriter;
import java.io.Writer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class StormTest {
  private static StormPlan plan(String options) {
    Storm storm = new Storm(new PrintWriter(Writer.nullWriter()), LocalNode.Launcher.fromSystem());
    new CommandLine(storm).parseArgs(options.split(" ", -1));
    return storm.plan(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seed=7",
        "--standalone --steps=3 --mix=ttl,kill-after-write",
        "--config-nodes=3 --data-nodes=4 --replicas=3 --statement-clients=2 --moves --writers=9"
      })
  void theReplayCommandGivesTheSamePlan(String options) {
    StormPlan plan = plan(options);

    assertThat(plan.replayCommand()).startsWith("./sluice storm --seed=7 ");
    assertThat(plan(plan.replayCommand().substring("./sluice storm ".length()))).isEqualTo(plan);
  }

  @Test
  void statementClientsAlsoStopAndReplaceThePipeThatCarriesTheData() {
    StormPlan plan = plan("--mix=write --statement-clients=1");

    assertThat(plan.topology()).isEqualTo(new Topology(1, 2, 1));
    assertThat(plan.activities())
        .containsExactly(Activity.WRITE, Activity.STOP_PIPE, Activity.REPLACE_PIPE);
  }
}
