/** The conversions of values that all protocols and the importer share. */
package io.sluice.common.value;
