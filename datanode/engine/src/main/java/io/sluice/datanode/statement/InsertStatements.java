package io.sluice.datanode.statement;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.UntypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.Origin;
import io.sluice.datanode.write.collision.Permit;
import io.sluice.datanode.write.collision.SentRow;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.statement.Insert;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tsfile.utils.Binary;

/** Converts INSERT statements to rows. Those of one call are written together. */
final class InsertStatements {
  private InsertStatements() {}

  /** Returns when all rows are written. */
  static void write(Insert insert, PointWriter writer, ZoneId zone) throws StatusException {
    check(insert);
    write(List.of(insert), writer, zone).get(0).orThrow();
  }

  /**
   * Writes several statements, each of which was {@link #check checked}.
   *
   * @return for each statement the outcome of its first refused row, DONE if there is none
   */
  static List<WriteOutcome> write(List<Insert> inserts, PointWriter writer, ZoneId zone) {
    List<WriteOutcome> written = writeRows(inserts, writer, zone);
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

  /** Returns an outcome for each row. */
  private static List<WriteOutcome> writeRows(
      List<Insert> inserts, PointWriter writer, ZoneId zone) {
    List<UntypedRow> rows = new ArrayList<>();
    // By the index of the row. A statement with exact times replaces what it names.
    Map<Integer, SentRow> checked = new LinkedHashMap<>();
    for (Insert insert : inserts) {
      String device = String.join(".", insert.device());
      boolean exact = insert.rows().stream().noneMatch(row -> row.now() || row.droppedNanos() != 0);
      for (Insert.Row row : insert.rows()) {
        if (!exact) {
          checked.put(rows.size(), sent(device, insert.measurements(), row));
        }
        rows.add(
            new UntypedRow(
                device, insert.aligned(), row.timeMs(), insert.measurements(), row.values(), zone));
      }
    }
    if (checked.isEmpty()) {
      return writer.writeUntyped(rows);
    }
    try (Permit unused =
        writer.admit(SentRow.byDevice(List.copyOf(checked.values())), Collisions.AUTHORIZED)) {
      checked.forEach((index, row) -> rows.set(index, admitted(rows.get(index), row)));
      List<WriteOutcome> outcomes = new ArrayList<>(writer.writeUntyped(rows));
      checked.forEach(
          (index, row) -> {
            if (row.collides() && outcomes.get(index).done()) {
              outcomes.set(index, WriteOutcome.collision(row, writer.precision()));
            }
          });
      return outcomes;
    } catch (StatusException e) {
      return Collections.nCopies(rows.size(), WriteOutcome.refused(e));
    }
  }

  private static SentRow sent(String device, List<String> measurements, Insert.Row row) {
    return SentRow.of(
        device,
        row.timeMs(),
        row.droppedNanos(),
        measurements,
        row.values().stream().map(InsertStatements::value).toList(),
        row.now() ? Origin.UNTIMED : Origin.NAMED);
  }

  private static Object value(Literal literal) {
    if (literal instanceof Literal.Number number) {
      return number.text();
    } else if (literal instanceof Literal.Text text) {
      return text.value();
    } else if (literal instanceof Literal.Bool bool) {
      return bool.value();
    } else if (literal instanceof Literal.Time time) {
      return time.epochMs();
    }
    return literal instanceof Literal.Blob blob ? new Binary(blob.bytes()) : null;
  }

  private static UntypedRow admitted(UntypedRow row, SentRow decided) {
    List<String> names = row.measurements();
    return new UntypedRow(
        row.device(),
        row.aligned(),
        decided.time(),
        decided.accepted(names, names),
        decided.accepted(names, row.values()),
        row.zone());
  }
}
