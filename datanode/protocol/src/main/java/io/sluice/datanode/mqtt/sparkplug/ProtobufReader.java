package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.datanode.mqtt.payload.MalformedPayloadException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads the fields of one message in the wire format of Protocol Buffers. */
final class ProtobufReader {
  private static final int VARINT = 0;
  private static final int FIXED64 = 1;
  private static final int BYTES = 2;
  private static final int FIXED32 = 5;

  private final ByteBuffer in;
  private int field;
  private int wireType;

  /** The current field's value, unless it has bytes. */
  private long number;

  private ByteBuffer bytes;

  ProtobufReader(ByteBuffer message) {
    in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Advances to the next field, and returns false at the end. */
  boolean next() throws MalformedPayloadException {
    if (!in.hasRemaining()) {
      return false;
    }
    long tag = readVarint();
    field = (int) (tag >>> 3);
    wireType = (int) (tag & 7);
    if (field == 0) {
      throw malformed("a field has the number 0");
    }
    switch (wireType) {
      case VARINT -> number = readVarint();
      case FIXED64 -> number = take(Long.BYTES).getLong();
      case FIXED32 -> number = take(Integer.BYTES).getInt();
      case BYTES -> bytes = take(readVarint());
      default -> throw malformed("a field has the wire type " + wireType);
    }
    return true;
  }

  int field() {
    return field;
  }

  long integer() throws MalformedPayloadException {
    expect(VARINT);
    return number;
  }

  boolean flag() throws MalformedPayloadException {
    return integer() != 0;
  }

  float float32() throws MalformedPayloadException {
    expect(FIXED32);
    return Float.intBitsToFloat((int) number);
  }

  double float64() throws MalformedPayloadException {
    expect(FIXED64);
    return Double.longBitsToDouble(number);
  }

  byte[] bytes() throws MalformedPayloadException {
    expect(BYTES);
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(0, copy);
    return copy;
  }

  /** Returns null if the text is not in UTF-8. */
  String text() throws MalformedPayloadException {
    expect(BYTES);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }

  ProtobufReader message() throws MalformedPayloadException {
    expect(BYTES);
    return new ProtobufReader(bytes);
  }

  private void expect(int expected) throws MalformedPayloadException {
    if (wireType != expected) {
      throw malformed("field %d has the wire type %d".formatted(field, wireType));
    }
  }

  private long readVarint() throws MalformedPayloadException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
      byte part = in.get();
      value |= (part & 0x7FL) << shift;
      if (part >= 0) {
        return value;
      }
    }
    throw malformed("a number is incomplete");
  }

  private ByteBuffer take(long length) throws MalformedPayloadException {
    if (length < 0 || length > in.remaining()) {
      throw malformed("a field is incomplete");
    }
    ByteBuffer part = in.slice(in.position(), (int) length).order(ByteOrder.LITTLE_ENDIAN);
    in.position(in.position() + (int) length);
    return part;
  }

  private static MalformedPayloadException malformed(String cause) {
    return new MalformedPayloadException(
        "the payload is not a Protocol Buffers message of Sparkplug B: " + cause);
  }
}
