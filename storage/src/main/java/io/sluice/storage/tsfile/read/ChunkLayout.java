package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.file.MetaMarker;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.statistics.Statistics;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;
import org.apache.tsfile.utils.ReadWriteIOUtils;

/**
 * Where a chunk's pages are and what times they hold, read without touching their bodies.
 *
 * @param header type, encoding and compression
 * @param bodyOffset file offset of the first byte behind the header
 * @param pages in the file's order
 */
public record ChunkLayout(ChunkHeader header, long bodyOffset, List<Page> pages) {
  /** Enough for the headers of most chunks and pages; larger ones are read again. */
  private static final int WINDOW_BYTES = 512;

  private static final int KIND_BITS = 0x3F;

  /** Far above real chunks; a run of zero bytes would otherwise be read as countless pages. */
  static final int PAGES_MAX = 1 << 18;

  /** Limit for the header of a chunk or of a chunk group, which is mostly a name. */
  private static final int NAME_BYTES_MAX = 16 << 20;

  /**
   * One page.
   *
   * @param offset file offset of its body
   * @param storedBytes length of the body
   * @param plainBytes its length once decompressed
   * @param firstTime of its points, as are {@code lastTime} and {@code points}; no meaning in an
   *     empty page of a value column, which has {@code points} 0
   * @param statistics of its values; null for texts, and for the only page of a chunk, whose
   *     statistics are the chunk's
   */
  public record Page(
      long offset,
      int storedBytes,
      int plainBytes,
      long firstTime,
      long lastTime,
      int points,
      Statistics<?> statistics) {
    private Page at(long bodyOffset) {
      return new Page(bodyOffset, storedBytes, plainBytes, firstTime, lastTime, points, statistics);
    }
  }

  public ChunkLayout {
    pages = List.copyOf(pages);
  }

  /** Returns the pages {@code [from, to)}; {@link #bodyOffset} is then the first one's header. */
  public ChunkLayout slice(int from, int to) {
    Page before = from == 0 ? null : pages.get(from - 1);
    long offset = before == null ? bodyOffset : before.offset() + before.storedBytes();
    return new ChunkLayout(header, offset, pages.subList(from, to));
  }

  /** Reads the headers of a chunk and its pages. */
  public static ChunkLayout read(OpenTsFile file, ChunkFacts chunk) throws IOException {
    return new Parser(file, chunk.offset()).parse(chunk);
  }

  /** The same without the pages: only the chunk's own header is read. */
  public static ChunkLayout readHeader(OpenTsFile file, long offset) throws IOException {
    Parser parser = new Parser(file, offset);
    ChunkHeader header = parser.chunkHeader();
    return new ChunkLayout(header, parser.at, List.of());
  }

  /** Returns the offset after the header of the chunk group at {@code offset}. */
  static long endOfGroupHeader(OpenTsFile file, long offset, byte fileVersion) throws IOException {
    Parser parser = new Parser(file, offset + 1);
    parser.parse(bytes -> IndexFields.device(bytes, fileVersion), offset + NAME_BYTES_MAX);
    return parser.at;
  }

  private static final class Parser {
    private final OpenTsFile file;
    private long at;

    Parser(OpenTsFile file, long offset) {
      this.file = file;
      this.at = offset;
    }

    ChunkHeader chunkHeader() throws IOException {
      long offset = at;
      ChunkHeader header = parse(this::header, offset + NAME_BYTES_MAX);
      if (header.getDataSize() < 0 || at + header.getDataSize() > file.lengthBytes()) {
        throw new CorruptFileException(
            file.path(), "a chunk of " + header.getDataSize() + " bytes at " + offset);
      }
      return header;
    }

    ChunkLayout parse(ChunkFacts chunk) throws IOException {
      ChunkHeader header = chunkHeader();
      long bodyOffset = at;
      long end = at + header.getDataSize();
      boolean single = (header.getChunkType() & KIND_BITS) == MetaMarker.ONLY_ONE_PAGE_CHUNK_HEADER;
      List<Page> pages = new ArrayList<>();
      while (at < end) {
        Page page = parse(bytes -> page(bytes, header, single ? chunk : null), end);
        if (page.storedBytes() < 0 || page.plainBytes() < 0 || page.storedBytes() > end - at) {
          throw new CorruptFileException(
              file.path(), "a page of " + page.storedBytes() + " bytes at " + at);
        }
        if (pages.size() == PAGES_MAX) {
          throw new CorruptFileException(
              file.path(), "the chunk at " + chunk.offset() + " has too many pages");
        }
        // Its body begins where its header ended.
        pages.add(page.at(at));
        at += page.storedBytes();
      }
      check(chunk, pages);
      return new ChunkLayout(header, bodyOffset, pages);
    }

    /** Checks that the index and the page headers describe the same points. */
    private void check(ChunkFacts chunk, List<Page> pages) throws CorruptFileException {
      long points = 0;
      long last = chunk.firstTime();
      boolean inside = true;
      for (Page page : pages) {
        if (page.points() == 0) {
          continue;
        }
        inside &= page.points() > 0 && page.firstTime() <= page.lastTime();
        inside &= points == 0 ? page.firstTime() == last : page.firstTime() > last;
        last = page.lastTime();
        points += page.points();
      }
      if (!inside || last != chunk.lastTime() || points != chunk.points()) {
        throw new CorruptFileException(
            file.path(), "the pages of the chunk at " + chunk.offset() + " are not as indexed");
      }
    }

    /**
     * Reads a page's header. Statistics of texts are passed over: the library would allocate
     * whatever lengths it finds there.
     *
     * @param only the chunk, when this is its only page: it has no statistics of its own
     */
    private static Page page(ByteBuffer bytes, ChunkHeader header, ChunkFacts only) {
      int plain = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
      if (plain == 0) {
        return new Page(0, 0, 0, 0, 0, 0, null);
      }
      int stored = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
      if (only != null) {
        return new Page(0, stored, plain, only.firstTime(), only.lastTime(), only.points(), null);
      }
      int points = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
      long firstTime = bytes.getLong();
      long lastTime = bytes.getLong();
      Statistics<?> statistics = IndexFields.valueStatistics(bytes, header.getDataType());
      return new Page(0, stored, plain, firstTime, lastTime, points, statistics);
    }

    private ChunkHeader header(ByteBuffer bytes) {
      byte kind = bytes.get();
      String measurement = IndexFields.name(bytes);
      int dataBytes = ReadWriteForEncodingUtils.readUnsignedVarInt(bytes);
      return new ChunkHeader(
          kind,
          measurement,
          dataBytes,
          ReadWriteIOUtils.readDataType(bytes),
          ReadWriteIOUtils.readCompressionType(bytes),
          ReadWriteIOUtils.readEncoding(bytes));
    }

    private interface Parse<T> {
      T from(ByteBuffer bytes);
    }

    /** Parses at {@link #at} and moves behind what was parsed, never beyond {@code end}. */
    private <T> T parse(Parse<T> parse, long end) throws IOException {
      long limit = Math.min(end, file.lengthBytes());
      for (long window = WINDOW_BYTES; ; window *= 8) {
        int length = (int) Math.min(Math.min(window, Integer.MAX_VALUE), limit - at);
        ByteBuffer bytes = file.read(at, length);
        try {
          T parsed = parse.from(bytes);
          at += bytes.position();
          return parsed;
        } catch (BufferUnderflowException e) {
          if (at + length >= limit) {
            throw new CorruptFileException(file.path(), "a header at " + at + " has no end", e);
          }
        } catch (RuntimeException e) {
          if (at + length >= limit || window > WINDOW_BYTES) {
            throw new CorruptFileException(file.path(), "a header at " + at, e);
          }
        }
      }
    }
  }
}
