package io.sluice.storage.tsfile.write;

import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;

/**
 * Writes sealed files. Holds one device's encoded column in memory at a time. Thread-safe: it has
 * no state.
 */
public final class TsFileSealer implements SealedFileWriter {
  private final PlainChunks plain;
  private final AlignedChunks aligned;

  public TsFileSealer(SealOptions options) {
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
    try (NewTsFile file = new NewTsFile(target)) {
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
    file.writer().startChunkGroup(DeviceIds.of(device.device()));
    if (device.aligned()) {
      aligned.write(file, device.columns());
    } else {
      for (Column column : device.columns()) {
        if (column.points().count() > 0) {
          plain.write(file, column.spec(), column.points());
        }
      }
    }
    file.writer().endChunkGroup();
  }
}
