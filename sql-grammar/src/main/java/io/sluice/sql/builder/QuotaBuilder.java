package io.sluice.sql.builder;

import io.sluice.sql.expression.Attribute;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.QuotaStatement;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds the statements about space quotas. */
final class QuotaBuilder {
  private static final Pattern COUNT = Pattern.compile("0*[1-9][0-9]{0,17}");
  private static final Pattern SIZE = Pattern.compile("(" + COUNT + ")([MGTP])");

  private QuotaBuilder() {}

  static QuotaStatement set(SqlGrammar.SetSpaceQuotaContext context) {
    long devices = QuotaStatement.UNCHANGED;
    long series = QuotaStatement.UNCHANGED;
    long diskBytes = QuotaStatement.UNCHANGED;
    for (Attribute limit : Words.attributes(context.attribute())) {
      boolean unlimited = limit.value().equalsIgnoreCase("unlimited");
      switch (limit.name().toLowerCase(Locale.ROOT)) {
        case "devices" -> devices = unlimited ? QuotaStatement.UNLIMITED : count(limit);
        case "timeseries" -> series = unlimited ? QuotaStatement.UNLIMITED : count(limit);
        case "disk" -> diskBytes = unlimited ? QuotaStatement.UNLIMITED : bytes(limit.value());
        default ->
            throw ParseRefusal.semantic(
                "Unknown space quota %s. Use devices, timeseries or disk."
                    .formatted(ParseRefusal.shown(limit.name())));
      }
    }
    return new QuotaStatement.Set(databases(context.path()), devices, series, diskBytes);
  }

  static QuotaStatement show(SqlGrammar.ShowSpaceQuotaContext context) {
    return new QuotaStatement.Show(databases(context.path()));
  }

  private static List<String> databases(List<SqlGrammar.PathContext> paths) {
    return paths.stream().map(path -> String.join(".", Words.exact(path))).distinct().toList();
  }

  private static long count(Attribute limit) {
    if (!COUNT.matcher(limit.value()).matches()) {
      throw ParseRefusal.semantic(
          "The quota of %s must be a positive integer or 'unlimited'".formatted(limit.name()));
    }
    return Long.parseLong(limit.value());
  }

  private static long bytes(String text) {
    Matcher size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      throw ParseRefusal.semantic(
          "The disk quota must be 'unlimited' or a positive integer with the unit M, G, T or P, such as '100G'");
    }
    int unitBits = 20 + 10 * "MGTP".indexOf(size.group(2));
    BigInteger bytes = new BigInteger(size.group(1)).shiftLeft(unitBits);
    return bytes.min(BigInteger.valueOf(QuotaStatement.UNLIMITED)).longValueExact();
  }
}
