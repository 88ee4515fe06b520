package io.sluice.sql.statement;

import io.sluice.sql.expression.Literal;
import java.util.List;

/**
 * INSERT INTO device(time, ...) [ALIGNED] VALUES (...), ....
 *
 * @param device without wildcards
 * @param measurements at least one, in the order of the text, without the time column; may hold
 *     duplicates
 * @param rows at least one, in the order of the text; each has one value per measurement
 * @param note a warning about an ambiguous time, or empty
 */
public record Insert(
    List<String> device, boolean aligned, List<String> measurements, List<Row> rows, String note)
    implements Statement {
  /**
   * One row.
   *
   * @param droppedNanos the part of its time that is finer than the precision
   * @param now whether it has no time or just {@code now()}, and so has the moment of the parse
   */
  public record Row(long timeMs, List<Literal> values, int droppedNanos, boolean now) {}
}
