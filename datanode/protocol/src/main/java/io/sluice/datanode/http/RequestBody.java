package io.sluice.datanode.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/**
 * The body of one request. It grows with the bytes that have arrived, not with those that the
 * client has announced. One thread at a time may use it.
 */
final class RequestBody implements AutoCloseable {
  private static final int INFLATE_BYTES = 16 << 10;
  private static final byte[] EMPTY = {};

  private final MemoryBudget.Share memory;
  private final int bytesMax;
  private final long announcedBytes;
  private byte[] bytes = EMPTY;
  private int length;

  /**
   * Creates an empty body.
   *
   * @param announcedBytes the Content-Length, or -1
   * @throws HttpException 413 if it exceeds {@code bytesMax}
   */
  RequestBody(MemoryBudget.Share memory, int bytesMax, long announcedBytes) throws HttpException {
    this.memory = memory;
    this.bytesMax = bytesMax;
    this.announcedBytes = announcedBytes;
    checkLimit(announcedBytes, "");
  }

  void append(ByteBuf content) throws HttpException {
    int added = content.readableBytes();
    checkLimit((long) length + added, "");
    grow(length + added, announcedBytes < 0 ? bytesMax : announcedBytes);
    content.readBytes(bytes, length, added);
    length += added;
  }

  /** Replaces the content by its decompressed form, and stops as soon as that exceeds the limit. */
  void gunzip() throws HttpException {
    byte[] compressed = bytes;
    InputStream source = new ByteArrayInputStream(compressed, 0, length);
    bytes = EMPTY;
    length = 0;
    byte[] piece = new byte[INFLATE_BYTES];
    try (InputStream in = new GZIPInputStream(source, INFLATE_BYTES)) {
      for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
        checkLimit((long) length + read, " after decompression");
        grow(length + read, bytesMax);
        System.arraycopy(piece, 0, bytes, length, read);
        length += read;
      }
    } catch (IOException | StackOverflowError e) {
      // GZIPInputStream of JDK 17 recurses for each empty member.
      throw HttpException.badRequest(
          "The body is not valid gzip data, although the header Content-Encoding says so.");
    }
    memory.release(compressed.length);
  }

  private void grow(int neededBytes, long capacityMax) throws HttpException {
    if (neededBytes > bytes.length) {
      int capacity = (int) Math.max(neededBytes, Math.min(2L * bytes.length, capacityMax));
      memory.reserve(capacity - bytes.length);
      bytes = Arrays.copyOf(bytes, capacity);
    }
  }

  private void checkLimit(long totalBytes, String when) throws HttpException {
    if (totalBytes > bytesMax) {
      throw new HttpException(
          HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
          ("The request body exceeds the limit of %d bytes%s. Send smaller requests, or see"
                  + " rest_max_request_body_size_in_bytes.")
              .formatted(bytesMax, when));
    }
  }

  void reserve(long parsedBytes) throws HttpException {
    memory.reserve(parsedBytes);
  }

  byte[] array() {
    return bytes;
  }

  int length() {
    return length;
  }

  @Override
  public void close() {
    bytes = EMPTY;
    length = 0;
    memory.close();
  }
}
