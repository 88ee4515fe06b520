package io.sluice.confignode.format;

import io.sluice.confignode.core.metadata.MetadataRecord;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads the records about changes from IoTDB senders. */
final class ReceiptsPayload {
  static final int RECEIPTS_ADDED = 68;
  static final int RECEIPTS_GONE = 69;

  private ReceiptsPayload() {}

  static void write(DataOutput out, MetadataRecord.ReceiptsAdded added) throws IOException {
    FieldBytes.writeText(out, added.stream());
    out.writeLong(added.atMs());
    out.writeInt(added.fingerprints().size());
    for (long fingerprint : added.fingerprints()) {
      out.writeLong(fingerprint);
    }
  }

  static MetadataRecord.ReceiptsAdded read(DataInput in) throws IOException {
    String stream = FieldBytes.readText(in);
    long atMs = in.readLong();
    List<Long> fingerprints = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      fingerprints.add(in.readLong());
    }
    return new MetadataRecord.ReceiptsAdded(stream, atMs, fingerprints);
  }
}
