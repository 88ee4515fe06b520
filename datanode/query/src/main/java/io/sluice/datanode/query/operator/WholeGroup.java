package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Accumulator;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Aggregates over all rows: one row. The series are read in parts, one after another, since
 * aggregates of different series are independent.
 */
public final class WholeGroup implements RowBlocks {
  private final List<TSDataType> types;
  private final TimeRange times;
  private final List<Part> parts;
  private final Reservation memory = Reservation.open();
  private boolean ended;

  /** Some of the series. */
  @FunctionalInterface
  public interface Part {
    Input open() throws StatusException;
  }

  /**
   * @param rows closed once they are read
   * @param targets which columns of the answer the groups' columns go into; several parts may go
   *     into one
   */
  public record Input(RowBlocks rows, Groups groups, List<Integer> targets) {}

  /**
   * @param types of the answer's columns
   * @param times the range that is read
   */
  public WholeGroup(List<TSDataType> types, TimeRange times, List<Part> parts) {
    this.types = types;
    this.times = times;
    this.parts = parts;
  }

  @Override
  public TsBlock next() throws StatusException {
    if (ended) {
      return null;
    }
    ended = true;
    Accumulator[] all = new Accumulator[types.size()];
    for (Part part : parts) {
      Input input = part.open();
      Accumulator[] some = read(input);
      for (int i = 0; i < some.length; i++) {
        int target = input.targets().get(i);
        if (all[target] == null) {
          all[target] = some[i];
        } else {
          all[target].join(some[i]);
          some[i].discard();
        }
      }
    }
    var row = new AggregatedRows(types, 1, memory);
    row.addRow(0);
    for (int i = 0; i < all.length; i++) {
      row.write(i, all[i]);
      all[i].discard();
    }
    return row.build();
  }

  /** One for each of the part's columns. */
  private Accumulator[] read(Input input) throws StatusException {
    Accumulator[] group;
    try (RowBlocks rows = input.rows()) {
      memory.add(input.groups().heapBytes(1));
      group = input.groups().open();
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        input.groups().take(block);
        input.groups().add(group, 0, block.getPositionCount());
      }
    }
    input.groups().releaseBlock();
    Groups.bound(group, times, false);
    return input.groups().joined(group);
  }

  @Override
  public void close() {
    // Parts are only open while they are read.
    memory.close();
  }
}
