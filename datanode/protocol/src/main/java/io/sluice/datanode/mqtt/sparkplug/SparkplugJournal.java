package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.mqtt.sparkplug.core.Absence;
import io.sluice.datanode.mqtt.sparkplug.core.EdgeNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of all edge nodes, in memory and in a file that changes are appended to: {@code
 * docs/formats/sparkplug.md}. Not thread-safe.
 */
final class SparkplugJournal {
  private static final Logger LOG = LoggerFactory.getLogger(SparkplugJournal.class);
  private static final byte[] HEADER = {'S', 'P', 'B', 'J', 1};
  private static final int RECORD_HEADER_BYTES = 2 * Integer.BYTES;
  private static final int PACKET_IDS = 1 << 16;

  /** The file is rewritten when it has doubled and grown by at least this much. */
  private static final long GROWTH_BYTES_MIN = 1 << 20;

  private final Path file;

  /** Backups omit this file, so a restored journal lacks it. */
  private final Path marker;

  private final Map<String, EdgeNode> nodes = new HashMap<>();

  /** By packet identifier, of the last message that had it. Null if there has been none. */
  private long[] fingerprints;

  /** Whether the state may be older than what was acknowledged. */
  private boolean outdated;

  /** How much may be appended; 0 if the file must be rewritten first. */
  private long roomBytes;

  /** Reads the file, if there is one. */
  SparkplugJournal(Path directory, long nowMs) throws IOException {
    file = directory.resolve("sparkplug");
    marker = directory.resolve("sparkplug.current");
    if (Files.exists(file)) {
      outdated = !Files.exists(marker);
      replay(Files.readAllBytes(file), nowMs);
    }
  }

  /** Returns a view of the state by {@code group/node}. */
  Map<String, EdgeNode> nodes() {
    return Collections.unmodifiableMap(nodes);
  }

  /** Returns whether this message has been recorded before. */
  boolean has(int packetId, long fingerprint) {
    return fingerprints != null && fingerprints[packetId] == fingerprint;
  }

  /** Applies a new connection to the state. If it fails, the next append writes the change. */
  void reconnected(boolean sessionPresent, long nowMs) throws IOException {
    Map<String, EdgeNode> before = new HashMap<>(nodes);
    nodes.replaceAll((id, node) -> node.reconnected(sessionPresent && !outdated, nowMs));
    if (outdated) {
      // A gap from the time of a backup would hide the values that a pipe has delivered since.
      nodes.replaceAll((id, node) -> node.heard(Absence.NEVER));
    }
    boolean changed =
        outdated
            || nodes.keySet().stream()
                .anyMatch(
                    id ->
                        !nodes.get(id).position().equals(before.get(id).position())
                            || !nodes.get(id).confirmed().equals(before.get(id).confirmed()));
    outdated = false;
    if (!sessionPresent && fingerprints != null) {
      fingerprints = null;
      changed = true;
    }
    if (changed) {
      rewrite();
    }
  }

  /**
   * Records new states. After an exception, nothing has changed in memory.
   *
   * @param received the fingerprints of their messages by packet identifier
   * @param durable whether to wait for the disk
   */
  void append(Map<String, EdgeNode> changed, Map<Integer, Long> received, boolean durable)
      throws IOException {
    if (roomBytes <= 0) {
      rewrite();
    }
    byte[] entry = encode(nodes, changed, received);
    long remaining = roomBytes - entry.length;
    roomBytes = 0; // A failure can leave a part of the record.
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
      for (ByteBuffer bytes = ByteBuffer.wrap(entry); bytes.hasRemaining(); ) {
        channel.write(bytes);
      }
      if (durable) {
        channel.force(false);
      }
    }
    roomBytes = remaining;
    nodes.putAll(changed);
    received.forEach(this::remember);
  }

  private void remember(int packetId, long fingerprint) {
    if (fingerprints == null) {
      fingerprints = new long[PACKET_IDS];
    }
    fingerprints[packetId] = fingerprint;
  }

  private void rewrite() throws IOException {
    roomBytes = 0;
    Map<Integer, Long> all = new HashMap<>();
    for (int id = 0; fingerprints != null && id < PACKET_IDS; id++) {
      if (fingerprints[id] != 0) {
        all.put(id, fingerprints[id]);
      }
    }
    byte[] entry = encode(Map.of(), nodes, all);
    DurableFiles.replace(
        file, ByteBuffer.allocate(HEADER.length + entry.length).put(HEADER).put(entry).array());
    if (!Files.exists(marker)) {
      DurableFiles.replace(marker, new byte[0]);
    }
    roomBytes = Math.max(GROWTH_BYTES_MIN, entry.length);
  }

  private static byte[] encode(
      Map<String, EdgeNode> before, Map<String, EdgeNode> changed, Map<Integer, Long> received)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(new byte[RECORD_HEADER_BYTES]);
    out.writeInt(changed.size());
    for (String id : new TreeSet<>(changed.keySet())) {
      out.writeUTF(id);
      EdgeNodeCodec.write(out, before.getOrDefault(id, EdgeNode.UNKNOWN), changed.get(id));
    }
    out.writeInt(received.size());
    for (Map.Entry<Integer, Long> message : received.entrySet()) {
      out.writeShort(message.getKey());
      out.writeLong(message.getValue());
    }
    for (String id : new TreeSet<>(changed.keySet())) {
      out.writeLong(changed.get(id).heardAt());
    }
    byte[] entry = bytes.toByteArray();
    int length = entry.length - RECORD_HEADER_BYTES;
    ByteBuffer.wrap(entry).putInt(length).putInt(checksum(entry, RECORD_HEADER_BYTES, length));
    return entry;
  }

  private void replay(byte[] bytes, long nowMs) throws IOException {
    if (!Arrays.equals(Arrays.copyOf(bytes, HEADER.length), HEADER)) {
      setAside("has an unknown version or is corrupt");
      return;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes).position(HEADER.length);
    while (in.remaining() >= RECORD_HEADER_BYTES) {
      int offset = in.position();
      int length = in.getInt();
      int checksum = in.getInt();
      boolean complete = length > 0 && length <= in.remaining();
      if (!complete || checksum != checksum(bytes, in.position(), length)) {
        // A crash can damage only the last appended record, which was not acknowledged.
        if (offset == HEADER.length || (complete && length < in.remaining())) {
          setAside("is corrupt at byte " + offset);
        }
        return;
      }
      apply(new DataInputStream(new ByteArrayInputStream(bytes, in.position(), length)), nowMs);
      in.position(in.position() + length);
    }
  }

  private void apply(DataInputStream in, long nowMs) throws IOException {
    List<String> changed = new ArrayList<>();
    for (int i = in.readInt(); i > 0; i--) {
      String id = in.readUTF();
      changed.add(id);
      nodes.put(id, EdgeNodeCodec.read(in, nodes.getOrDefault(id, EdgeNode.UNKNOWN), nowMs));
    }
    for (int i = in.readInt(); i > 0; i--) {
      remember(in.readUnsignedShort(), in.readLong());
    }
    // The records of version 0.5.0 end here.
    for (String id : in.available() > 0 ? changed : List.<String>of()) {
      nodes.put(id, nodes.get(id).heard(in.readLong()));
    }
  }

  private void setAside(String cause) throws IOException {
    outdated = true;
    Path copy = file.resolveSibling("sparkplug.corrupt");
    Files.move(file, copy, StandardCopyOption.REPLACE_EXISTING);
    LOG.warn(
        "{} {}, and was renamed to {}. Sparkplug values that waited for a birth may be lost. The"
            + " edge nodes will be asked for their births.",
        file,
        cause,
        copy.getFileName());
  }

  private static int checksum(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
