package io.sluice.datanode.statement.load;

import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.statement.load.Modifications.Deleted;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Finds and parses the files in which IoTDB records deletions beside a TsFile. A file that may hold
 * deletions is either applied or makes LOAD fail, because ignoring it would resurrect points. One
 * instance serves one statement. Not thread-safe.
 */
final class DeletionFiles {
  /** IoTDB 1.x writes lines of text. */
  private static final List<String> TEXT_SUFFIXES = List.of(".mods", ".compaction.mods");

  /** IoTDB 2 writes binary records. */
  private static final List<String> BINARY_SUFFIXES = List.of(".mods2", ".compaction.mods2");

  /** IoTDB 2 can share one file among TsFiles; only their {@code .resource} files say which. */
  private static final Pattern SHARED = Pattern.compile("\\d+-\\d+\\.mods2");

  private static final String REWRITE_SUFFIX = ".settle";
  private static final Pattern INTEGER = Pattern.compile("-?\\d+");
  private static final String ABORTED = "aborted";
  private static final String DELETION = "DELETION";

  // The types of binary records.
  private static final byte TABLE_DELETION = 0;
  private static final byte TREE_DELETION = 1;

  // The types of conditions in a deletion from a table.
  private static final byte ANY_DEVICE = 0;
  private static final byte ONE_DEVICE = 1;
  private static final byte TAG_EQUALS = 2;
  private static final byte CONJUNCTION = 3;

  /** Heap that parsed deletions take for each byte of their file. */
  private static final int HEAP_PER_BYTE = 16;

  private final long heapBytesMax;

  /** The names that contain ".mods" in each directory, so that it is listed only once. */
  private final Map<Path, NavigableSet<String>> listings = new HashMap<>();

  DeletionFiles(long heapBytesMax) {
    this.heapBytesMax = heapBytesMax;
  }

  /** Returns the deletion files of a TsFile. */
  List<Path> of(Path tsFile) throws StatusException, IOException {
    NavigableSet<String> names = listings.get(tsFile.getParent());
    if (names == null) {
      names = list(tsFile.getParent());
      listings.put(tsFile.getParent(), names);
    }
    String prefix = tsFile.getFileName() + ".";
    List<Path> files = new ArrayList<>();
    for (String name : names.subSet(prefix, prefix + Character.MAX_VALUE)) {
      files.add(tsFile.resolveSibling(name));
    }
    return files;
  }

  private static NavigableSet<String> list(Path directory) throws StatusException, IOException {
    NavigableSet<String> names = new TreeSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.mods*")) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (SHARED.matcher(name).matches()) {
          throw unreadable(file, "it is shared by several TsFiles");
        }
        names.add(name);
      }
    }
    return names;
  }

  /** Reads all deletions of a TsFile. */
  Modifications read(Path tsFile) throws StatusException, IOException {
    List<Deleted> all = new ArrayList<>();
    for (Path file : of(tsFile)) {
      String suffix = file.toString().substring(tsFile.toString().length());
      if (isUnfinishedRewrite(file)) {
        continue;
      }
      if (Files.size(file) > heapBytesMax / HEAP_PER_BYTE) {
        throw unreadable(file, "it is too large for this node's heap");
      } else if (TEXT_SUFFIXES.contains(suffix)) {
        all.addAll(readText(file));
      } else if (BINARY_SUFFIXES.contains(suffix)) {
        all.addAll(readBinary(file));
      } else {
        throw unreadable(file, "its format is unknown");
      }
    }
    return new Modifications(all);
  }

  /** IoTDB compacts a deletion file into a copy, and removes the original only afterwards. */
  private static boolean isUnfinishedRewrite(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(REWRITE_SUFFIX)
        && Files.exists(
            file.resolveSibling(name.substring(0, name.length() - REWRITE_SUFFIX.length())));
  }

  private static List<Deleted> readText(Path file) throws StatusException, IOException {
    List<String> lines;
    try {
      lines = ByteOrderMarks.decode(Files.readAllBytes(file)).lines().toList();
    } catch (CharacterCodingException e) {
      throw unreadable(file, "it is not UTF-8 text");
    }
    List<Deleted> all = new ArrayList<>();
    for (String line : lines) {
      if (line.equals(ABORTED) && !all.isEmpty()) {
        all.remove(all.size() - 1);
      } else if (!line.isEmpty()) {
        try {
          all.add(parseLine(line.split(",", -1)));
        } catch (IllegalArgumentException | StatusException e) {
          throw unreadable(file, "the line " + line + " is malformed");
        }
      }
    }
    return all;
  }

  /**
   * Parses a path, which may contain commas, the file offset, the first time and the last time. The
   * first time is optional.
   */
  private static Deleted parseLine(String[] fields) throws StatusException {
    int end = fields.length - 1;
    if (end < 3 || !fields[0].equals(DELETION)) {
      throw new IllegalArgumentException("not a deletion");
    }
    boolean ranged = end > 3 && INTEGER.matcher(fields[end - 2]).matches();
    int offset = ranged ? end - 2 : end - 1;
    long first = ranged ? Long.parseLong(fields[end - 1]) : Long.MIN_VALUE;
    return Deleted.of(
        PathPattern.parse(String.join(",", Arrays.copyOfRange(fields, 1, offset))),
        Long.parseLong(fields[offset]),
        new TimeRange(first, Long.parseLong(fields[end])));
  }

  /** Each record has a type byte, the first and the last time, and what it deletes from. */
  private static List<Deleted> readBinary(Path file) throws StatusException, IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    List<Deleted> all = new ArrayList<>();
    while (bytes.hasRemaining()) {
      int offset = bytes.position();
      byte type = bytes.get();
      if (type != TREE_DELETION && type != TABLE_DELETION) {
        throw unreadable(file, "the record at offset " + offset + " has an unknown type");
      }
      try {
        TimeRange times = new TimeRange(bytes.getLong(), bytes.getLong());
        if (type == TABLE_DELETION) {
          skipTablePredicate(bytes);
        } else {
          all.add(Deleted.of(PathPattern.parse(readString(bytes)), Long.MAX_VALUE, times));
        }
      } catch (BufferUnderflowException
          | IllegalArgumentException
          | CharacterCodingException
          | StatusException e) {
        throw unreadable(file, "the record at offset " + offset + " is malformed");
      }
    }
    return all;
  }

  /** Skips a table, a tree of conditions and a list of columns, which never match a path. */
  private static void skipTablePredicate(ByteBuffer bytes) throws CharacterCodingException {
    readString(bytes);
    for (long conditions = 1; conditions > 0; conditions--) {
      switch (bytes.get()) {
        case ANY_DEVICE -> {}
        case ONE_DEVICE -> skipStrings(bytes, ReadWriteForEncodingUtils.readUnsignedVarInt(bytes));
        case TAG_EQUALS -> {
          readString(bytes);
          ReadWriteForEncodingUtils.readVarInt(bytes);
        }
        case CONJUNCTION -> conditions += ReadWriteForEncodingUtils.readVarInt(bytes);
        default -> throw new IllegalArgumentException("an unknown condition");
      }
    }
    skipStrings(bytes, ReadWriteForEncodingUtils.readVarInt(bytes));
  }

  private static void skipStrings(ByteBuffer bytes, int count) throws CharacterCodingException {
    for (int i = 0; i < count; i++) {
      readString(bytes);
    }
  }

  /**
   * Reads a length-prefixed string. The length -1 stands for a missing one, which is empty here.
   */
  private static String readString(ByteBuffer bytes) throws CharacterCodingException {
    int length = ReadWriteForEncodingUtils.readVarInt(bytes);
    ByteBuffer text = bytes.slice().limit(length == -1 ? 0 : length);
    bytes.position(bytes.position() + text.limit());
    return StandardCharsets.UTF_8.newDecoder().decode(text).toString();
  }

  private static StatusException unreadable(Path file, String reason) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        ("The deletions in %s cannot be read: %s. Let IoTDB compact the TsFile, which applies its"
                + " deletions, or export the data as CSV.")
            .formatted(file, reason));
  }
}
