package io.sluice.cli.dump;

/** The format of an exported file. */
public enum ExportFormat {
  CSV,
  PARQUET,
  TSFILE;

  /** Returns the format that the name of a file suggests. */
  public static ExportFormat ofFile(String name) {
    if (name.matches("(?is).*\\.(parquet|parq|pq)")) {
      return PARQUET;
    }
    return name.matches("(?is).*\\.tsfile") ? TSFILE : CSV;
  }
}
