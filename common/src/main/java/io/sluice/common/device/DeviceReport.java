package io.sluice.common.device;

import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a DataNode of an edge tells its receiver about its watched devices.
 *
 * @param serial that of the receiver's latest {@link KnownDevices}, plus the number of reports with
 *     changes since then; 0 if the node has received none
 * @param changes the {@linkplain DeviceEntry#encode encoded} entries that have changed, if any
 */
public record DeviceReport(int node, long serial, ByteBuffer changes) {
  /** Returns the report that says that nothing has changed since this one. */
  public DeviceReport unchanged() {
    return new DeviceReport(node, serial, ByteBuffer.allocate(0));
  }

  /** Returns the changes, or none if they are malformed. */
  public List<DeviceEntry> decoded() {
    try {
      return DeviceEntry.decode(changes);
    } catch (IOException e) {
      return List.of();
    }
  }

  public void write(DataOutput out) throws IOException {
    out.writeInt(node);
    out.writeLong(serial);
    Fields.writeBytes(out, changes);
  }

  public static DeviceReport read(DataInput in) throws IOException {
    return new DeviceReport(
        in.readInt(), in.readLong(), Fields.readBytes(in, DeviceEntry.ENCODED_BYTES_MAX));
  }
}
