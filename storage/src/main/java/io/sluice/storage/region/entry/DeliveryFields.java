package io.sluice.storage.region.entry;

import io.sluice.storage.region.Delivery;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Encodes a pipe's delivered position in log entries and in manifests. */
public final class DeliveryFields {
  private DeliveryFields() {}

  public static void write(DataOutputStream out, Delivery delivery) throws IOException {
    out.writeLong(delivery.receiver().getMostSignificantBits());
    out.writeLong(delivery.receiver().getLeastSignificantBits());
    out.writeLong(delivery.index());
  }

  public static Delivery read(ByteBuffer in) {
    return new Delivery(new UUID(in.getLong(), in.getLong()), in.getLong());
  }
}
