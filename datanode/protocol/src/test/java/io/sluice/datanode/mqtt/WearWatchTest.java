package io.sluice.datanode.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.node.NodeProblems;
import org.junit.jupiter.api.Test;

class WearWatchTest {
  private final NodeProblems problems = new NodeProblems();
  private final WearWatch watch =
      new WearWatch(problems, new MqttMetrics(new SimpleMeterRegistry()).forcedSyncs());

  private void force(String address, int perSecond) {
    for (int i = 0; i < perSecond * WearWatch.PERIOD_SECONDS; i++) {
      watch.forcedSync(
          new WearWatch.Publisher(address, "client " + i + " at " + address, "Do less."));
    }
  }

  @Test
  void theWorstAddressIsNamedWhileAllTogetherSyncTooOften() {
    force("a", 10);
    force("b", 20);
    watch.endPeriod();
    assertThat(problems.messages())
        .singleElement()
        .asString()
        .contains("MQTT_WEAR", "at b", "Do less.");
    force("b", 20);
    watch.endPeriod();
    assertThat(problems.messages()).isEmpty();
  }
}
