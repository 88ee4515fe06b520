package io.sluice.cli.dump;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/**
 * Writes rows to a stream in the Parquet format, one row group at a time. It uses the layer below
 * the library's {@code ParquetWriter}, because that class needs Hadoop. Not thread-safe.
 */
final class ParquetOutput {
  private static final int ROW_GROUP_ROWS_MAX = 1_000_000;
  private static final int ZSTD_LEVEL = 3;

  private final List<ParquetColumn> columns;
  private final MessageType schema;
  private final ParquetProperties properties;
  private final ParquetFileWriter file;
  private final long rowGroupBytesMax;

  /** The open row group; null between two of them. */
  private RowGroup group;

  private long rowGroups;

  /**
   * @param stream stays open
   * @param rowGroupBytesMax the heap that the values of a row group may occupy
   */
  ParquetOutput(List<ParquetColumn> columns, OutputStream stream, long rowGroupBytesMax)
      throws IOException {
    this.columns = columns;
    this.rowGroupBytesMax = rowGroupBytesMax;
    this.schema =
        new MessageType("schema", columns.stream().<Type>map(ParquetColumn::field).toList());
    // Dictionaries of measured numbers rarely save space, but need many times their size in memory.
    // Pages are large because the index entry of each page stays in memory until the file ends.
    ParquetProperties.Builder builder =
        ParquetProperties.builder()
            .withDictionaryEncoding(false)
            .withPageRowCountLimit(ROW_GROUP_ROWS_MAX);
    columns.stream()
        .filter(ParquetColumn::isText)
        .forEach(column -> builder.withDictionaryEncoding(column.name(), true));
    this.properties = builder.build();
    this.file =
        new ParquetFileWriter(
            new StreamFile(stream),
            schema,
            ParquetFileWriter.Mode.CREATE,
            rowGroupBytesMax,
            0,
            null,
            properties);
    file.start();
  }

  /** Adds a row with one value, or null, for each column. */
  void add(Object[] row) throws IOException {
    if (group == null) {
      group = new RowGroup();
    }
    group.add(row);
    if (group.rows == ROW_GROUP_ROWS_MAX || group.heapBytes >= rowGroupBytesMax) {
      flush();
    }
  }

  /** The number of column chunks written, each of which keeps an index entry in memory. */
  long chunks() {
    return rowGroups * columns.size();
  }

  /** Writes the last row group and the footer. */
  void end() throws IOException {
    if (group != null) {
      flush();
    }
    file.end(Map.of());
  }

  private void flush() throws IOException {
    file.startBlock(group.rows);
    group.values.flush();
    group.pages.flushToFileWriter(file);
    file.endBlock();
    group = null;
    rowGroups++;
  }

  private final class RowGroup {
    private final ColumnChunkPageWriteStore pages =
        new ColumnChunkPageWriteStore(
            new ZstdPages(),
            schema,
            HeapByteBufferAllocator.getInstance(),
            properties.getColumnIndexTruncateLength());
    private final ColumnWriteStore values = properties.newColumnWriteStore(schema, pages);
    private final List<ColumnWriter> writers =
        schema.getColumns().stream().map(values::getColumnWriter).toList();
    private int rows;
    private long heapBytes;

    void add(Object[] row) {
      for (int i = 0; i < row.length; i++) {
        heapBytes += columns.get(i).write(row[i], writers.get(i));
      }
      values.endRecord();
      rows++;
    }
  }

  private static final class ZstdPages implements BytesInputCompressor {
    @Override
    public BytesInput compress(BytesInput page) throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(page.size()));
      page.writeAllTo(bytes);
      return BytesInput.from(Zstd.compress(bytes.toByteArray(), ZSTD_LEVEL));
    }

    @Override
    public CompressionCodecName getCodecName() {
      return CompressionCodecName.ZSTD;
    }

    @Override
    public void release() {
      // The compressor keeps no state between pages.
    }
  }

  private static final class StreamFile extends PositionOutputStream implements OutputFile {
    private final StreamOutput stream;

    StreamFile(OutputStream stream) {
      this.stream = new StreamOutput(stream);
    }

    @Override
    public PositionOutputStream create(long blockSizeHint) {
      return this;
    }

    @Override
    public PositionOutputStream createOrOverwrite(long blockSizeHint) {
      return this;
    }

    @Override
    public boolean supportsBlockSize() {
      return false;
    }

    @Override
    public long defaultBlockSize() {
      return 0;
    }

    @Override
    public long getPos() {
      return stream.getPosition();
    }

    @Override
    public void write(int value) throws IOException {
      stream.write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      stream.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      stream.force();
    }
  }
}
