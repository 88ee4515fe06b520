package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.FeedEvent;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SenderPathsTest {
  @Test
  void aSharedDeviceIsNamedAsAtTheSender() {
    UUID other = new UUID(1, 2);
    FeedEvent event = new FeedEvent.Received(new Frame.Shared("root.site17.line.oven", other));

    assertThat(SenderPaths.restore(event, PathPrefix.parse("root.site17")))
        .isEqualTo(new FeedEvent.Received(new Frame.Shared("root.line.oven", other)));
  }
}
