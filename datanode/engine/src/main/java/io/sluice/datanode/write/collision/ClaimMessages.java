package io.sluice.datanode.write.collision;

import io.sluice.common.rpc.ClaimedDevice;
import io.sluice.common.rpc.ClaimedRow;
import io.sluice.common.rpc.ClaimedValue;
import io.sluice.common.rpc.RowDecision;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.utils.Binary;

/** Converts rows and the decisions about them to and from the structs of {@code cluster.thrift}. */
final class ClaimMessages {
  private static final int TEXT_BYTES_MAX = 64;

  private ClaimMessages() {}

  /**
   * Converts the rows of one device.
   *
   * @param process is added to the numbers of messages, which each node counts on its own
   */
  static ClaimedDevice toWire(String region, List<? extends SentRow> rows, long process) {
    List<ClaimedRow> claimed = new ArrayList<>(rows.size());
    List<String> names = null;
    for (SentRow row : rows) {
      List<ClaimedValue> values = new ArrayList<>(row.names.size());
      for (int field = 0; field < row.names.size(); field++) {
        values.add(toWire(row.value(field)));
      }
      claimed.add(
          new ClaimedRow(
                  row.time,
                  row.droppedNanos,
                  row.origin.place().name(),
                  row.origin.spelling(),
                  row.origin.topic(),
                  row.origin.distinct(),
                  row.message == 0 ? 0 : process + row.message,
                  row.indexInMessage,
                  values)
              .setNames(row.names.equals(names) ? null : row.names));
      names = row.names;
    }
    return new ClaimedDevice(region, rows.get(0).device, claimed);
  }

  private static ClaimedValue toWire(Object value) {
    if (value instanceof Double number) {
      return ClaimedValue.real(number);
    } else if (value instanceof Long number) {
      return ClaimedValue.integer(number);
    }
    byte[] text =
        value instanceof Binary bytes
            ? bytes.getValues()
            : value.toString().getBytes(StandardCharsets.UTF_8);
    return text.length > TEXT_BYTES_MAX
        ? ClaimedValue.textHash(Origin.hash(text))
        : ClaimedValue.text(text);
  }

  static List<SentRow> fromWire(ClaimedDevice device) {
    List<SentRow> rows = new ArrayList<>(device.getRowsSize());
    List<String> names = List.of();
    for (ClaimedRow claimed : device.getRows()) {
      names = claimed.isSetNames() ? claimed.getNames() : names;
      SentRow row =
          SentRow.of(
              device.getDevice(),
              claimed.getTime(),
              claimed.getDroppedNanos(),
              names,
              claimed.getValues().stream().map(ClaimMessages::fromWire).toList(),
              new Origin(
                  Origin.Place.valueOf(claimed.getPlace()),
                  claimed.getSpelling(),
                  claimed.getTopic(),
                  claimed.isDistinct()));
      row.setMessage(claimed.getMessage(), claimed.getIndexInMessage());
      rows.add(row);
    }
    return rows;
  }

  private static Object fromWire(ClaimedValue value) {
    return switch (value.getSetField()) {
      case REAL, INTEGER -> value.getFieldValue();
      case TEXT -> new Binary(value.getText());
      case TEXT_HASH -> new Values.TextHash(value.getTextHash());
    };
  }

  /** Returns the decisions about those rows of a device that are not to be written as claimed. */
  static List<RowDecision> decisions(ClaimedDevice claimed, List<SentRow> decided) {
    List<RowDecision> decisions = new ArrayList<>(0);
    for (int i = 0; i < decided.size(); i++) {
      SentRow row = decided.get(i);
      if (row.collides() || row.time != claimed.getRows().get(i).getTime()) {
        decisions.add(
            new RowDecision(i, row.time, row.names.stream().filter(row::refuses).toList())
                .setCause(row.collides() ? row.firstRefusal().name() : null));
      }
    }
    return decisions;
  }

  /** Moves and refuses the rows of a device as its leader has decided. */
  static void apply(List<RowDecision> decisions, List<? extends SentRow> rows) {
    for (RowDecision decision : decisions) {
      SentRow row = rows.get(decision.getRow());
      row.time = decision.getTime();
      decision.getRefused().forEach(name -> row.refuse(name, Refusal.valueOf(decision.getCause())));
    }
  }
}
