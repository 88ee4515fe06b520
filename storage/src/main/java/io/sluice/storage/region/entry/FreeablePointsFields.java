package io.sluice.storage.region.entry;

import io.sluice.common.sync.PipeSelection;
import io.sluice.storage.region.FreeablePoints;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.TreeSet;

/** Encodes {@link FreeablePoints} in a log entry. */
final class FreeablePointsFields {
  private FreeablePointsFields() {}

  static void write(DataOutputStream out, FreeablePoints points) throws IOException {
    EntryFields.writePatterns(out, points.selection().patterns());
    EntryFields.writeRange(out, points.times());
    EntryFields.writeKeys(out, new TreeSet<>(points.kept()));
  }

  static FreeablePoints read(ByteBuffer in) {
    var selection = new PipeSelection(EntryFields.readPatterns(in), EntryFields.readRange(in));
    return new FreeablePoints(selection, new HashSet<>(EntryFields.readKeys(in)));
  }
}
