package io.sluice.common.sync;

import java.nio.ByteBuffer;

/** An encoded {@link DropContent}, which nodes store and pass on without reading it. */
public record DropBytes(ByteBuffer buffer) {
  /** The content of a drop that cannot be repeated. */
  public static final DropBytes NONE = new DropBytes(ByteBuffer.allocate(0));

  public DropBytes {
    buffer = buffer.asReadOnlyBuffer();
  }

  @Override
  public ByteBuffer buffer() {
    return buffer.duplicate();
  }

  public int length() {
    return buffer.remaining();
  }

  /** Returns a copy of the bytes. */
  public byte[] toArray() {
    byte[] bytes = new byte[length()];
    buffer().get(bytes);
    return bytes;
  }
}
