package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Stripe;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Describes an index by its differences from another one, which is called the base. */
final class IndexPatch {
  private static final int VERSION = 1;

  /** Takes the place of a position in the base. */
  private static final int NEW = -1;

  private static final int END = -2;

  private IndexPatch() {}

  private interface Writer<T> {
    void write(DataOutputStream out, T item) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  static byte[] of(BackupIndex index, ObjectName baseName, BackupIndex base) throws IOException {
    var header = new ByteArrayOutputStream();
    new BackupIndex(
            index.clusterId(), index.nodes().stream().map(IndexPatch::withoutFiles).toList())
        .writeTo(header);
    var patch = new ByteArrayOutputStream();
    var out = new DataOutputStream(patch);
    out.writeByte(VERSION);
    out.writeUTF(baseName.toString());
    out.writeInt(header.size());
    header.writeTo(out);
    for (NodeBackup node : index.nodes()) {
      writeList(out, filesOf(node, base), node.files().entrySet(), IndexPatch::writeFile);
    }
    writeList(out, base.stripes(), index.stripes(), IndexPatch::writeStripe);
    return patch.toByteArray();
  }

  /** Returns the name of the base, or nothing if a later version has written the patch. */
  static Optional<ObjectName> baseOf(byte[] patch) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(patch));
    return in.readByte() == VERSION ? ObjectName.parse(in.readUTF()) : Optional.empty();
  }

  static BackupIndex apply(byte[] patch, BackupIndex base) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(patch));
    in.readByte();
    String place = "The patch of " + in.readUTF();
    BackupIndex index =
        BackupIndex.read(new ByteArrayInputStream(in.readNBytes(in.readInt())), place);
    for (NodeBackup node : index.nodes()) {
      readList(in, filesOf(node, base), IndexPatch::readFile)
          .forEach(file -> node.files().put(file.getKey(), file.getValue()));
    }
    return new BackupIndex(
        index.clusterId(), index.nodes(), readList(in, base.stripes(), IndexPatch::readStripe));
  }

  private static NodeBackup withoutFiles(NodeBackup node) {
    return new NodeBackup(
        node.configNodeId(),
        node.dataNodeId(),
        node.startedAtMs(),
        node.directories(),
        node.logs(),
        new TreeMap<>());
  }

  private static List<Map.Entry<String, StoredFile>> filesOf(NodeBackup node, BackupIndex base) {
    return base.nodes().stream()
        .filter(other -> other.hasNode(node.configNodeId()) || other.hasNode(node.dataNodeId()))
        .flatMap(other -> other.files().entrySet().stream())
        .toList();
  }

  /** Writes new items in full, and consecutive items of the base as a position and a count. */
  private static <T> void writeList(
      DataOutputStream out, List<T> base, Collection<T> items, Writer<T> writer)
      throws IOException {
    Map<T, Integer> positions = new HashMap<>();
    IntStream.range(0, base.size()).forEach(at -> positions.putIfAbsent(base.get(at), at));
    List<T> all = List.copyOf(items);
    for (int at = 0; at < all.size(); ) {
      int first = positions.getOrDefault(all.get(at), NEW);
      out.writeInt(first);
      if (first == NEW) {
        writer.write(out, all.get(at++));
      } else {
        int next = first;
        for (; at < all.size() && next < base.size() && base.get(next).equals(all.get(at)); at++) {
          next++;
        }
        out.writeInt(next - first);
      }
    }
    out.writeInt(END);
  }

  private static <T> List<T> readList(DataInputStream in, List<T> base, Reader<T> reader)
      throws IOException {
    List<T> items = new ArrayList<>();
    for (int first = in.readInt(); first != END; first = in.readInt()) {
      if (first == NEW) {
        items.add(reader.read(in));
      } else {
        items.addAll(base.subList(first, first + in.readInt()));
      }
    }
    return items;
  }

  private static void writeFile(DataOutputStream out, Map.Entry<String, StoredFile> file)
      throws IOException {
    out.writeUTF(file.getKey());
    out.writeInt(file.getValue().crc32c());
    writeChunks(out, file.getValue().chunks());
  }

  private static Map.Entry<String, StoredFile> readFile(DataInputStream in) throws IOException {
    return Map.entry(in.readUTF(), new StoredFile(in.readInt(), readChunks(in)));
  }

  private static void writeStripe(DataOutputStream out, Stripe stripe) throws IOException {
    writeChunks(out, stripe.chunks().toList());
  }

  private static Stripe readStripe(DataInputStream in) throws IOException {
    List<Chunk> chunks = readChunks(in);
    return new Stripe(chunks.get(chunks.size() - 1), chunks.subList(0, chunks.size() - 1));
  }

  private static void writeChunks(DataOutputStream out, List<Chunk> chunks) throws IOException {
    out.writeInt(chunks.size());
    for (Chunk chunk : chunks) {
      out.writeLong(chunk.hash0());
      out.writeLong(chunk.hash1());
      out.writeLong(chunk.hash2());
      out.writeLong(chunk.hash3());
      out.writeInt(chunk.lengthBytes());
    }
  }

  private static List<Chunk> readChunks(DataInputStream in) throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      chunks.add(
          new Chunk(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readInt()));
    }
    return chunks;
  }
}
