package io.sluice.cli.dump;

/** The format of an exported file. */
public enum ExportFormat {
  CSV,
  PARQUET,
  TSFILE
}
