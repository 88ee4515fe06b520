package io.sluice.common.device;

import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * What a receiver knows about the devices of an edge. The DataNode's next report has the
 * differences from it.
 *
 * @param serial not 0
 * @param limitMsMin the pause that the operator allows to every device
 * @param entries {@linkplain DeviceEntry#encode encoded}
 */
public record KnownDevices(long serial, long limitMsMin, ByteBuffer entries) {
  public void write(DataOutput out) throws IOException {
    out.writeLong(serial);
    out.writeLong(limitMsMin);
    Fields.writeBytes(out, entries);
  }

  public static KnownDevices read(DataInput in) throws IOException {
    return new KnownDevices(
        in.readLong(), in.readLong(), Fields.readBytes(in, DeviceEntry.ENCODED_BYTES_MAX));
  }
}
