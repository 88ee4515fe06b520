package io.sluice.datanode.iotdb.classic;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** The message that ends the transfer of one change. */
sealed interface PipeData {
  int TEXT_BYTES_MAX = 65_536;

  /**
   * A TsFile has been transferred.
   *
   * @param legacy whether it is from the legacy sink, which names no directory
   */
  record TsFile(String name, boolean legacy) implements PipeData {}

  /**
   * Points were deleted. {@link TimeRange#ALL} stands for the series themselves.
   *
   * @param serial increases with each change of one DataNode of the sender
   * @param database empty if the sender does not tell
   */
  record Deletion(long serial, String database, TimeRange times, String path) implements PipeData {}

  /** Decodes a message. It allocates no more than the message's length. */
  static PipeData decode(ByteBuffer message) throws StatusException {
    ByteBuffer in = message.slice();
    try {
      byte type = in.get();
      long serial = in.getLong();
      PipeData data =
          switch (type) {
            case 0 -> {
              String directory = text(in);
              yield new TsFile(text(in), directory.isEmpty() && serial == -1);
            }
            case 1 ->
                new Deletion(serial, text(in), new TimeRange(in.getLong(), in.getLong()), text(in));
            default -> throw malformed("its type " + type + " is unknown", null);
          };
      if (in.hasRemaining()) {
        throw malformed(in.remaining() + " bytes follow it", null);
      }
      return data;
    } catch (BufferUnderflowException e) {
      throw malformed("it ends too early", e);
    }
  }

  /** A length of -1 stands for null, which is read as the empty text. */
  private static String text(ByteBuffer in) throws StatusException {
    int length = in.getInt();
    if (length == -1) {
      return "";
    }
    if (length < 0 || length > Math.min(in.remaining(), TEXT_BYTES_MAX)) {
      throw malformed("a text has the length " + length, null);
    }
    ByteBuffer bytes = in.slice(in.position(), length);
    in.position(in.position() + length);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw malformed("a text is not in UTF-8. Start IoTDB with -Dfile.encoding=UTF-8", e);
    }
  }

  private static StatusException malformed(String reason, Exception cause) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER, "the PipeData is malformed: " + reason, cause);
  }
}
