package io.sluice.storage.region.entry;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SelectionStep;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Encodes a {@link SelectionStep} in log entries and in manifests. */
public final class SelectionStepFields {
  private SelectionStepFields() {}

  /** Writes a step. */
  public static void write(DataOutputStream out, SelectionStep step) throws IOException {
    out.writeLong(step.index());
    out.writeInt(step.revision());
    out.writeLong(step.deletionIndex());
    out.writeLong(step.times().first());
    out.writeLong(step.times().last());
  }

  /** Reads a step. */
  public static SelectionStep read(ByteBuffer in) {
    return new SelectionStep(
        in.getLong(), in.getInt(), in.getLong(), new TimeRange(in.getLong(), in.getLong()));
  }
}
