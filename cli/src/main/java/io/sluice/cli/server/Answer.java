package io.sluice.cli.server;

/** What a statement that succeeded gives. */
public sealed interface Answer {
  /** It has no rows by its nature. The note is the text of the status, and mostly empty. */
  record Done(String note) implements Answer {}

  /** Its rows, to be closed by who reads them. */
  record Rows(String note, ResultRows rows) implements Answer {}
}
