package io.sluice.cli.value;

/** The base in which a column writes its integers. */
public enum Radix {
  DECIMAL,

  /** The header says so. */
  HEXADECIMAL,

  /** The values look hexadecimal, but nothing confirms it. */
  DOUBTFUL;

  /** Returns a value in decimal notation. */
  public String decimal(String text) throws BadValueException {
    try {
      return switch (this) {
        case DECIMAL -> text;
        case HEXADECIMAL ->
            Long.toUnsignedString(
                Long.parseUnsignedLong(text.strip().replaceFirst("^0[xX]", ""), 16));
        case DOUBTFUL ->
            throw new BadValueException(
                ValueText.shown(text)
                    + " is in a column that looks hexadecimal. If it is decimal, give it a --type");
      };
    } catch (NumberFormatException e) {
      throw new BadValueException("not a hexadecimal number: " + ValueText.shown(text));
    }
  }
}
