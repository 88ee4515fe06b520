/**
 * The compact encoding of rows that a pipe streams. A {@link io.sluice.common.sync.rows.RowEncoder}
 * and a {@link io.sluice.common.sync.rows.RowDecoder} belong to one connection. Both learn from
 * every {@link io.sluice.common.sync.rows.RowBatch}, so a batch costs little more than what could
 * not be predicted from the earlier ones.
 *
 * <p>The two ends run the same code. Each {@code code} method takes the value to write and returns
 * the value that was written or read; when decoding, it ignores the argument. The models therefore
 * cannot differ between the ends. {@code docs/formats/rows.md} describes the format.
 *
 * <p>This package performs no I/O and knows nothing about frames.
 */
package io.sluice.common.sync.rows;
