/**
 * The conversions of values that all protocols and the importer share, and the fields of binary
 * records.
 */
package io.sluice.common.value;
