package io.sluice.sync.sender.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.frame.ContentPacking;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.FrameLimits;
import io.sluice.sync.sender.config.SinkTerms;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/**
 * Cuts one file into chunks from an offset on: their checksums, computed from the page cache, and
 * what they are packed into where that is smaller. Owned by one stream.
 */
final class ChunkSource {
  /** The size of a chunk on a fast link. */
  static final int CHUNK_BYTES = 256 << 10;

  /** Under a limit chunks are smaller, so that bytes flow rather than come in bursts. */
  private static final int CHUNK_BYTES_MIN = 4 << 10;

  private static final int CHUNKS_PER_SECOND = 4;

  /** A chunk that is to be compressed is this many times as long: short ones compress badly. */
  private static final int PACKED_LENGTH_TIMES = 8;

  /**
   * A chunk that is held in memory is no longer, unless the line takes it within {@link #QUICK_MS}:
   * with many feeds on a slow line memory would run out.
   */
  private static final int READ_BYTES = FrameLimits.PACKED_CONTENT_BYTES_MAX;

  private static final long QUICK_MS = 20;

  /**
   * A chunk up to this size is read into memory, to share TCP segments with the frames around it.
   */
  private static final int COPIED_BYTES_MAX = 16 << 10;

  /** Where content begins in memory: the frame stands before it, and the kernel copies fast. */
  private static final int READ_OFFSET = 64;

  /** Of a chunk's bytes packing must save one in so many, or is not worth unpacking. */
  private static final int SAVED_PART = 16;

  /** After a chunk that did not get smaller, so many are not tried: files are mostly of a kind. */
  private static final int UNTRIED = 7;

  private final FileChannel file;
  private final long end;
  private final long lengthBytes;
  private final boolean inMemory;
  private long offset;
  private int untried;
  private boolean quick;

  /**
   * A chunk that is ready to be sent.
   *
   * @param head null when {@code content} begins with it
   * @param content null when it is the chunk as it stands in the file. The taker releases it
   */
  record Next(Frame.FromSender head, Frame.Chunk chunk, ByteBuf content) {
    long wireBytes() {
      return content == null ? chunk.lengthBytes() : content.readableBytes();
    }

    void release() {
      if (content != null) {
        content.release();
      }
    }
  }

  /**
   * @param end which range's file it is
   * @param inMemory whether all content is wanted in memory, to be encrypted
   */
  ChunkSource(FileChannel file, long end, long offset, long lengthBytes, boolean inMemory) {
    this.inMemory = inMemory;
    this.file = file;
    this.end = end;
    this.offset = offset;
    this.lengthBytes = lengthBytes;
  }

  boolean more() {
    return offset < lengthBytes;
  }

  /** Whether all of its content is read into memory. */
  boolean inMemory() {
    return inMemory;
  }

  /** A chunk that was held in memory has left, so long after it was read. */
  void left(long afterMs) {
    quick = afterMs <= QUICK_MS;
  }

  /**
   * The next chunk; its bytes count as sent from here on.
   *
   * @param linkBytes the size that suits the link
   */
  Next read(SinkTerms terms, long linkBytes, ByteBufAllocator allocator) throws IOException {
    boolean pack = terms.compression() != Compression.NONE && untried-- <= 0;
    long lengthMax =
        Math.min(
            chunkBytes(terms.bytesPerSecondMax()),
            pack ? PACKED_LENGTH_TIMES * linkBytes : linkBytes);
    if (pack || inMemory && !quick) {
      lengthMax = Math.min(lengthMax, READ_BYTES);
    }
    int length = (int) Math.min(lengthBytes - offset, lengthMax);
    ByteBuf memory =
        allocator.directBuffer(READ_OFFSET + (inMemory ? length : Math.min(length, READ_BYTES)));
    try {
      ByteBuffer buffer = memory.nioBuffer(READ_OFFSET, memory.capacity() - READ_OFFSET);
      Frame.Chunk chunk = new Frame.Chunk(end, offset, length, checksum(length, buffer));
      offset += length;
      ByteBuf packed = pack ? packed(buffer, terms.compression(), allocator) : null;
      if (packed != null) {
        return new Next(
            new Frame.Packed(chunk, terms.compression(), packed.readableBytes()), chunk, packed);
      }
      return inMemory || length <= COPIED_BYTES_MAX
          ? new Next(null, chunk, framed(chunk, memory))
          : new Next(chunk, chunk, null);
    } finally {
      memory.release();
    }
  }

  /** The frame of {@code chunk} and its content, which was read into {@code memory}. */
  private static ByteBuf framed(Frame.Chunk chunk, ByteBuf memory) throws IOException {
    int start = READ_OFFSET - FrameLimits.CHUNK_FRAME_BYTES;
    FrameEncoder.write(chunk, memory.setIndex(start, start));
    return memory.writerIndex(READ_OFFSET + chunk.lengthBytes()).retain();
  }

  private static long chunkBytes(long bytesPerSecondMax) {
    return bytesPerSecondMax == 0
        ? CHUNK_BYTES
        : Math.min(CHUNK_BYTES, Math.max(CHUNK_BYTES_MIN, bytesPerSecondMax / CHUNKS_PER_SECOND));
  }

  /** Of what is in the buffer: the whole chunk. Null when that is not worth it. */
  private ByteBuf packed(ByteBuffer buffer, Compression how, ByteBufAllocator allocator) {
    int roomBytes = buffer.limit() - Math.max(1, buffer.limit() / SAVED_PART);
    untried = UNTRIED;
    if (roomBytes <= 0) {
      return null;
    }
    ByteBuf packed = allocator.directBuffer(roomBytes, roomBytes);
    try {
      if (ContentPacking.pack(how, buffer.flip(), packed)) {
        untried = 0;
        return packed.retain();
      }
      return null;
    } finally {
      packed.release();
    }
  }

  /** Leaves the last bytes it read in the buffer, from its start. */
  private int checksum(int length, ByteBuffer buffer) throws IOException {
    CRC32C crc = new CRC32C();
    long at = offset;
    while (at < offset + length) {
      int part = (int) Math.min(buffer.capacity(), offset + length - at);
      buffer.clear().limit(part);
      while (buffer.hasRemaining()) {
        if (file.read(buffer, at + buffer.position()) < 0) {
          throw new IOException("the file is shorter than " + lengthBytes + " bytes");
        }
      }
      at += part;
      crc.update(buffer.flip());
    }
    return (int) crc.getValue();
  }
}
