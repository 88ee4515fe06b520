package io.sluice.storage.tsfile.read;

/**
 * Limits of the caches for sealed files.
 *
 * @param indexBytesMax heap for index entries of devices
 * @param layoutBytesMax heap for the positions of pages
 * @param pageBytesMax heap for decoded pages
 * @param openFilesMax files kept open; more are open only while more threads read
 * @param verify whether bytes are compared with a checksum before they are interpreted; without it
 *     the library may allocate whatever lengths a corrupt file says
 */
public record ReadCacheOptions(
    long indexBytesMax, long layoutBytesMax, long pageBytesMax, int openFilesMax, boolean verify) {
  public static final ReadCacheOptions DEFAULT =
      new ReadCacheOptions(16L << 20, 8L << 20, 32L << 20, 500, true);
}
