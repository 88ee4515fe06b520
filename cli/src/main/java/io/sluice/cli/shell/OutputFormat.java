package io.sluice.cli.shell;

/** How the rows of a result are printed. */
public enum OutputFormat {
  /** A table for people, followed by the number of rows and the time taken. */
  TABLE,
  /** A header line, and one line for each row. */
  CSV,
  /** An array with one object for each row. */
  JSON
}
