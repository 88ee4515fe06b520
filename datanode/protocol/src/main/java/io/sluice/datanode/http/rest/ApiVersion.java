package io.sluice.datanode.http.rest;

/** A version of the REST API, with the JSON field names in which the versions differ. */
enum ApiVersion {
  V1("v1", "rowLimit", "columnNames", "dataTypes", "deviceId", "isAligned"),
  V2("v2", "row_limit", "column_names", "data_types", "device", "is_aligned");

  final String segment;
  final String rowLimit;
  final String columnNames;
  final String dataTypes;
  final String device;
  final String aligned;

  ApiVersion(
      String segment,
      String rowLimit,
      String columnNames,
      String dataTypes,
      String device,
      String aligned) {
    this.segment = segment;
    this.rowLimit = rowLimit;
    this.columnNames = columnNames;
    this.dataTypes = dataTypes;
    this.device = device;
    this.aligned = aligned;
  }
}
