package io.sluice.common.value;

/**
 * Keeps spreadsheets from interpreting texts: they take {@code =1+1}, {@code -5} or {@code @x} for
 * a formula or a number. An apostrophe is put before such texts, and before texts that begin with
 * one, so that removing one always restores the text. Stateless.
 */
public final class SpreadsheetText {
  private static final String FORMULA_BEGINS = "=+-@\t\r";

  private SpreadsheetText() {}

  /** The text with an apostrophe where it needs one. */
  public static String guarded(String text) {
    return beginsFormula(text) ? "'" + text : text;
  }

  /** The text that {@link #guarded} was given. */
  public static String plain(String guarded) {
    return guarded.startsWith("'") && beginsFormula(guarded) ? guarded.substring(1) : guarded;
  }

  /** Whether a spreadsheet would evaluate the text as it is. */
  public static boolean isFormula(String text) {
    return !text.startsWith("'") && beginsFormula(text);
  }

  private static boolean beginsFormula(String text) {
    int at = 0;
    // LibreOffice drops NUL characters before it looks for a formula.
    while (at < text.length() && (text.charAt(at) == '\'' || text.charAt(at) == 0)) {
      at++;
    }
    return at < text.length() && FORMULA_BEGINS.indexOf(text.charAt(at)) >= 0;
  }
}
