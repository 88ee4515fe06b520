package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.csv.CsvRecord;
import io.sluice.cli.value.ValueText;
import io.sluice.common.value.CsvQuoting;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Tells IoTDB's export-data, which puts a backslash before commas and backslashes of texts, from
 * files with doubled quotes, such as our own: both have the same headers. IoTDB quotes every text
 * and no time; we quote what needs it, and the time too where a backslash could be misread.
 */
public final class EscapeSigns {
  private final CsvLayout layout;
  private final char separator;
  private boolean doubledQuotes;

  /** Texts stand in quotes that need none. */
  private boolean quotesTexts;

  /** A line is no record unless backslashes escape. */
  private boolean broken;

  /** The first text with a backslash, or null. */
  private String text;

  private long line;

  public EscapeSigns(CsvLayout layout, char separator) {
    this.layout = layout;
    this.separator = separator;
  }

  public void see(CsvRecord record) {
    if (record instanceof CsvRecord.Bad bad) {
      // A quote inside a text is not doubled there.
      broken |= !bad.isGarbled();
      return;
    }
    List<CsvField> fields = ((CsvRecord.Fields) record).fields();
    if (!layout.fits(fields)) {
      return;
    }
    doubledQuotes |= fields.get(layout.time()).quoted();
    for (CsvLayout.Column column : layout.columns()) {
      see(record.line(), CsvLayout.field(fields, column.field()), column.declared());
    }
  }

  private void see(long at, CsvField field, TSDataType declared) {
    if (field.text().isEmpty()) {
      return;
    }
    boolean isText = declared == TSDataType.TEXT || declared == TSDataType.STRING;
    boolean backslash = field.text().indexOf('\\') >= 0;
    if (!field.quoted()) {
      doubledQuotes |= backslash || (isText && !field.text().startsWith("root."));
      return;
    }
    quotesTexts |= !CsvQuoting.needsQuotes(field.text());
    doubledQuotes |= !isEscaped(field.text());
    if (backslash && text == null) {
      text = field.text();
      line = at;
    }
  }

  /** Whether every character that has to be escaped is, and no other. */
  private boolean isEscaped(String quoted) {
    for (int i = 0; i < quoted.length(); i++) {
      char c = quoted.charAt(i);
      if (c == separator || c == '\n' || c == '\r' || c == '"') {
        return false;
      }
      if (c == '\\') {
        i++;
        boolean known =
            i < quoted.length()
                && (quoted.charAt(i) == separator || "\\nr\"".indexOf(quoted.charAt(i)) >= 0);
        if (!known) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Whether a backslash escapes. To be asked after the last line.
   *
   * @throws BadLayoutException if nothing in the file says it, and it matters
   */
  public boolean found() throws BadLayoutException {
    if (doubledQuotes || (text == null && !broken)) {
      return false;
    }
    if (!broken && !quotesTexts) {
      throw new BadLayoutException(
          "line "
              + line
              + ": the backslash in "
              + ValueText.shown(text)
              + " is IoTDB's (--escapes true) or belongs to the text (--escapes false)");
    }
    return true;
  }
}
