package io.sluice.common.sync.frame;

import io.netty.buffer.ByteBuf;
import java.util.OptionalInt;

/**
 * The first bytes a sender says: a magic and the protocol versions it knows.
 *
 * @param lowestVersion inclusive
 * @param highestVersion inclusive
 */
public record Opening(int lowestVersion, int highestVersion) {
  /** "SLUC". As a Thrift frame's length it would be over 1.3 GB, which no client port accepts. */
  public static final int MAGIC = 0x534C5543;

  /** How many bytes {@link #startsWith} must see. */
  public static final int MAGIC_BYTES = 4;

  public static final int BYTES = 8;

  /** The highest version that 0.1.0 and 0.2.0 support, which every later release must keep. */
  public static final int VERSION_MIN = 3;

  /** The version that 0.3.0 added. Its frames must not be sent if an older one was negotiated. */
  public static final int VERSION_4 = 4;

  /** The version that 0.4.0 added. Its frames must not be sent if an older one was negotiated. */
  public static final int VERSION_5 = 5;

  /** The version that 0.5.0 added. Its frames must not be sent if an older one was negotiated. */
  public static final int VERSION_6 = 6;

  /**
   * The version that 0.6.0 added. Its receivers accept compact TsFiles, and keep the readable
   * points of a corrupt file.
   */
  public static final int VERSION_7 = 7;

  /** The version that 0.7.0 added. Its receivers say what they still have. */
  public static final int VERSION_8 = 8;

  /** The highest version that this build supports. */
  public static final int VERSION = VERSION_8;

  public static final Opening OURS = new Opening(VERSION_MIN, VERSION);

  /** Whether a connection's first bytes are a sender's. Reads nothing; needs MAGIC_BYTES. */
  public static boolean startsWith(ByteBuf firstBytes) {
    return firstBytes.readableBytes() >= MAGIC_BYTES
        && firstBytes.getInt(firstBytes.readerIndex()) == MAGIC;
  }

  /** Returns the highest version that both ends support; empty if there is none. */
  public OptionalInt negotiate(Opening other) {
    int version = Math.min(highestVersion, other.highestVersion);
    return supports(version) && other.supports(version)
        ? OptionalInt.of(version)
        : OptionalInt.empty();
  }

  /** Returns whether a version is in this range. */
  public boolean supports(int version) {
    return lowestVersion <= version && version <= highestVersion;
  }

  /** Describes the range for messages. */
  public String versions() {
    return lowestVersion == highestVersion
        ? "version " + lowestVersion
        : "versions " + lowestVersion + " to " + highestVersion;
  }
}
