package io.sluice.datanode.write;

import io.sluice.sql.expression.Literal;
import java.time.ZoneId;
import java.util.List;

/**
 * A row whose values have no types yet: from SQL, or sent as texts.
 *
 * @param measurements valid names, in the schema's notation
 * @param values one per measurement
 * @param zone of timestamps that are written as text; null to reject such texts
 */
public record UntypedRow(
    String device,
    boolean aligned,
    long timeMs,
    List<String> measurements,
    List<Literal> values,
    ZoneId zone) {

  /** A row of values that a client sent as texts. */
  public static UntypedRow ofTexts(
      String device,
      boolean aligned,
      long timeMs,
      List<String> measurements,
      List<String> texts,
      ZoneId zone) {
    return new UntypedRow(
        device,
        aligned,
        timeMs,
        measurements,
        texts.stream()
            .<Literal>map(text -> text == null ? new Literal.Null() : new Literal.Untyped(text))
            .toList(),
        zone);
  }
}
