package io.sluice.datanode.query.plan;

/** The order of the columns that a wildcard selects: {@code wildcard_column_order}. */
public enum ColumnOrder {
  /** The order of IoTDB, which follows from the hash codes of the names. */
  IOTDB,

  /** By device, then by measurement, as in version 0.1.0. */
  NAME
}
