package io.sluice.sync.receiver.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetProperties;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PropertyHandlerTest {
  private static final PropertyPosition NEXT = new PropertyPosition(1, 1, 9, 1);
  private static final Frame.Properties BATCH = new Frame.Properties(NEXT, ByteBuffer.allocate(0));
  private static final Frame.PropertyWarning NO_WARNING = new Frame.PropertyWarning("");

  private final List<Frame.FromReceiver> sent = new ArrayList<>();
  private final OneRegion region = new OneRegion();
  private Optional<String> missingPrivilege = Optional.empty();
  private long nowMs;
  private final PropertyHandler handler =
      new PropertyHandler(region, series -> missingPrivilege, () -> 9, () -> nowMs, sent::add);

  private static final class OneRegion implements TargetProperties, TargetProperties.Batch {
    PropertyPosition position = PropertyPosition.NONE;
    boolean timesOut;

    @Override
    public Map<UUID, PropertyState> states() {
      return Map.of(new UUID(1, 1), new PropertyState(position, ""));
    }

    @Override
    public Batch decode(ByteBuffer content) {
      return this;
    }

    @Override
    public List<DeviceSeries> series() {
      return List.of();
    }

    @Override
    public List<SeriesConflict> load(Map<UUID, PropertyState> expect, PropertyPosition set)
        throws TargetUnavailableException {
      position = set;
      if (timesOut) {
        throw new TargetUnavailableException("no answer");
      }
      return List.of();
    }
  }

  private static Frame.PropertyPositions request(PropertyPosition position) {
    return new Frame.PropertyPositions(List.of(position));
  }

  private void pass(long ms) {
    sent.clear();
    nowMs += ms;
    handler.tick();
  }

  @Test
  void withoutThePrivilegeNothingIsStoredAndRetriesSlowDown() {
    missingPrivilege = Optional.of("no INSERT_TIMESERIES");
    handler.receive(new Frame.PropertiesOffered());
    handler.receive(BATCH);
    assertThat(sent.get(sent.size() - 1).toString()).contains("no INSERT_TIMESERIES");
    pass(PropertyHandler.CHECK_INTERVAL_MS);
    assertThat(sent).containsExactly(request(PropertyPosition.NONE));

    handler.receive(BATCH);
    pass(PropertyHandler.CHECK_INTERVAL_MS);
    assertThat(sent).isEmpty();

    missingPrivilege = Optional.empty();
    pass(PropertyHandler.RETRY.maxMs());
    handler.receive(BATCH);
    assertThat(sent).containsExactly(request(PropertyPosition.NONE), NO_WARNING, request(NEXT));
  }

  @Test
  void theWarningEndsIfABatchWasAppliedDespiteATimeout() {
    region.timesOut = true;
    handler.receive(new Frame.PropertiesOffered());
    handler.receive(BATCH);
    pass(PropertyHandler.CHECK_INTERVAL_MS);
    assertThat(sent).containsExactly(NO_WARNING, request(NEXT));
  }

  @Test
  void aBatchThatWasNotRequestedEndsTheSession() {
    handler.receive(BATCH);
    assertThat(sent).singleElement().isInstanceOf(Frame.Refused.class);
    assertThat(region.position).isEqualTo(PropertyPosition.NONE);
  }
}
