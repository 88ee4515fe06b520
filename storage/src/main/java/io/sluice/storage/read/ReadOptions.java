package io.sluice.storage.read;

/**
 * How large the blocks are that readers return, whichever limit is reached first, and how much a
 * scan holds.
 *
 * @param blockRowsMax rows in one block at most
 * @param blockBytesMax about as many bytes in one block; a single row may be larger
 * @param openColumnsMax series that a scan keeps a reader and a decoded page for; one of more
 *     series reads them one after another for each block
 * @param wideBytesMax about as many bytes of points such a scan gathers for one block, or a few
 *     rows of so many series that this is too little
 */
public record ReadOptions(
    int blockRowsMax, int blockBytesMax, int openColumnsMax, int wideBytesMax) {
  public static final ReadOptions DEFAULT = new ReadOptions(4_096, 2 << 20);

  /** Threads that read for one query at a time, and regions that it has open between its blocks. */
  public static final int READERS_MAX = 5;

  private static final int OPEN_COLUMNS_MAX = 64;
  private static final int WIDE_BYTES_MAX = 8 << 20;

  public ReadOptions {
    if (blockRowsMax < 1 || blockBytesMax < 1 || openColumnsMax < 1 || wideBytesMax < 1) {
      throw new IllegalArgumentException(
          "%d rows, %d bytes, %d columns, %d bytes"
              .formatted(blockRowsMax, blockBytesMax, openColumnsMax, wideBytesMax));
    }
  }

  public ReadOptions(int blockRowsMax, int blockBytesMax) {
    this(blockRowsMax, blockBytesMax, OPEN_COLUMNS_MAX, WIDE_BYTES_MAX);
  }
}
