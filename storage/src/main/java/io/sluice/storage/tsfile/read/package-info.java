/**
 * Reading TsFiles, through caches ({@link io.sluice.storage.tsfile.read.SealedFileReader}) or one
 * open file at a time ({@link io.sluice.storage.tsfile.read.OpenTsFile}).
 *
 * <p>The path of a read: a file's index → the chunks of a series → page headers → the pages whose
 * times are wanted → arrays of primitives ({@link io.sluice.storage.point.PointBatch}).
 *
 * <p>{@link io.sluice.storage.tsfile.read.IndexWalk} enumerates the chunks of a file that another
 * program wrote, for which no checksum is known.
 *
 * <p>{@link io.sluice.storage.tsfile.read.FileKey} says which bytes a file must have; one that has
 * others is a {@link io.sluice.storage.tsfile.read.CorruptFileException}.
 */
package io.sluice.storage.tsfile.read;
