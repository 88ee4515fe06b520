/**
 * The conversions of values that all protocols and the importer share, and the fields of binary
 * records and CSV files.
 */
package io.sluice.common.value;
