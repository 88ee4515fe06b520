/**
 * Decides which series a continuous query reads, which windows it computes, and which results it
 * stores (ADR 82). It has no input, output or clock, and learns about rows only through {@link
 * io.sluice.datanode.continuous.core.SourceFacts} and the lookups of a lineage.
 */
package io.sluice.datanode.continuous.core;
