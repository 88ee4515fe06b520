package io.sluice.datanode.statement;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.UntypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.statement.Insert;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Converts INSERT statements to rows. Those of one call are written together. */
final class InsertStatements {
  private InsertStatements() {}

  /** Returns when all rows are written. */
  static void write(Insert insert, PointWriter writer, ZoneId zone) throws StatusException {
    check(insert);
    for (WriteOutcome outcome : writer.writeUntyped(rows(insert, zone))) {
      outcome.orThrow();
    }
  }

  /**
   * Writes several statements, each of which was {@link #check checked}.
   *
   * @return for each statement the outcome of its first refused row, DONE if there is none
   */
  static List<WriteOutcome> write(List<Insert> inserts, PointWriter writer, ZoneId zone) {
    List<UntypedRow> rows = new ArrayList<>();
    for (Insert insert : inserts) {
      rows.addAll(rows(insert, zone));
    }
    List<WriteOutcome> written = writer.writeUntyped(rows);
    List<WriteOutcome> outcomes = new ArrayList<>(inserts.size());
    int next = 0;
    for (Insert insert : inserts) {
      WriteOutcome worst = WriteOutcome.DONE;
      for (int i = 0; i < insert.rows().size(); i++) {
        WriteOutcome outcome = written.get(next++);
        worst = worst.done() ? outcome : worst;
      }
      outcomes.add(
          worst.done() ? new WriteOutcome(StatusCode.SUCCESS, insert.note(), false) : worst);
    }
    return outcomes;
  }

  static void check(Insert insert) throws StatusException {
    Set<String> seen = new HashSet<>();
    for (String measurement : insert.measurements()) {
      if (!seen.add(measurement)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR, "Insertion contains duplicated measurement: " + measurement);
      }
    }
  }

  private static List<UntypedRow> rows(Insert insert, ZoneId zone) {
    String device = String.join(".", insert.device());
    return insert.rows().stream()
        .map(
            row ->
                new UntypedRow(
                    device,
                    insert.aligned(),
                    row.timeMs(),
                    insert.measurements(),
                    row.values(),
                    zone))
        .toList();
  }
}
