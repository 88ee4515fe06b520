package io.sluice.sql.builder;

import io.sluice.common.time.DurationSyntax;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.grammar.SqlGrammar.InsertColumnContext;
import io.sluice.sql.grammar.SqlGrammar.LiteralContext;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.Insert;
import io.sluice.sql.time.TimeContext;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/**
 * Rows of an INSERT, collected one by one while the parser reads. Time may be any of the columns;
 * where there is none, a single row gets the moment of the parse.
 */
public final class InsertRows {
  private static final Literal NULL = new Literal.Null();
  private static final Literal TRUE = new Literal.Bool(true);
  private static final Literal FALSE = new Literal.Bool(false);
  private static final int NO_TIME = -1;
  private static final Pattern FRACTION = Pattern.compile(":\\d+\\.(\\d+)");

  private final TimeContext moment;
  private final List<String> measurements = new ArrayList<>();
  private final List<Insert.Row> rows = new ArrayList<>();
  private final int timeIndex;
  private String note = "";

  public InsertRows(SqlGrammar.InsertColumnsContext columns, TimeContext moment) {
    this.moment = moment;
    int time = NO_TIME;
    int at = 0;
    for (InsertColumnContext column : columns.insertColumn()) {
      if (column.identifier() != null && !isTime(column.identifier())) {
        measurements.add(Words.node(column.identifier()));
      } else if (time == NO_TIME) {
        time = at;
      } else {
        throw refused(column, "One row should only have one time value");
      }
      at++;
    }
    if (measurements.isEmpty()) {
      throw refused(columns, "InsertStatement should contain at least one measurement");
    }
    timeIndex = time;
  }

  /** IoTDB's grammar has no such columns. */
  private static ParseRefusal refused(ParserRuleContext columns, String why) {
    Token start = columns.getStart();
    return ParseRefusal.syntax(start.getLine(), start.getCharPositionInLine(), why);
  }

  /** Whether it names the time column, with or without back-quotes. */
  static boolean isTime(SqlGrammar.IdentifierContext identifier) {
    String name = Words.name(identifier);
    return name.equalsIgnoreCase("time") || name.equalsIgnoreCase("timestamp");
  }

  public void add(SqlGrammar.InsertRowContext row) {
    List<LiteralContext> literals = row.literal();
    int columns = measurements.size() + (timeIndex == NO_TIME ? 0 : 1);
    if (literals.size() != columns) {
      int others = columns - measurements.size();
      throw ParseRefusal.semantic(
          "row %d: the measurementList's size %d is not consistent with the valueList's size %d"
              .formatted(
                  rows.size() + 1, measurements.size(), Math.max(0, literals.size() - others)));
    }
    if (timeIndex == NO_TIME && !rows.isEmpty()) {
      throw ParseRefusal.semantic("need timestamps when insert multi rows");
    }
    long timeMs = timeIndex == NO_TIME ? moment.now() : time(literals.get(timeIndex));
    Literal[] values = new Literal[measurements.size()];
    int next = 0;
    for (int i = 0; i < columns; i++) {
      if (i != timeIndex) {
        values[next++] = literal(literals.get(i));
      }
    }
    LiteralContext time = timeIndex == NO_TIME ? null : literals.get(timeIndex);
    rows.add(new Insert.Row(timeMs, List.of(values), droppedNanos(time), isNow(time)));
  }

  private static boolean isNow(LiteralContext time) {
    return time == null
        || (time instanceof SqlGrammar.TimeLiteralContext literal
            && literal.DATETIME() == null
            && literal.DURATION().isEmpty());
  }

  /** Adds up what the date and the durations of a valid time lose to the precision. */
  private int droppedNanos(LiteralContext time) {
    if (time == null || time instanceof SqlGrammar.NumberLiteralContext) {
      return 0;
    }
    int tickNanos = moment.base().precision().instant(1).getNano();
    Matcher fraction = FRACTION.matcher(time.getText());
    int dropped =
        fraction.find()
            ? Integer.parseInt((fraction.group(1) + "00000000").substring(0, 9)) % tickNanos
            : 0;
    if (time instanceof SqlGrammar.TimeLiteralContext literal) {
      for (int i = 0; i < literal.DURATION().size(); i++) {
        int sign = literal.sign(i).MINUS() == null ? 1 : -1;
        for (DurationSyntax.Part part :
            DurationSyntax.parts(literal.DURATION(i).getText()).orElseThrow()) {
          dropped += part.varies() ? 0 : sign * (part.length().getNano() % tickNanos);
        }
      }
    }
    return dropped;
  }

  Insert insert(List<String> device, boolean aligned) {
    return new Insert(device, aligned, List.copyOf(measurements), List.copyOf(rows), note);
  }

  private long time(LiteralContext context) {
    Literal literal = literal(context);
    if (literal instanceof Literal.Time time) {
      return time.epochMs();
    }
    if (literal instanceof Literal.Number number && number.whole()) {
      return Moments.wholeNumber(number.text());
    }
    if (literal instanceof Literal.Text date) {
      return date(date.value());
    }
    throw ParseRefusal.semantic(
        ParseRefusal.textOf(context) + " is not a timestamp. Use an integer, a date or now().");
  }

  private Literal literal(LiteralContext context) {
    if (context instanceof SqlGrammar.NumberLiteralContext number) {
      return number(number);
    }
    if (context instanceof SqlGrammar.StringLiteralContext text) {
      return new Literal.Text(Words.unquoted(text.getText()));
    }
    if (context instanceof SqlGrammar.TimeLiteralContext time) {
      return time(time);
    }
    if (context instanceof SqlGrammar.BlobLiteralContext blob) {
      return blob(blob.getText());
    }
    if (context instanceof SqlGrammar.TrueLiteralContext) {
      return TRUE;
    }
    return context instanceof SqlGrammar.FalseLiteralContext ? FALSE : NULL;
  }

  private static Literal number(SqlGrammar.NumberLiteralContext context) {
    String sign = context.MINUS() == null ? "" : "-";
    if (context.number() == null) {
      return new Literal.Number("NaN", false);
    }
    return new Literal.Number(
        sign + context.number().getText(),
        context.number().INT() != null && context.number().DOT() == null);
  }

  private Literal time(SqlGrammar.TimeLiteralContext context) {
    long start = context.DATETIME() == null ? moment.now() : date(context.DATETIME().getText());
    return new Literal.Time(
        moment.shift(start, context.sign(), context.DURATION()), ParseRefusal.textOf(context));
  }

  private long date(String text) {
    return moment.dateOfRow(text, warning -> note = warning);
  }

  static Literal blob(String text) {
    String digits = text.substring(2, text.length() - 1);
    if (digits.length() % 2 != 0) {
      throw ParseRefusal.semantic(
          ParseRefusal.shown(text) + " has an odd number of digits: a byte has two");
    }
    return new Literal.Blob(HexFormat.of().parseHex(digits));
  }
}
