package io.sluice.sql.builder;

import io.sluice.common.time.DurationSyntax;
import io.sluice.common.time.TimeBase;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.time.DurationText;
import java.time.Duration;
import java.util.List;

/**
 * Reads the length of a TTL. A number without a unit counts milliseconds. It is rejected if it
 * looks like a number of days or seconds, because such a TTL would remove nearly all points.
 */
final class TtlText {
  private static final long HOUR_MS = Duration.ofHours(1).toMillis();
  private static final long DAY_SECONDS = Duration.ofDays(1).toSeconds();

  private TtlText() {}

  /** Returns the milliseconds of a number or a duration. */
  static long milliseconds(String text) {
    boolean hasUnit = !isNumber(text);
    long ttlMs = DurationText.shift(0, false, hasUnit ? text : text + "ms", TimeBase.UTC_MS);
    if (ttlMs <= 0) {
      throw ParseRefusal.semantic("TTL must be more than 0 ms");
    }
    boolean looksLikeSeconds = ttlMs % DAY_SECONDS == 0 && ttlMs % HOUR_MS != 0;
    if (!hasUnit && (ttlMs < HOUR_MS || looksLikeSeconds)) {
      throw ParseRefusal.semantic(
          "A TTL of %1$d without a unit would remove the points that are older than %1$d milliseconds. Write the unit, as in %2$dd for days, %1$ds for seconds or %1$dms for milliseconds. Nothing was changed."
              .formatted(ttlMs, looksLikeSeconds ? ttlMs / DAY_SECONDS : ttlMs));
    }
    return ttlMs;
  }

  /** Returns the attributes of a database with its TTL in milliseconds. */
  static List<Attribute> resolved(List<Attribute> attributes) {
    return attributes.stream()
        .map(attribute -> isTtl(attribute) ? resolved(attribute) : attribute)
        .toList();
  }

  /** Any other value is rejected when the statement runs. */
  private static boolean isTtl(Attribute attribute) {
    String value = attribute.value();
    return attribute.name().equalsIgnoreCase("TTL")
        && (isNumber(value) || DurationSyntax.parts(value).isPresent());
  }

  private static Attribute resolved(Attribute ttl) {
    return new Attribute(ttl.name(), Long.toString(milliseconds(ttl.value())));
  }

  private static boolean isNumber(String text) {
    return text.matches("\\d+");
  }
}
