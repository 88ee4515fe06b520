package io.sluice.datanode.write;

import io.sluice.sql.expression.Literal;
import java.util.List;

/**
 * A row whose values have no types yet: from SQL, or sent as texts.
 *
 * @param measurements valid names, in the schema's notation
 * @param values one per measurement
 */
public record UntypedRow(
    String device, boolean aligned, long timeMs, List<String> measurements, List<Literal> values) {

  /** A row of values that a client sent as texts. */
  public static UntypedRow ofTexts(
      String device, boolean aligned, long timeMs, List<String> measurements, List<String> texts) {
    return new UntypedRow(
        device,
        aligned,
        timeMs,
        measurements,
        texts.stream()
            .map(text -> text == null ? new Literal.Null() : LiteralValue.ofText(text))
            .toList());
  }
}
