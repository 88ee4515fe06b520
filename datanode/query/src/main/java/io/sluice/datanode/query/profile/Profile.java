package io.sluice.datanode.query.profile;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.NanoClock;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Measures the operators of one query. The tree of operators is not declared: an operator becomes
 * an input of the one that first asks it for rows. Used by one thread at a time.
 */
public final class Profile {
  /** Measures nothing. Thread-safe. */
  public static final Profile NONE = new Profile(null);

  private final NanoClock clock;
  private final OperatorStatistics client = new OperatorStatistics();

  /** The operator whose call is in progress. */
  private OperatorStatistics running = client;

  Profile(NanoClock clock) {
    this.clock = clock;
  }

  /** Returns the same rows, measured under a name. */
  public RowBlocks measure(String operator, RowBlocks rows) {
    return clock == null ? rows : new Measured(operator, rows);
  }

  List<String> describe(boolean verbose) {
    List<String> lines = new ArrayList<>();
    client.describeInputs("", verbose, lines);
    return lines;
  }

  private final class Measured implements RowBlocks {
    private final String name;
    private final RowBlocks rows;

    /** Null before the first call. */
    private OperatorStatistics statistics;

    Measured(String name, RowBlocks rows) {
      this.name = name;
      this.rows = rows;
    }

    @Override
    public TsBlock next() throws StatusException {
      OperatorStatistics consumer = running;
      if (statistics == null) {
        statistics = consumer.startInput(name);
      }
      running = statistics;
      try {
        long startNs = clock.nowNs();
        TsBlock block = rows.next();
        statistics.record(block, clock.nowNs() - startNs);
        return block;
      } finally {
        running = consumer;
      }
    }

    @Override
    public void pause() {
      rows.pause();
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
