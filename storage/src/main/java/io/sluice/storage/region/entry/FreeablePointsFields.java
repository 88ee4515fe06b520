package io.sluice.storage.region.entry;

import io.sluice.common.sync.PipeSelection;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreeablePoints;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** Encodes {@link FreeablePoints} in a log entry. */
final class FreeablePointsFields {
  private FreeablePointsFields() {}

  static void write(DataOutputStream out, FreeablePoints points) throws IOException {
    EntryFields.writePatterns(out, points.selection().patterns());
    EntryFields.writeRange(out, points.times());
    out.writeInt(points.kept().size());
    for (SeriesKey key : new TreeSet<>(points.kept())) {
      EntryFields.writeText(out, key.device());
      EntryFields.writeText(out, key.measurement());
    }
  }

  static FreeablePoints read(ByteBuffer in) {
    var selection = new PipeSelection(EntryFields.readPatterns(in), EntryFields.readRange(in));
    Set<SeriesKey> kept = new HashSet<>();
    for (int left = EntryFields.readCount(in, 2 * Integer.BYTES); left > 0; left--) {
      kept.add(new SeriesKey(EntryFields.readText(in), EntryFields.readText(in)));
    }
    return new FreeablePoints(selection, kept);
  }
}
