package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.iotdb.RequestMemory;
import io.sluice.storage.tsfile.read.Decompression;
import io.sluice.sync.receiver.staging.IncomingFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.file.metadata.enums.CompressionType;

/**
 * Takes the requests of one connection out of their envelopes. A sender compresses a request first,
 * and slices the result if it is too large for one frame.
 */
final class Envelopes {
  /** Slices wait on disk, so that a slow sender holds no memory. */
  private static final String SLICES = "(slices of a request)";

  /** By the number that the protocol gives them. */
  private static final List<CompressionType> COMPRESSORS =
      List.of(
          CompressionType.SNAPPY,
          CompressionType.GZIP,
          CompressionType.LZ4,
          CompressionType.ZSTD,
          CompressionType.LZMA2);

  private final RequestMemory memory;

  /** The request whose slices are arriving; null for none. */
  private Whole whole;

  private int nextIndex;

  private record Whole(int id, short type, int lengthBytes, int slices) {}

  Envelopes(RequestMemory memory) {
    this.memory = memory;
  }

  /** Returns the plain request, or empty if further slices must arrive first. */
  Optional<Request> open(Request request, IncomingFiles files, RequestMemory.Lease lease)
      throws StatusException, IOException {
    if (request.type() != Request.SLICE) {
      abandonSlices(files);
    }
    Optional<Request> joined =
        request.type() == Request.SLICE
            ? join(request.reader(), files, lease)
            : Optional.of(request);
    return joined.isPresent() && joined.get().type() == Request.COMPRESSED
        ? Optional.of(decompress(joined.get().reader(), lease))
        : joined;
  }

  private Optional<Request> join(WireReader in, IncomingFiles files, RequestMemory.Lease lease)
      throws StatusException, IOException {
    int id = in.readInt();
    short type = in.readShort();
    int lengthBytes = in.readInt();
    ByteBuffer slice = in.readBinary();
    int index = in.readInt();
    Whole described = new Whole(id, type, lengthBytes, in.readInt());
    memory.requireFits(lengthBytes);
    if (index != 0 && (index != nextIndex || !described.equals(whole))) {
      throw malformed("slice " + index + " is out of order");
    }
    long offset = index == 0 ? 0 : files.length(SLICES);
    long end = offset + slice.remaining();
    boolean last = index + 1 >= described.slices();
    if (last ? end != lengthBytes : end > lengthBytes) {
      throw malformed("the slices of a request of %s bytes have %s".formatted(lengthBytes, end));
    }
    files.write(SLICES, offset, slice);
    whole = described;
    nextIndex = index + 1;
    if (!last) {
      return Optional.empty();
    }
    try (var file = new RandomAccessFile(files.path(SLICES).toFile(), "r")) {
      byte[] body = lease.allocate(lengthBytes);
      file.readFully(body);
      return Optional.of(new Request(type, ByteBuffer.wrap(body)));
    } finally {
      abandonSlices(files);
    }
  }

  private void abandonSlices(IncomingFiles files) throws IOException {
    if (whole != null) {
      whole = null;
      files.delete(SLICES);
    }
  }

  static Request decompress(WireReader in, RequestMemory.Lease lease) throws StatusException {
    int layers = Byte.toUnsignedInt(in.readByte());
    CompressionType[] types = new CompressionType[layers];
    int[] lengths = new int[layers];
    for (int i = 0; i < layers; i++) {
      int id = Byte.toUnsignedInt(in.readByte());
      if (id >= COMPRESSORS.size()) {
        throw malformed("compressor " + id + " is unknown");
      }
      types[i] = COMPRESSORS.get(id);
      lengths[i] = in.readInt();
    }
    ByteBuffer rest = in.readRest();
    byte[] bytes = lease.allocate(rest.remaining());
    rest.get(bytes);
    for (int i = layers - 1; i >= 0; i--) {
      bytes = decompress(types[i], bytes, lease.allocate(lengths[i]));
    }
    WireReader plain = new WireReader(ByteBuffer.wrap(bytes));
    if (plain.readByte() != Request.VERSION) {
      throw malformed("the version of a compressed request is unknown");
    }
    return new Request(plain.readShort(), plain.readRest());
  }

  private static byte[] decompress(CompressionType type, byte[] packed, byte[] plain)
      throws StatusException {
    try {
      if (Decompression.into(plain, type, packed) != plain.length) {
        throw malformed("its content is shorter than declared");
      }
      return plain;
    } catch (IOException e) {
      throw malformed("it cannot be decompressed: " + e.getMessage());
    }
  }
}
