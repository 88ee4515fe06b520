package io.sluice.storage.tsfile.write;

import com.github.luben.zstd.ZstdCompressCtx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.apache.tsfile.compress.ICompressor;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Compresses the pages of one new file. Not thread-safe. */
final class PageCompressor implements AutoCloseable {
  /** What ZSTD looks for. Its higher levels gain little for many times the CPU time. */
  enum Search {
    /** Frequent bytes and long runs, as differences have them. */
    RUNS(1),

    /** Single values that repeat. */
    VALUES(3);

    private final int level;

    Search(int level) {
      this.level = level;
    }
  }

  private static final int LZMA2_DICTIONARY_BYTES = 64 << 10;

  /** Holds native memory. It is null until a page needs it. */
  private ZstdCompressCtx zstd;

  /** The library offers only the highest level of ZSTD, which is too slow for all pages. */
  byte[] zstd(PageBytes encoded, Search search) {
    if (zstd == null) {
      zstd = new ZstdCompressCtx();
    }
    return zstd.setLevel(search.level).compress(Arrays.copyOf(encoded.array(), encoded.length()));
  }

  /** Compresses a page as the definition of its series requests. */
  static byte[] compress(PageBytes encoded, CompressionType compression) throws IOException {
    if (compression == CompressionType.UNCOMPRESSED) {
      return Arrays.copyOf(encoded.array(), encoded.length());
    }
    if (compression == CompressionType.LZMA2) {
      return lzma2(encoded);
    }
    ICompressor compressor = ICompressor.getCompressor(compression);
    if (compression == CompressionType.GZIP) {
      return compressor.compress(encoded.array(), 0, encoded.length());
    }
    byte[] room = new byte[compressor.getMaxBytesForCompression(encoded.length())];
    return Arrays.copyOf(room, compressor.compress(encoded.array(), 0, encoded.length(), room));
  }

  /** The library's compressor needs 93 MB of heap for any page, because of its dictionary. */
  private static byte[] lzma2(PageBytes encoded) throws IOException {
    var options = new LZMA2Options();
    options.setDictSize(LZMA2_DICTIONARY_BYTES);
    var packed = new ByteArrayOutputStream();
    try (var out = new XZOutputStream(packed, options)) {
      out.write(encoded.array(), 0, encoded.length());
    }
    return packed.toByteArray();
  }

  @Override
  public void close() {
    if (zstd != null) {
      zstd.close();
    }
  }
}
