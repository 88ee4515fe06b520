package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.link.SendTurns;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PropertyFlowTest {
  private static final Frame.PropertyPositions REQUEST =
      new Frame.PropertyPositions(List.of(PropertyPosition.NONE));
  private static final Optional<Frame.Properties> BATCH =
      Optional.of(new Frame.Properties(new PropertyPosition(1, 1, 9, 1), ByteBuffer.allocate(1)));

  private final List<FeedEffect> effects = new ArrayList<>();
  private final RangeFlow ranges = new RangeFlow(2, new SendTurns(), new ArrayList<>());
  private final PropertyFlow flow = new PropertyFlow(true, ranges, effects);

  private void connect(int protocolVersion) {
    effects.clear();
    flow.greeted(protocolVersion);
    ranges.begin(9, 0);
    flow.begin();
  }

  private long lastRead() {
    return ((FeedEffect.ReadProperties) effects.get(effects.size() - 1)).token();
  }

  @Test
  void anOldReceiverGetsNoNewFramesAndCausesAWarningUntilItsUpgrade() {
    connect(3);
    assertThat(effects).isEmpty();
    assertThat(flow.health().level()).isEqualTo(Health.Level.WARN);
    assertThat(flow.health().cause()).contains("older than 0.3.0");
    assertThat(flow.completeTo()).isEqualTo(9);

    connect(4);
    assertThat(effects).containsExactly(new FeedEffect.Send(new Frame.PropertiesOffered()));
    flow.received(new Frame.PropertyWarning(""));
    assertThat(flow.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void thePositionIsReportedOnlyAfterTheLastBatch() {
    connect(4);
    flow.received(REQUEST);
    flow.read(new FeedEvent.PropertiesRead(lastRead(), BATCH));
    assertThat(effects).endsWith(new FeedEffect.Send(BATCH.get()));
    assertThat(flow.completeTo()).isZero();

    flow.received(REQUEST);
    flow.read(new FeedEvent.PropertiesRead(lastRead(), Optional.empty()));
    assertThat(flow.completeTo()).isEqualTo(9);
    assertThat(flow.pending()).isFalse();
  }

  @Test
  void aBatchOfAnEarlierSessionIsNotSent() {
    connect(4);
    flow.received(REQUEST);
    long stale = lastRead();
    connect(4);
    flow.received(REQUEST);
    flow.read(new FeedEvent.PropertiesRead(stale, BATCH));
    assertThat(effects).doesNotContain(new FeedEffect.Send(BATCH.get()));
  }

  @Test
  void aFailedReadWarnsAndIsRetried() {
    connect(4);
    flow.received(REQUEST);
    flow.readFailed(new FeedEvent.PropertiesReadFailed(lastRead(), "no leader"), 0);
    assertThat(flow.health().cause()).endsWith("no leader");

    flow.tick(60_000);
    flow.read(new FeedEvent.PropertiesRead(lastRead(), Optional.empty()));
    assertThat(flow.health()).isEqualTo(Health.NORMAL);
  }

  @Test
  void aPipeWithoutPropertiesOffersOnlyTheSamplingAndOnlyToANewReceiver() {
    var plain = new PropertyFlow(false, ranges, effects);
    plain.greeted(8);
    plain.begin();
    assertThat(effects).isEmpty();

    plain.samplingFound(/* inSession= */ true);
    assertThat(effects).containsExactly(new FeedEffect.Send(new Frame.PropertiesOffered()));

    effects.clear();
    plain.greeted(7);
    plain.begin();
    assertThat(effects).isEmpty();
    assertThat(plain.pending()).isFalse();
    assertThat(plain.health()).isEqualTo(Health.NORMAL);
  }
}
