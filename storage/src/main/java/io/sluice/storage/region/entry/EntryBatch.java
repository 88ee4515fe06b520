package io.sluice.storage.region.entry;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;

/**
 * The content of one entry of a shared log: entries of several regions, each with its region and
 * the write that it belongs to. See {@code docs/formats/log-entry.md}.
 */
public final class EntryBatch {
  /** First bytes of every batch: "SB". */
  private static final short MAGIC = 0x5342;

  private static final short VERSION = 1;

  /** The same header, followed by the deflated items. */
  private static final short COMPRESSED_VERSION = 2;

  /** Magic, version (int16), CRC32C of what follows, count (int32). */
  private static final int HEADER_BYTES = 12;

  /** Region, kind, writer, call, length. */
  public static final int ITEM_BYTES = 16 + 1 + 16 + 8 + 4;

  private EntryBatch() {}

  /** Codes are stored: never change one. */
  public enum Kind {
    /** An encoded {@link LogEntry}, or a part of one. */
    ENTRY(1),
    /** The region joins the log here; the bytes are its database's name. */
    BEGIN(2),
    /** The region is removed. */
    END(3),
    /** The region is sealed and continues in another log. Requires feature level 4. */
    LEAVE(4);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    private static Kind of(int code) throws CorruptLogEntryException {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw new CorruptLogEntryException("a batch of log entries has one of kind " + code);
    }
  }

  /**
   * One region's entry.
   *
   * @param client whose call brought it; null for none
   * @param callId of that client
   */
  public record Item(UUID region, Kind kind, UUID client, long callId, ByteBuffer bytes) {
    public static Item begin(UUID region, String database) {
      ByteBuffer name = ByteBuffer.wrap(database.getBytes(StandardCharsets.UTF_8));
      return new Item(region, Kind.BEGIN, null, 0, name);
    }

    public static Item end(UUID region) {
      return new Item(region, Kind.END, null, 0, ByteBuffer.allocate(0));
    }

    public static Item leave(UUID region) {
      return new Item(region, Kind.LEAVE, null, 0, ByteBuffer.allocate(0));
    }

    /** The database's name in an item of kind {@link Kind#BEGIN}. */
    public String database() {
      return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    /** Encoded. */
    public int lengthBytes() {
      return ITEM_BYTES + bytes.remaining();
    }
  }

  public static byte[] encode(List<Item> items) {
    int length = HEADER_BYTES + items.stream().mapToInt(Item::lengthBytes).sum();
    ByteBuffer out = ByteBuffer.allocate(length);
    out.putShort(MAGIC).putShort(VERSION).putInt(0).putInt(items.size());
    for (Item item : items) {
      putId(out, item.region());
      out.put((byte) item.kind().code);
      putId(out, item.client() == null ? new UUID(0, 0) : item.client());
      out.putLong(item.callId()).putInt(item.bytes().remaining()).put(item.bytes().duplicate());
    }
    out.putInt(4, checksum(out.flip().duplicate()));
    return out.array();
  }

  /**
   * Returns an encoded batch in compressed form, unless that is longer. Requires feature level 5.
   */
  public static byte[] compress(byte[] batch) {
    byte[] items = Deflation.deflate(Arrays.copyOfRange(batch, HEADER_BYTES, batch.length));
    if (HEADER_BYTES + items.length >= batch.length) {
      return batch;
    }
    ByteBuffer out =
        ByteBuffer.allocate(HEADER_BYTES + items.length)
            .put(batch, 0, HEADER_BYTES)
            .put(items)
            .flip();
    return out.putShort(2, COMPRESSED_VERSION).putInt(4, checksum(out.duplicate())).array();
  }

  public static boolean isBatch(ByteBuffer bytes) {
    return bytes.remaining() >= HEADER_BYTES && bytes.getShort(bytes.position()) == MAGIC;
  }

  /**
   * Returns the items, whose bytes may be views of {@code batch}.
   *
   * @throws CorruptLogEntryException for anything {@link #encode} did not make
   */
  public static List<Item> decode(ByteBuffer batch) throws CorruptLogEntryException {
    ByteBuffer in = batch.slice();
    in.getShort();
    short version = in.getShort();
    int crc32c = in.getInt();
    if ((version != VERSION && version != COMPRESSED_VERSION)
        || checksum(in.duplicate().position(0)) != crc32c) {
      throw new CorruptLogEntryException(
          "a batch of log entries of version " + version + " does not match its checksum");
    }
    int count = in.getInt();
    try {
      return items(version == VERSION ? in : Deflation.inflate(in), count);
    } catch (DataFormatException e) {
      throw new CorruptLogEntryException("a compressed batch of log entries cannot be read", e);
    }
  }

  private static List<Item> items(ByteBuffer in, int count) throws CorruptLogEntryException {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      UUID region = id(in);
      Kind kind = Kind.of(in.get());
      UUID client = id(in);
      long callId = in.getLong();
      int length = in.getInt();
      ByteBuffer bytes = in.slice(in.position(), length);
      in.position(in.position() + length);
      boolean named = client.getMostSignificantBits() != 0 || client.getLeastSignificantBits() != 0;
      items.add(new Item(region, kind, named ? client : null, callId, bytes));
    }
    return items;
  }

  /** CRC32C of all that follows the checksum. */
  private static int checksum(ByteBuffer whole) {
    CRC32C crc = new CRC32C();
    crc.update(whole.position(8));
    return (int) crc.getValue();
  }

  private static void putId(ByteBuffer out, UUID id) {
    out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
  }

  private static UUID id(ByteBuffer in) {
    return new UUID(in.getLong(), in.getLong());
  }
}
