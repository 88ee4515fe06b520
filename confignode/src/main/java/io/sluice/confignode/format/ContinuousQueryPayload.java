package io.sluice.confignode.format;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultStateBytes;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** The fields of the records about continuous queries: types 44 to 46, 120 and 121. */
final class ContinuousQueryPayload {
  static final int CONTINUOUS_QUERY_SET = 44;
  static final int CONTINUOUS_QUERY_GONE = 45;
  static final int CONTINUOUS_QUERY_DUE = 46;
  static final int CONTINUOUS_QUERY_PROGRESS_SET = 120;
  static final int CONTINUOUS_QUERY_STATE_SET = 121;

  private ContinuousQueryPayload() {}

  static void write(DataOutput out, ContinuousQuery query) throws IOException {
    FieldBytes.writeText(out, query.name());
    FieldBytes.writeText(out, query.statement());
    FieldBytes.writeText(out, query.zone());
    FieldBytes.writeText(out, query.user());
    out.writeLong(query.everyMs());
    out.writeLong(query.startOffsetMs());
    out.writeLong(query.endOffsetMs());
    out.writeBoolean(query.discards());
    out.writeLong(query.generation());
    out.writeLong(query.dueAtMs());
  }

  /** Null: the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case CONTINUOUS_QUERY_SET ->
          new MetadataRecord.ContinuousQuerySet(
              new ContinuousQuery(
                  FieldBytes.readText(in),
                  FieldBytes.readText(in),
                  FieldBytes.readText(in),
                  FieldBytes.readText(in),
                  in.readLong(),
                  in.readLong(),
                  in.readLong(),
                  in.readBoolean(),
                  in.readLong(),
                  in.readLong()));
      case CONTINUOUS_QUERY_GONE -> new MetadataRecord.ContinuousQueryGone(FieldBytes.readText(in));
      case CONTINUOUS_QUERY_DUE ->
          new MetadataRecord.ContinuousQueryDue(FieldBytes.readText(in), in.readLong());
      case CONTINUOUS_QUERY_PROGRESS_SET ->
          new MetadataRecord.ContinuousQueryProgressSet(
              FieldBytes.readText(in), QueryProgress.read(in));
      case CONTINUOUS_QUERY_STATE_SET ->
          new MetadataRecord.ContinuousQueryProgressSet(
              FieldBytes.readText(in), QueryProgress.read(in).with(ResultStateBytes.read(in)));
      default -> null;
    };
  }
}
