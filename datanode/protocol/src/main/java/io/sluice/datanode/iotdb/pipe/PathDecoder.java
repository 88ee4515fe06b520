package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Decodes paths and path patterns to their text. IoTDB keeps the back-quotes in its nodes. */
final class PathDecoder {
  /** Limit for the depth of a tree of paths. */
  static final int DEPTH_MAX = 256;

  private static final byte MEASUREMENT_PATH = 0;
  private static final byte PARTIAL_PATH = 2;
  private static final byte MEASUREMENT_SCHEMA = 0;
  private static final int END_OF_PATTERN = -1;

  private PathDecoder() {}

  /** Reads a PartialPath or a MeasurementPath, with the byte that tells them apart. */
  static String read(WireReader in) throws StatusException {
    byte kind = in.readByte();
    if (kind != MEASUREMENT_PATH && kind != PARTIAL_PATH) {
      throw malformed("kind " + kind + " of path is not supported");
    }
    skipCachedParts(in);
    StringJoiner path = new StringJoiner(".");
    for (int left = in.readListSize(); left > 0; left--) {
      path.add(in.readString());
    }
    if (kind == MEASUREMENT_PATH) {
      skipSchema(in);
    }
    return path.toString();
  }

  /** Skips the measurement, the device and the whole path, each of which is optional. */
  private static void skipCachedParts(WireReader in) throws StatusException {
    if (in.readBoolean()) {
      in.readString();
    }
    if (in.readBoolean()) {
      skipDevice(in);
    }
    if (in.readBoolean()) {
      in.readString();
    }
  }

  /** In 1.3, it is a string, whose length begins with 0. In 2.x, a count of segments is first. */
  private static void skipDevice(WireReader in) throws StatusException {
    if (in.peekByte() == 0) {
      in.readString();
      return;
    }
    for (int left = in.readVarInt(); left > 0; left--) {
      // The lowest bit is the sign; a segment that is null has the length -1.
      in.skip(in.readVarInt() >>> 1);
    }
  }

  private static void skipSchema(WireReader in) throws StatusException {
    if (in.readBoolean()) {
      if (in.readByte() != MEASUREMENT_SCHEMA) {
        throw malformed("a path has the schema of a view");
      }
      Column.read(in);
    }
    if (in.readBoolean()) {
      in.readMap(); // tags
    }
    in.skip(1); // alignment
    in.readNullableString(); // alias
  }

  /** Reads a PathPatternTree and returns its patterns. */
  static List<String> readTree(WireReader in) throws StatusException {
    Patterns patterns = new Patterns();
    readNode(in, new ArrayList<>(), patterns);
    return patterns.list();
  }

  private static void readNode(WireReader in, List<String> nodes, Patterns patterns)
      throws StatusException {
    if (nodes.size() == DEPTH_MAX) {
      throw malformed("a path has more than " + DEPTH_MAX + " nodes");
    }
    nodes.add(in.readString());
    boolean marked = in.readInt() == END_OF_PATTERN;
    int children = in.readCount();
    // The root alone stands for an empty tree.
    if ((marked || children == 0) && nodes.size() > 1) {
      patterns.add(String.join(".", nodes));
    }
    for (int i = 0; i < children; i++) {
      readNode(in, nodes, patterns);
    }
    nodes.remove(nodes.size() - 1);
  }

  /** A list of patterns with a limit, since patterns that share a prefix repeat it. */
  static final class Patterns {
    private static final int CHARS_MAX = 16 << 20;

    private final List<String> list = new ArrayList<>();
    private long chars;

    void add(String pattern) throws StatusException {
      chars += pattern.length();
      if (chars > CHARS_MAX || list.size() == WireReader.ELEMENTS_MAX) {
        throw malformed("it names too many paths");
      }
      list.add(pattern);
    }

    List<String> list() {
      return list;
    }
  }
}
