/** Finds the times at which series have changed, for continuous queries (ADR 82). */
package io.sluice.storage.change;
