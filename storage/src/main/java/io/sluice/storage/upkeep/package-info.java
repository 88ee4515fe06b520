/** Builds, merges and deletes the rollups of a node in the background. */
package io.sluice.storage.upkeep;
