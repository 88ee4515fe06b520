package io.sluice.storage.region.manifest;

import io.sluice.common.sync.Source;
import io.sluice.common.sync.SyncBytes;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Settlement;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.entry.EntryFields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes of a {@link SourceProgress} and of the marks of a deletion. */
final class SourceProgressFields {
  private static final int MARK_BYTES = 56;

  private SourceProgressFields() {}

  static void write(DataOutputStream out, SourceProgress progress, boolean settles)
      throws IOException {
    SyncBytes.write(out, progress.source());
    out.writeLong(progress.trackedAt());
    out.writeLong(progress.deliveredTo());
    EntryFields.writeRange(out, TimeRange.NONE);
    out.writeLong(progress.rewoundAt());
    out.writeLong(progress.rewoundTo());
    if (settles) {
      Settlement settlement = progress.settlement();
      out.writeLong(settlement.settledAt());
      out.writeLong(settlement.loadedAt());
      out.writeLong(settlement.nextIndex());
      out.writeLong(settlement.nextAt());
    }
  }

  static SourceProgress read(ByteBuffer in, DataInputStream sync, boolean settles)
      throws IOException {
    Source source = SyncBytes.readSource(sync);
    long trackedAt = in.getLong();
    long deliveredTo = in.getLong();
    EntryFields.readRange(in); // Only version 0.4.0 uses it.
    return new SourceProgress(
        source,
        trackedAt,
        deliveredTo,
        in.getLong(),
        in.getLong(),
        settles
            ? new Settlement(in.getLong(), in.getLong(), in.getLong(), in.getLong())
            : Settlement.NONE);
  }

  static void writeMarks(DataOutputStream out, List<SourceProgress.Mark> marks) throws IOException {
    out.writeInt(marks.size());
    for (SourceProgress.Mark mark : marks) {
      SyncBytes.write(out, mark.source());
      out.writeLong(mark.index());
      EntryFields.writeRange(out, mark.outOfOrder() ? TimeRange.ALL : TimeRange.NONE);
    }
  }

  static List<SourceProgress.Mark> readMarks(ByteBuffer in, DataInputStream sync)
      throws IOException {
    List<SourceProgress.Mark> marks = new ArrayList<>();
    for (int left = EntryFields.readCount(in, MARK_BYTES); left > 0; left--) {
      marks.add(
          new SourceProgress.Mark(
              SyncBytes.readSource(sync), in.getLong(), !EntryFields.readRange(in).empty()));
    }
    return List.copyOf(marks);
  }
}
