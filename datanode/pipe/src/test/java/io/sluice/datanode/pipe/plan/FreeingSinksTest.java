package io.sluice.datanode.pipe.plan;

import static io.sluice.common.sync.FreeDelivered.AUTO;
import static io.sluice.common.sync.FreeDelivered.FALSE;
import static io.sluice.common.sync.FreeDelivered.TRUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.datanode.pipe.plan.FreeingObstacle.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FreeingSinksTest {
  private static final UUID CLOUD = new UUID(0, 1);
  private static final UUID OTHER = new UUID(0, 2);

  private static Optional<Cause> cause(FreeDelivered value, UUID... senders) {
    return sinks(value, Optional.of(Set.of(senders))).obstacle().map(FreeingObstacle::cause);
  }

  private static FreeingSinks sinks(FreeDelivered value, Optional<Set<UUID>> senders) {
    return new FreeingSinks(
        List.of(
            new FreeingSinks.Sink("cloud", value, Optional.of(CLOUD)),
            new FreeingSinks.Sink("panel", FALSE, Optional.empty())),
        senders);
  }

  @Test
  void aSinkFreesUnlessItIsTurnedOff() {
    assertThat(cause(FreeDelivered.of(LinkAttributes.NONE))).isEmpty();
    assertThat(cause(FreeDelivered.of(new LinkAttributes(Map.of("free_delivered", "false")))))
        .contains(Cause.TURNED_OFF);
  }

  @Test
  void aRelayFreesNothingWhateverItsSinkSays() {
    assertThat(cause(AUTO, OTHER)).contains(Cause.RECEIVES_PIPES);
    assertThat(cause(TRUE, OTHER, CLOUD)).contains(Cause.RECEIVES_PIPES);
    assertThat(sinks(TRUE, Optional.empty()).obstacle().map(FreeingObstacle::cause))
        .contains(Cause.SENDERS_UNKNOWN);
  }

  @Test
  void oneEndOfTwoWayPipesFreesOnlyIfItsOperatorSaysSo() {
    assertThat(cause(AUTO, CLOUD)).contains(Cause.TWO_WAY);
    assertThat(cause(TRUE, CLOUD)).isEmpty();
  }
}
