package io.sluice.common.sync.manage;

import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A sender's answer to an inspection. An empty cell stands for null. */
public record AnswerTable(List<String> columns, List<List<String>> rows) {
  public static final int ROWS_MAX = 2_000;

  /** The limit of the compressed bytes, which a metered link must carry. */
  public static final int BYTES_MAX = 32 << 10;

  private static final int PLAIN_BYTES_MAX = 256 << 10;
  public static final int CELL_CHARS_MAX = 1_000;
  private static final int COLUMNS_MAX = 32;

  /** Shortens the texts and removes their control characters. */
  public AnswerTable {
    columns = shown(columns);
    rows = rows.stream().map(AnswerTable::shown).toList();
  }

  private static List<String> shown(List<String> cells) {
    return cells.stream().map(cell -> SenderStatus.shown(cell, CELL_CHARS_MAX)).toList();
  }

  /** Returns about as many of the first or the last rows as the limits allow. */
  public AnswerTable bounded(boolean keepLast) {
    for (int count = Math.min(rows.size(), ROWS_MAX); ; count = count * 7 / 8) {
      int from = keepLast ? rows.size() - count : 0;
      var part = new AnswerTable(columns, rows.subList(from, from + count));
      if (Fields.encode(part::write).remaining() <= PLAIN_BYTES_MAX
          && part.encode().remaining() <= BYTES_MAX) {
        return part;
      }
    }
  }

  /** Returns the compressed bytes. */
  public ByteBuffer encode() {
    return Fields.compress(this::write);
  }

  private void write(DataOutput out) throws IOException {
    Fields.writeTexts(out, columns);
    out.writeShort(rows.size());
    for (List<String> row : rows) {
      Fields.writeTexts(out, row);
    }
  }

  /** Reads the bytes from a sender, and throws if they are malformed or exceed a limit. */
  public static AnswerTable decode(byte[] compressed) throws IOException {
    DataInput in = Fields.decompress(ByteBuffer.wrap(compressed), PLAIN_BYTES_MAX);
    List<String> columns = ManagementBytes.readList(in, DataInput::readUTF);
    List<List<String>> rows = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      rows.add(ManagementBytes.readList(in, DataInput::readUTF));
    }
    if (columns.isEmpty()
        || columns.size() > COLUMNS_MAX
        || rows.size() > ROWS_MAX
        || rows.stream().anyMatch(row -> row.size() != columns.size())) {
      throw new IOException("its rows or columns are invalid");
    }
    return new AnswerTable(columns, rows);
  }
}
