package io.sluice.storage.tsfile.read;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.zip.GZIPInputStream;
import org.apache.tsfile.compress.IUnCompressor;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.tukaani.xz.XZInputStream;

/**
 * Decompresses untrusted bytes. The TsFile library cannot be used directly for that: its Snappy
 * codec writes past the end of the output, and its GZIP and LZMA2 codecs inflate without a limit.
 */
public final class Decompression {
  /** The TsFile library writes LZMA2 with a dictionary of 8 MB. */
  private static final int LZMA2_MEMORY_KB_MAX = 16 << 10;

  /** Idle contexts of ZSTD. Creating one takes longer than decompressing a page. */
  private static final Queue<ZstdDecompressCtx> CONTEXTS = new ArrayBlockingQueue<>(8);

  private Decompression() {}

  /**
   * Decompresses into an array and returns the number of bytes written.
   *
   * @throws IOException if the input is malformed or does not fit
   */
  public static int into(byte[] plain, CompressionType type, byte[] packed) throws IOException {
    IUnCompressor codec = IUnCompressor.getUnCompressor(type);
    try {
      if (type == CompressionType.ZSTD) {
        return zstd(plain, packed);
      }
      if (type == CompressionType.GZIP) {
        return into(plain, new GZIPInputStream(new ByteArrayInputStream(packed)));
      }
      if (type == CompressionType.LZMA2) {
        return into(
            plain, new XZInputStream(new ByteArrayInputStream(packed), LZMA2_MEMORY_KB_MAX));
      }
      if (type == CompressionType.SNAPPY) {
        int length = codec.getUncompressedLength(packed, 0, packed.length);
        if (length < 0 || length > plain.length) {
          throw longerThan(plain);
        }
      }
      return codec.uncompress(packed, 0, packed.length, plain, 0);
    } catch (RuntimeException e) {
      throw new IOException("the bytes are not compressed with " + type, e);
    }
  }

  private static int zstd(byte[] plain, byte[] packed) {
    ZstdDecompressCtx context =
        Objects.requireNonNullElseGet(CONTEXTS.poll(), ZstdDecompressCtx::new);
    try {
      return context.decompress(plain, packed);
    } finally {
      if (!CONTEXTS.offer(context)) {
        context.close();
      }
    }
  }

  private static int into(byte[] plain, InputStream stream) throws IOException {
    try (stream) {
      int length = stream.readNBytes(plain, 0, plain.length);
      if (stream.read() >= 0) {
        throw longerThan(plain);
      }
      return length;
    }
  }

  private static IOException longerThan(byte[] plain) {
    return new IOException("the content has more than the declared " + plain.length + " bytes");
  }
}
