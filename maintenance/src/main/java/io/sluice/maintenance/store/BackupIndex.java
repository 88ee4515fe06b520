package io.sluice.maintenance.store;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.raft.log.LiveLog.Position;
import io.sluice.common.time.ShownTime;
import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of contents of one backup, and its text format.
 *
 * @param stripes none before version 0.6.0; their members are chunks of the files
 */
public record BackupIndex(UUID clusterId, List<NodeBackup> nodes, List<Stripe> stripes) {
  private static final String VERSION = "version 1";
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  public BackupIndex(UUID clusterId, List<NodeBackup> nodes) {
    this(clusterId, nodes, List.of());
  }

  /** Returns the time before which every acknowledged write is in the backup, in the local zone. */
  public String startTime() {
    return ShownTime.of(startedAtMs(), ZoneId.systemDefault());
  }

  /** Returns the same time in epoch milliseconds. */
  public long startedAtMs() {
    return nodes.stream().mapToLong(NodeBackup::startedAtMs).min().orElseThrow();
  }

  /** Returns the size of the files of all nodes. */
  public long sizeBytes() {
    return files().mapToLong(StoredFile::lengthBytes).sum();
  }

  public Stream<StoredFile> files() {
    return nodes.stream().flatMap(node -> node.files().values().stream());
  }

  /** Returns the chunks of all files, and the parities. */
  public Stream<Chunk> chunks() {
    return Stream.concat(
        files().flatMap(file -> file.chunks().stream()), stripes.stream().map(Stripe::parity));
  }

  /** Writes the index, and holds only one line of it in memory. */
  public void writeTo(OutputStream out) throws IOException {
    ChecksummedText.Writer text = new ChecksummedText.Writer(out);
    text.line(VERSION);
    text.line(line(List.of(), "cluster", clusterId));
    for (NodeBackup node : nodes) {
      text.line(
          line(List.of(), "node", node.configNodeId(), node.dataNodeId(), node.startedAtMs()));
      for (Map.Entry<String, String> directory : node.directories().entrySet()) {
        text.line(line(List.of(), "directory", directory.getKey(), escape(directory.getValue())));
      }
      for (Map.Entry<UUID, LogState> entry : node.logs().entrySet()) {
        LogState log = entry.getValue();
        Position end = log.end();
        text.line(
            line(log.members(), "log", entry.getKey(), end.term(), end.index(), log.votedFor()));
      }
      for (Map.Entry<String, StoredFile> entry : node.files().entrySet()) {
        StoredFile file = entry.getValue();
        String crc32c = Integer.toHexString(file.crc32c());
        text.line(line(chunkFields(file), "file", escape(entry.getKey()), crc32c));
      }
    }
    text.seal();
    if (!stripes.isEmpty()) {
      writeStripes(text);
    }
  }

  /** Earlier versions stop reading at the first checksum, which precedes these lines. */
  private void writeStripes(ChecksummedText.Writer text) throws IOException {
    var all = new ChunkSet(files());
    for (Stripe stripe : stripes) {
      List<Integer> members = stripe.members().stream().map(all::numberOf).toList();
      text.line(line(members, "stripe", stripe.parity().hash(), stripe.parity().lengthBytes()));
    }
    text.seal();
  }

  private static List<String> chunkFields(StoredFile file) {
    return file.chunks().stream().map(chunk -> chunk.hash() + " " + chunk.lengthBytes()).toList();
  }

  private static String line(List<?> lastFields, Object... firstFields) {
    Stream<?> fields = Stream.concat(Arrays.stream(firstFields), lastFields.stream());
    return fields.map(String::valueOf).collect(Collectors.joining(" "));
  }

  private static String escape(String path) {
    return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("%2F", "/");
  }

  /**
   * Reads an index.
   *
   * @throws IOException if the file is damaged or has an unknown version
   */
  static BackupIndex read(Path file) throws IOException {
    if (!ChecksummedText.isIntact(file)) {
      throw new DamagedBackupException(
          file + " was truncated or altered: it does not match its checksum.");
    }
    return read(Files.newInputStream(file), file.toString());
  }

  /** Parses an index whose integrity has been verified, and closes the stream. */
  public static BackupIndex read(InputStream content, String place) throws IOException {
    try (var in = new BufferedReader(new InputStreamReader(content, StandardCharsets.ISO_8859_1))) {
      if (!VERSION.equals(in.readLine())) {
        throw new IOException(
            place + " was written by a newer version of Sluice. Use that version.");
      }
      UUID clusterId = UUID.fromString(nextLine(in).substring("cluster ".length()));
      List<NodeBackup> nodes = new ArrayList<>();
      for (String line = nextLine(in); !ChecksummedText.isChecksumLine(line); line = nextLine(in)) {
        parse(line.split(" ", -1), nodes);
      }
      return new BackupIndex(clusterId, nodes, readStripes(in, new BackupIndex(clusterId, nodes)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedBackupException(place + " was truncated or altered: " + e.getMessage());
    }
  }

  private static List<Stripe> readStripes(BufferedReader in, BackupIndex index) throws IOException {
    String line = in.readLine();
    if (line == null) {
      return List.of();
    }
    var all = new ChunkSet(index.files());
    List<Stripe> stripes = new ArrayList<>();
    for (; !ChecksummedText.isChecksumLine(line); line = nextLine(in)) {
      String[] fields = line.split(" ", -1);
      stripes.add(
          new Stripe(
              parseChunk(fields, 1),
              Arrays.stream(fields, 3, fields.length)
                  .map(Integer::valueOf)
                  .map(all::get)
                  .toList()));
    }
    return List.copyOf(stripes);
  }

  private static String nextLine(BufferedReader in) throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new IllegalArgumentException("it ends before its checksum");
    }
    return line;
  }

  private static void parse(String[] fields, List<NodeBackup> nodes) {
    if (fields[0].equals("node")) {
      nodes.add(
          new NodeBackup(
              Integer.parseInt(fields[1]),
              Integer.parseInt(fields[2]),
              Long.parseLong(fields[3]),
              new TreeMap<>(),
              new TreeMap<>(),
              new TreeMap<>()));
      return;
    }
    NodeBackup node = nodes.get(nodes.size() - 1);
    switch (fields[0]) {
      case "directory" ->
          node.directories().put(fields[1], URLDecoder.decode(fields[2], StandardCharsets.UTF_8));
      case "log" -> node.logs().put(UUID.fromString(fields[1]), parseLog(fields));
      case "file" -> node.files().put(parseName(fields[1], node), parseFile(fields));
      default -> throw new IllegalArgumentException("unknown line " + fields[0]);
    }
  }

  private static LogState parseLog(String[] fields) {
    return new LogState(
        new Position(Long.parseLong(fields[2]), Long.parseLong(fields[3])),
        Integer.parseInt(fields[4]),
        Arrays.stream(fields, 5, fields.length).map(Integer::valueOf).toList());
  }

  /** Rejects a name that would be restored outside the node's directories. */
  private static String parseName(String field, NodeBackup node) {
    String name = URLDecoder.decode(field, StandardCharsets.UTF_8);
    List<String> parts = List.of(name.split("/", -1));
    String root = parts.get(0);
    boolean known =
        root.equals(NodeBackup.CONF)
            || root.equals(NodeBackup.HOME)
            || node.directories().containsKey(root);
    if (!known || parts.size() < 2 || parts.contains("..") || parts.contains("")) {
      throw new IllegalArgumentException("invalid file name " + field);
    }
    return name;
  }

  private static StoredFile parseFile(String[] fields) {
    List<Chunk> chunks = new ArrayList<>();
    for (int i = 3; i < fields.length; i += 2) {
      chunks.add(parseChunk(fields, i));
    }
    return new StoredFile(Integer.parseUnsignedInt(fields[2], 16), List.copyOf(chunks));
  }

  private static Chunk parseChunk(String[] fields, int at) {
    if (!HASH.matcher(fields[at]).matches()) {
      throw new IllegalArgumentException("invalid hash " + fields[at]);
    }
    return Chunk.of(HexFormat.of().parseHex(fields[at]), Integer.parseInt(fields[at + 1]));
  }
}
