package io.sluice.tools.storm.operation;

import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.LogTails;
import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.Interval;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.List;

/**
 * Writes large tablets until a log ends in more preallocated space than its largest entry takes.
 * Only a few percent of large writes leave that state, depending on which entries share an fsync,
 * so a kill at a random moment rarely meets it. The files decide when to stop, not what is correct.
 */
record WriteBurst(NodeName via, String device, long fromMs) implements Operation {
  private static final int LOG_ENTRY_BYTES_MAX = 128 << 10;
  private static final int WRITES_MAX = 300;
  private static final List<String> MEASUREMENTS = List.of("s0", "s1");

  // The tablets take two to six log entries, and no size repeats.
  private static final int ROWS_MIN = 6_000;
  private static final int ROWS_RANGE = 24_000;
  private static final int ROWS_INCREMENT = 7_919;

  @Override
  public String describe() {
    return via
        + ": write large tablets to "
        + device
        + " from "
        + fromMs
        + " until a log has a long preallocated tail";
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    for (int i = 0; i < WRITES_MAX; i++) {
      Interval times = Interval.of(fromMs, ROWS_MIN + (i * ROWS_INCREMENT) % ROWS_RANGE);
      new WritePoints(
              via, WriteCall.TABLET, device, MEASUREMENTS, times, WritePoints.SHORT_TEXT_LENGTH)
          .run(driver);
      for (LocalNode node : driver.deployment().cluster(Side.EDGE).dataNodes()) {
        int tailBytes = LogTails.longestBytes(node);
        if (tailBytes > LOG_ENTRY_BYTES_MAX) {
          driver.note("a tail of " + tailBytes + " bytes after " + (i + 1) + " tablets");
          return;
        }
      }
    }
    driver.note("no long tail after " + WRITES_MAX + " tablets");
  }
}
