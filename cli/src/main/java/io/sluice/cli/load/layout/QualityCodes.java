package io.sluice.cli.load.layout;

import io.sluice.cli.value.BadValueException;
import io.sluice.cli.value.ValueText;
import io.sluice.common.value.Quality;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the qualities of one file into those of {@link Quality}. The number 0 is bad in OPC DA
 * and good in OPC UA, so the whole file must be seen before its numbers are read.
 */
public final class QualityCodes {
  private static final Pattern NUMBER =
      Pattern.compile("(-?\\d{1,10})(?:[.,]0+)?|0x([0-9a-f]{1,8})");
  private static final Pattern GOOD = Pattern.compile("good.*|ok|gut");
  private static final Pattern BAD = Pattern.compile("(?:bad|error).*|schlecht");
  private static final Pattern STALE =
      Pattern.compile("stale|uncertain.*(?:last.?usable|last.?known|initial).*");
  private static final Pattern UNCERTAIN = Pattern.compile("uncertain.*|questionable|doubtful");

  /** Smaller numbers mean different things to different programs. */
  private static final int STATUS_CODE_MIN = 1_024;

  /** OPC DA's good codes end with "local override, constant". */
  private static final int GOOD_MAX = 219;

  /** The number or word that means good; null while that is open. */
  private String good;

  private boolean hasGoodCode;
  private boolean hasStatusCode;
  private Cell firstNumber;
  private Cell firstOther;

  private record Cell(long line, String title, String text) {}

  /** Creates the codes of a file, with the text that the user has declared good, or null. */
  QualityCodes(String good) {
    this.good = good;
  }

  /** Returns whether a text is a number or a word that a quality can have. */
  static boolean isCode(String text) {
    return isWord(text) || number(text).isPresent();
  }

  static boolean isWord(String text) {
    return word(text).isPresent();
  }

  private static OptionalInt word(String text) {
    String plain = Titles.plain(text);
    if (GOOD.matcher(plain).matches()) {
      return OptionalInt.of(Quality.GOOD);
    } else if (BAD.matcher(plain).matches()) {
      return OptionalInt.of(Quality.BAD);
    } else if (STALE.matcher(plain).matches()) {
      return OptionalInt.of(Quality.STALE);
    }
    return UNCERTAIN.matcher(plain).matches()
        ? OptionalInt.of(Quality.UNCERTAIN)
        : OptionalInt.empty();
  }

  /** Returns the 32 bits of a signed, unsigned or hexadecimal number. */
  private static OptionalInt number(String text) {
    Matcher number = NUMBER.matcher(Titles.plain(text));
    if (!number.matches()) {
      return OptionalInt.empty();
    }
    long value =
        number.group(1) != null
            ? Long.parseLong(number.group(1))
            : Long.parseLong(number.group(2), 16);
    return value < Integer.MIN_VALUE || value > 0xFFFF_FFFFL
        ? OptionalInt.empty()
        : OptionalInt.of((int) value);
  }

  /** Looks at a cell that is not blank. */
  void see(long line, String title, String text) {
    OptionalInt number = number(text);
    if (number.isPresent()) {
      int code = number.getAsInt();
      hasGoodCode |= code >= Quality.GOOD && code <= GOOD_MAX;
      // The two highest bits are the severity, and the next two are reserved.
      hasStatusCode |= code >>> 30 != 0 && (code >>> 28) % 4 == 0;
      firstNumber = firstNumber == null ? new Cell(line, title, text) : firstNumber;
    } else if (firstOther == null && !isWord(text) && !ValueText.isPlaceholder(text)) {
      firstOther = new Cell(line, title, text);
    }
  }

  /**
   * Decides what the numbers mean. To be called after the last line.
   *
   * @throws BadLayoutException if the file does not show that
   */
  void decide() throws BadLayoutException {
    if (good != null) {
      return;
    } else if (firstOther != null) {
      throw unclear(firstOther);
    } else if (hasGoodCode || firstNumber == null) {
      good = Integer.toString(Quality.GOOD);
    } else if (hasStatusCode) {
      good = "0";
    } else if (Titles.isValidity(firstNumber.title)) {
      good = "1";
    } else {
      throw unclear(firstNumber);
    }
  }

  private static BadLayoutException unclear(Cell cell) {
    return new BadLayoutException(
        ("line %d, column %s: the file does not show whether the quality %s is good. Name the good one,"
                + " as in --good-quality 192 for OPC DA or --good-quality 0 for OPC UA."
                + " To import the column as values, pass --type %s=INT64 or another type")
            .formatted(cell.line, cell.title, ValueText.shown(cell.text), cell.title));
  }

  /**
   * Returns the quality of a cell that is not blank.
   *
   * @throws BadValueException if it is a placeholder for a missing quality
   */
  public int read(String text) throws BadValueException {
    OptionalInt number = number(text);
    OptionalInt goodNumber = number(good);
    if (number.isPresent() ? number.equals(goodNumber) : text.strip().equalsIgnoreCase(good)) {
      return Quality.GOOD;
    } else if (number.isEmpty()) {
      return ValueText.isPlaceholder(text) ? readStored(text) : word(text).orElse(Quality.BAD);
    }
    int code = number.getAsInt();
    boolean keepsMeaning =
        goodNumber.orElse(0) == Quality.GOOD || code < 0 || code >= STATUS_CODE_MIN;
    return keepsMeaning ? code : Quality.BAD;
  }

  /** Returns the quality of a cell in a column {@code NAME@quality}, which has Sluice's numbers. */
  public static int readStored(String text) throws BadValueException {
    OptionalInt number = number(text);
    return (number.isPresent() ? number : word(text))
        .orElseThrow(() -> new BadValueException("not a quality: " + ValueText.shown(text)));
  }
}
