/** Keeps the state of held series when a time range is deleted or restored (ADR 130). */
package io.sluice.datanode.range;
