package io.sluice.cli.value;

/** One way to read the times of a file. */
public interface TimeReading {
  /**
   * A time in the server's unit.
   *
   * @param second differs from {@code first} if clocks showed the time twice
   * @param skipped whether clocks jumped over the time
   * @param residue 0 unless the text is finer than the server's unit. It tells apart the times that
   *     get one timestamp.
   */
  record Moment(long first, long second, boolean skipped, long residue) {
    static Moment at(long time, long residue) {
      return new Moment(time, time, /* skipped= */ false, residue);
    }
  }

  /**
   * Reads a time.
   *
   * @throws BadValueException if the text is no time of this kind
   */
  Moment moment(String text) throws BadValueException;

  /** Returns the first timestamp that a text can mean. */
  default long read(String text) throws BadValueException {
    return moment(text).first();
  }
}
