package io.sluice.confignode.format;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.core.metadata.Pipe;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The fields of a pipe. A pipe that older versions can run keeps the record type they read. */
final class PipePayload {
  static final int PIPE_SET = 10;
  static final int PIPE_WITH_SCOPE_SET = 49;
  static final int PIPE_WITH_GAPS_SET = 175;

  private PipePayload() {}

  static int type(Pipe pipe) {
    if (pipe.scope().addsGaps()) {
      return PIPE_WITH_GAPS_SET;
    }
    return pipe.scope().isStartTimeOnly() ? PIPE_SET : PIPE_WITH_SCOPE_SET;
  }

  static void write(DataOutput out, Pipe pipe) throws IOException {
    out.writeLong(pipe.number());
    FieldBytes.writeText(out, pipe.name());
    FieldBytes.writeText(out, pipe.sink());
    out.writeLong(pipe.createdAtMs());
    if (type(pipe) == PIPE_SET) {
      out.writeLong(pipe.scope().startTimeMs());
    } else {
      writeScope(out, pipe.scope());
    }
    out.writeBoolean(pipe.syncDeletions());
    out.writeByte(pipe.status().code());
    out.writeLong(pipe.changedAt());
  }

  static Pipe read(DataInput in, int type) throws IOException {
    return new Pipe(
        in.readLong(),
        FieldBytes.readText(in),
        FieldBytes.readText(in),
        in.readLong(),
        type == PIPE_SET
            ? PipeScope.from(in.readLong())
            : readScope(in, type == PIPE_WITH_GAPS_SET),
        in.readBoolean(),
        FieldBytes.readCode(in, Pipe.Status.values(), Pipe.Status::code),
        in.readLong());
  }

  private static void writeScope(DataOutput out, PipeScope scope) throws IOException {
    boolean flagged = scope.addsGaps();
    writeSelection(out, scope.selection(), flagged);
    FieldBytes.writeTexts(out, scope.prefix().nodes());
    out.writeBoolean(scope.syncProperties());
    out.writeInt(scope.formerSelections().size());
    for (PipeSelection former : scope.formerSelections()) {
      writeSelection(out, former, flagged);
    }
  }

  private static PipeScope readScope(DataInput in, boolean flagged) throws IOException {
    return new PipeScope(
        readSelection(in, flagged),
        new PathPrefix(FieldBytes.readTexts(in)),
        in.readBoolean(),
        readSelections(in, flagged));
  }

  private static List<PipeSelection> readSelections(DataInput in, boolean flagged)
      throws IOException {
    int count = FieldBytes.readCount(in, FieldBytes.LIST_ENTRIES_MAX);
    List<PipeSelection> selections = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      selections.add(readSelection(in, flagged));
    }
    return selections;
  }

  private static void writeSelection(DataOutput out, PipeSelection selection, boolean flagged)
      throws IOException {
    FieldBytes.writeTexts(out, StoredPatterns.write(selection.patterns()));
    out.writeLong(selection.times().first());
    out.writeLong(selection.times().last());
    if (flagged) {
      out.writeBoolean(selection.addsGaps());
    }
  }

  private static PipeSelection readSelection(DataInput in, boolean flagged) throws IOException {
    List<PathPattern> patterns = StoredPatterns.read(FieldBytes.readTexts(in));
    var named = new PipeSelection(patterns, new TimeRange(in.readLong(), in.readLong()));
    return flagged && in.readBoolean() ? named.withGaps() : named;
  }
}
