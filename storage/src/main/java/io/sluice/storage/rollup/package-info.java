/**
 * Rollups: local files that tell which series a group of TsFiles has, with statistics for each
 * quarter of an hour. They are a cache (ADR 104). See {@code docs/formats/rollups.md}.
 */
package io.sluice.storage.rollup;
