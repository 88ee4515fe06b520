/** What the benchmarks have in common: named figures, their JSON form, and percentiles. */
package io.sluice.tools.figures;
