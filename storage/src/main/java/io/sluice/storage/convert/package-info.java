/**
 * Reconciles data types at a region's leader, before an entry is logged (ADR 85). The log therefore
 * has only points of the types that their series have at that index.
 */
package io.sluice.storage.convert;
