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

  private static final Pattern INTEGER = Pattern.compile("-?\\d+");
  private static final String ABORTED = "aborted";
  private static final String DELETION = "DELETION";

  /** The type of a binary record that deletes by path; the other type deletes from a table. */
  private static final byte TREE_DELETION = 1;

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

  /** Each record has a type byte, the first and the last time, and a length-prefixed path. */
  private static List<Deleted> readBinary(Path file) throws StatusException, IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    List<Deleted> all = new ArrayList<>();
    while (bytes.hasRemaining()) {
      int offset = bytes.position();
      if (bytes.get() != TREE_DELETION) {
        throw unreadable(file, "the record at offset " + offset + " is not a deletion by path");
      }
      try {
        TimeRange times = new TimeRange(bytes.getLong(), bytes.getLong());
        int length = ReadWriteForEncodingUtils.readVarInt(bytes);
        ByteBuffer path = bytes.slice().limit(length);
        bytes.position(bytes.position() + length);
        String pattern = StandardCharsets.UTF_8.newDecoder().decode(path).toString();
        all.add(Deleted.of(PathPattern.parse(pattern), Long.MAX_VALUE, times));
      } catch (BufferUnderflowException
          | IllegalArgumentException
          | CharacterCodingException
          | StatusException e) {
        throw unreadable(file, "the record at offset " + offset + " is malformed");
      }
    }
    return all;
  }

  private static StatusException unreadable(Path file, String reason) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        ("The deletions in %s cannot be read: %s. Let IoTDB compact the TsFile, which applies its"
                + " deletions, or export the data as CSV.")
            .formatted(file, reason));
  }
}
