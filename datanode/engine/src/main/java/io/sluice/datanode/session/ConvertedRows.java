package io.sluice.datanode.session;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.UntypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.expression.Literal;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.DateUtils;

/**
 * Writes the typed rows of one session, and repeats those that conflict with their series as rows
 * of constants. A client that has had a conflict usually has it in every write, so its later rows
 * are converted at once, which costs one log entry instead of three.
 */
final class ConvertedRows {
  private boolean conflicted;

  List<WriteOutcome> write(PointWriter writer, List<LogEntry.Row> rows) {
    if (conflicted && writer.allSeriesExist(rows)) {
      return writer.writeUntyped(rows.stream().map(ConvertedRows::untyped).toList());
    }
    List<WriteOutcome> outcomes = new ArrayList<>(writer.writeRows(rows));
    Set<String> conflicting = new HashSet<>();
    List<Integer> repeated = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      String device = rows.get(i).device();
      if (outcomes.get(i).code() == StatusCode.METADATA_ERROR) {
        conflicting.add(device);
        conflicted = true;
      }
      // Later rows of the device are repeated too, so that the last value of a timestamp wins.
      if (conflicting.contains(device) && !outcomes.get(i).worthRetrying()) {
        repeated.add(i);
      }
    }
    if (!repeated.isEmpty()) {
      List<WriteOutcome> converted =
          writer.writeUntyped(repeated.stream().map(i -> untyped(rows.get(i))).toList());
      for (int i = 0; i < repeated.size(); i++) {
        outcomes.set(repeated.get(i), converted.get(i));
      }
    }
    return outcomes;
  }

  static UntypedRow untyped(LogEntry.Row row) {
    return new UntypedRow(
        row.device(),
        row.aligned(),
        row.time(),
        row.columns().stream().map(SeriesSpec::measurement).toList(),
        IntStream.range(0, row.values().size())
            .mapToObj(i -> literal(row.columns().get(i).type(), row.values().get(i)))
            .toList(),
        null);
  }

  private static Literal literal(TSDataType type, Object value) {
    if (type == TSDataType.DATE) {
      return new Literal.Text(DateUtils.parseIntToLocalDate((Integer) value).toString());
    }
    if (value instanceof Boolean bool) {
      return new Literal.Bool(bool);
    }
    if (value instanceof Binary text) {
      String decoded = text.getStringValue(StandardCharsets.UTF_8);
      // Clients of IoTDB 1.x send a BLOB as TEXT, which then need not be valid UTF-8.
      boolean bytes =
          type == TSDataType.BLOB
              || !Arrays.equals(decoded.getBytes(StandardCharsets.UTF_8), text.getValues());
      return bytes ? new Literal.Blob(text.getValues()) : new Literal.Text(decoded);
    }
    if (value instanceof Long || value instanceof Integer) {
      return new Literal.Exact(((Number) value).longValue());
    }
    Number number = (Number) value;
    if (Double.compare(number.doubleValue(), -0.0) == 0) {
      return new Literal.Number("-0", true);
    }
    // From 2^53 on, the number may be another integer than the one that its sender wrote.
    boolean whole =
        number.doubleValue() == (double) number.longValue()
            && Math.abs(number.doubleValue()) < 0x1p53;
    return new Literal.Number(whole ? Long.toString(number.longValue()) : value.toString(), whole);
  }
}
