package io.sluice.storage.tsfile.write;

import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Writes sealed files. Holds one device's encoded column in memory at a time. Thread-safe: it has
 * no state.
 */
public final class TsFileSealer implements SealedFileWriter {
  private final PlainChunks plain;
  private final AlignedChunks aligned;

  private final SealOptions options;
  private final Supplier<TsFileDialect> dialect;

  /** Writes files that every version of Sluice can use. */
  public TsFileSealer(SealOptions options) {
    this(options, () -> TsFileDialect.SLUICE);
  }

  /** Asks for the dialect of each file. In a compact file, a device must not be repeated. */
  public TsFileSealer(SealOptions options, Supplier<TsFileDialect> dialect) {
    this.options = options;
    this.dialect = dialect;
    plain = new PlainChunks(options);
    aligned = new AlignedChunks(options);
  }

  @Override
  public Facts write(Path target, Iterator<DevicePoints> devices) throws IOException {
    return write(target, devices, false);
  }

  @Override
  public Facts writeInIdOrder(Path target, Iterator<DevicePoints> devices) throws IOException {
    return write(target, devices, true);
  }

  private Facts write(Path target, Iterator<DevicePoints> devices, boolean inIdOrder)
      throws IOException {
    try (NewTsFile file = new NewTsFile(target, dialect.get())) {
      while (devices.hasNext()) {
        writeDevice(file, devices.next());
        if (inIdOrder) {
          file.spillIndex();
        }
      }
      return file.commit();
    }
  }

  private void writeDevice(NewTsFile file, DevicePoints device) throws IOException {
    if (device.columns().stream().allMatch(column -> column.points().count() == 0)) {
      return;
    }
    IDeviceID id = DeviceIds.of(device.device());
    file.writer().startChunkGroup(id);
    if (device.aligned()) {
      aligned.write(file, device.columns());
    } else {
      writeUnaligned(
          file, device.columns().stream().filter(column -> column.points().count() > 0).toList());
    }
    file.endDevice(id, device.aligned(), device.columns().stream().map(Column::spec).toList());
  }

  private void writeUnaligned(NewTsFile file, List<Column> columns) throws IOException {
    if (columns.stream().anyMatch(column -> file.compacts(column.points().count()))) {
      var shared =
          new SharedTimes(
              columns.stream().map(column -> new ColumnInMemory(column, options)).toList(),
              options);
      if (shared.savesSpace()) {
        shared.write(file);
        return;
      }
    }
    for (Column column : columns) {
      plain.write(file, column.spec(), column.points());
    }
  }
}
