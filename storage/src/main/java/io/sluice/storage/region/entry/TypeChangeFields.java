package io.sluice.storage.region.entry;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.SyncBytes;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.TypeChange;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Encodes a {@link TypeChange} in log entries, manifests and changesets. */
public final class TypeChangeFields {
  private TypeChangeFields() {}

  public static void write(DataOutputStream out, TypeChange change) throws IOException {
    EntryFields.writeText(out, change.device());
    EntryFields.writeSpecs(out, List.of(change.spec()));
    SyncBytes.write(out, change.route());
  }

  public static TypeChange read(ByteBuffer in) throws IOException {
    String device = EntryFields.readText(in);
    List<SeriesSpec> specs = EntryFields.readSpecs(in);
    if (specs.size() != 1) {
      throw new IllegalArgumentException("a type change with " + specs.size() + " series");
    }
    Route route = SyncBytes.readRoute(new DataInputStream(new ByteBufferStream(in)));
    return new TypeChange(device, specs.get(0), route);
  }
}
