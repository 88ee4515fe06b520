package io.sluice.datanode.query.operator;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BinaryColumn;
import org.apache.tsfile.utils.Binary;

/** The rows of one device after the other, with its name as the first column. */
public final class DeviceRows implements RowBlocks {
  private final Iterator<String> devices;
  private final Opener opener;
  private RowBlocks rows = NoRows.INSTANCE;
  private final Reservation memory = Reservation.open();
  private Binary device;

  /** Opens the rows of a device. One device is open at a time. */
  @FunctionalInterface
  public interface Opener {
    RowBlocks open(String device) throws StatusException;
  }

  public DeviceRows(List<String> devices, Opener opener) {
    this.devices = devices.iterator();
    this.opener = opener;
  }

  @Override
  public TsBlock next() throws StatusException {
    for (TsBlock block = rows.next(); ; block = rows.next()) {
      if (block != null) {
        return named(block);
      }
      rows.close();
      rows = NoRows.INSTANCE;
      if (!devices.hasNext()) {
        return null;
      }
      String next = devices.next();
      device = new Binary(next, StandardCharsets.UTF_8);
      rows = memory.replace(() -> opener.open(next));
    }
  }

  private TsBlock named(TsBlock block) {
    int count = block.getPositionCount();
    Binary[] names = new Binary[count];
    Arrays.fill(names, device);
    Column[] columns = new Column[block.getValueColumnCount() + 1];
    columns[0] = new BinaryColumn(count, Optional.empty(), names);
    System.arraycopy(block.getValueColumns(), 0, columns, 1, columns.length - 1);
    return new TsBlock(count, block.getTimeColumn(), columns);
  }

  @Override
  public void pause() {
    rows.pause();
  }

  @Override
  public void close() {
    memory.close();
    rows.close();
  }
}
