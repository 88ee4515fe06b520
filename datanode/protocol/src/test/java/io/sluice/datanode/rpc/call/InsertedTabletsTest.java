package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.region.entry.LogEntry;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.tsfile.compress.ICompressor;
import org.apache.tsfile.encoding.encoder.Encoder;
import org.apache.tsfile.encoding.encoder.TSEncodingBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tablets of clients, over a socket with the published stubs. */
@Timeout(180)
class InsertedTabletsTest extends CalledServer {
  private TSInsertTabletReq tablet(int rows, ByteBuffer times, ByteBuffer values) {
    return new TSInsertTabletReq(
        client.sessionId,
        "root.db.d",
        List.of("a", "b"),
        values,
        times,
        List.of((int) TSDataType.INT32.getType(), (int) TSDataType.TEXT.getType()),
        rows);
  }

  private static ByteBuffer tabletValues(int rows, byte... nulls) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (int i = 0; i < rows; i++) {
      out.writeInt(i);
    }
    for (int i = 0; i < rows; i++) {
      out.writeInt(1);
      out.writeByte('x');
    }
    out.write(nulls);
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  private static ByteBuffer times(int rows) {
    ByteBuffer times = ByteBuffer.allocate(rows * Long.BYTES);
    for (int i = 0; i < rows; i++) {
      times.putLong(i);
    }
    return times.flip();
  }

  @Test
  void aTabletReachesTheLogAsItsBytes() throws Exception {
    ByteBuffer values = tabletValues(8, (byte) 1, (byte) 3, (byte) 0, (byte) 0);
    ok(client.calls.insertTablet(tablet(8, times(8), values.duplicate())));
    LogEntry.InsertTablet entry = cluster.entries(LogEntry.InsertTablet.class).get(0);
    assertThat(entry.values()).isEqualTo(values);
    assertThat(entry.times()).isEqualTo(times(8));
    assertThat(entry.layout()).isEqualTo(LogEntry.TabletLayout.PLAIN);
    TsBlock block = block(ok(client.execute("select a, b from root.db.d", 9)).queryResult.get(0));
    assertThat(block.getColumn(0).isNull(1)).isTrue();
    assertThat(block.getColumn(0).getInt(2)).isEqualTo(2);
    assertThat(block.getColumn(1).getBinary(0).toString()).isEqualTo("x");
  }

  @Test
  void aTabletWhoseListsDoNotFitIsRefused() throws Exception {
    List<TSInsertTabletReq> bad = new ArrayList<>();
    bad.add(tablet(8, times(7), tabletValues(8)));
    bad.add(tablet(8, times(8), tabletValues(7)));
    bad.add(tablet(8, times(8), tabletValues(8, (byte) 1, (byte) 0)));
    bad.add(tablet(8, times(8), tabletValues(8, (byte) 0, (byte) 0, (byte) 0)));
    bad.add(tablet(-1, times(0), tabletValues(0)));
    bad.add(tablet(1 << 29, times(0), tabletValues(0)));
    TSInsertTabletReq types = tablet(8, times(8), tabletValues(8));
    types.setTypes(List.of(1));
    bad.add(types);
    TSInsertTabletReq encoded = tablet(8, times(8), tabletValues(8));
    encoded.setIsCompressed(true);
    encoded.setEncodingTypes(List.of((byte) 0));
    bad.add(encoded);
    TSInsertTabletReq table = tablet(8, times(8), tabletValues(8));
    table.setWriteToTable(true);
    bad.add(table);
    for (TSInsertTabletReq request : bad) {
      assertThat(client.calls.insertTablet(request).getCode()).as("%s", request).isIn(300, 303);
    }
    assertThat(ok(client.execute("select * from root.db.d", 1)).queryResult).isEmpty();
  }

  @Test
  void encodedTabletsKeepTheirLayout() throws Exception {
    TSInsertTabletReq encoded =
        tablet(8, ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.wrap(new byte[] {3}));
    encoded.setIsCompressed(true);
    encoded.setEncodingTypes(List.of((byte) 4, (byte) 4, (byte) 0));
    encoded.setCompressType((byte) 7);
    assertThat(client.calls.insertTablet(encoded).getCode()).isEqualTo(303);
    LogEntry.InsertTablet entry = cluster.entries(LogEntry.InsertTablet.class).get(0);
    assertThat(entry.layout().toString()).contains("encoded=true", "TS_2DIFF", "PLAIN", "LZ4");
    assertThat(entry.values()).isEqualTo(ByteBuffer.wrap(new byte[] {3}));
  }

  @Test
  void anEncodedTabletIsReadBack() throws Exception {
    int rows = 20;
    ByteArrayOutputStream times = new ByteArrayOutputStream();
    Encoder encoder =
        TSEncodingBuilder.getEncodingBuilder(TSEncoding.TS_2DIFF).getEncoder(TSDataType.INT64);
    ByteArrayOutputStream values = new ByteArrayOutputStream();
    Encoder gorilla =
        TSEncodingBuilder.getEncodingBuilder(TSEncoding.GORILLA).getEncoder(TSDataType.DOUBLE);
    for (int i = 0; i < rows; i++) {
      encoder.encode(1_000L * i, times);
      gorilla.encode(i / 4.0, values);
    }
    encoder.flush(times);
    gorilla.flush(values);
    TSInsertTabletReq request =
        new TSInsertTabletReq(
            client.sessionId,
            "root.db.d",
            List.of("a"),
            compressed(values),
            compressed(times),
            List.of((int) TSDataType.DOUBLE.getType()),
            rows);
    request.setIsCompressed(true);
    request.setEncodingTypes(
        List.of(TSEncoding.TS_2DIFF.serialize(), TSEncoding.GORILLA.serialize()));
    request.setCompressType(CompressionType.LZ4.serialize());
    ok(client.calls.insertTablet(request));
    TsBlock block = block(ok(client.execute("select a from root.db.d", 99)).queryResult.get(0));
    assertThat(block.getPositionCount()).isEqualTo(rows);
    assertThat(block.getTimeByIndex(19)).isEqualTo(19_000);
    assertThat(block.getColumn(0).getDouble(19)).isEqualTo(4.75);
  }

  private static ByteBuffer compressed(ByteArrayOutputStream bytes) throws IOException {
    byte[] packed = ICompressor.getCompressor(CompressionType.LZ4).compress(bytes.toByteArray());
    return ByteBuffer.allocate(packed.length + Integer.BYTES)
        .put(packed)
        .putInt(bytes.size())
        .flip();
  }
}
