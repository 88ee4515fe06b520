package io.sluice.storage.region.entry;

import io.sluice.storage.region.Baseline;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Encodes a pipe's baseline in log entries and in manifests. */
public final class BaselineFields {
  private BaselineFields() {}

  public static void write(DataOutputStream out, Baseline baseline) throws IOException {
    out.writeLong(baseline.index());
    out.writeLong(baseline.epoch());
    out.writeLong(baseline.lastDataIndex());
    out.writeLong(baseline.firstUnexpiredTime());
    out.writeBoolean(baseline.late());
  }

  public static Baseline read(ByteBuffer in) {
    return new Baseline(
        in.getLong(), in.getLong(), in.getLong(), in.getLong(), EntryFields.readFlag(in));
  }
}
