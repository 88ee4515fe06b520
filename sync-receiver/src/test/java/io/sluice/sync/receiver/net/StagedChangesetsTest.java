package io.sluice.sync.receiver.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.core.SessionEvent;
import io.sluice.sync.receiver.staging.StagingArea;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedChangesetsTest {
  private static final Source SOURCE = new Source(new UUID(1, 2), new UUID(3, 4));
  private static final byte[] CONTENT = {1, 2, 3, 4, 5};

  @TempDir Path folder;

  /** The disk has not come to them yet. */
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  private final List<SessionEvent> told = new ArrayList<>();

  private static int crc() {
    CRC32C crc = new CRC32C();
    crc.update(CONTENT);
    return (int) crc.getValue();
  }

  @Test
  void aFileThatIsLetGoIsClosedOnlyOnceTheDiskHasIt() throws Exception {
    StagingArea area = StagingArea.open(folder, 1 << 20);
    var host =
        new SessionHost(
            SyncReceiverOptions.DEFAULT, null, null, area, waiting::add, null, null, null);
    var staged = new StagedChangesets(host, Runnable::run, told::add);
    var begin = new Frame.FileBegin(0, 5, 1, CONTENT.length, crc(), Frame.Content.POINTS);
    staged.admit(SOURCE, begin);
    staged.expect(new Frame.Chunk(5, 0, CONTENT.length, crc()), null);
    staged.content(Unpooled.wrappedBuffer(CONTENT));
    staged.finish(5);
    staged.release(5);
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
    assertThat(told).containsExactly(new SessionEvent.Finished(5, true));
    assertThat(staged.admit(SOURCE, begin)).isEqualTo(new SessionEvent.Admitted(5, CONTENT.length));
  }
}
