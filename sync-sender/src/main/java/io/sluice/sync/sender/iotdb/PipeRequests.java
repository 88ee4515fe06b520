package io.sluice.sync.sender.iotdb;

import com.github.luben.zstd.Zstd;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.time.TimePrecision;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.jpountz.lz4.LZ4Factory;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.tsfile.utils.ReadWriteIOUtils;

/** Builds the requests of IoTDB's call {@code pipeTransfer}. */
final class PipeRequests {
  private static final byte VERSION = 1;
  private static final short HANDSHAKE_V1 = 1;
  private static final short FILE_PIECE = 4;
  private static final short FILE_SEAL = 5;
  private static final short TABLET_BATCH = 6;
  private static final short HANDSHAKE_V2 = 51;
  private static final short COMPRESSED = 300;
  private static final byte LZ4 = 2;
  private static final byte ZSTD = 3;

  private PipeRequests() {}

  @FunctionalInterface
  private interface Body {
    void write(DataOutputStream out) throws IOException;
  }

  /** Returns a handshake that forbids IoTDB to convert values to the type of an existing series. */
  static TPipeTransferReq handshake(
      UUID clusterId, String user, String password, TimePrecision precision) throws IOException {
    Map<String, String> parameters =
        Map.of(
            "timestampPrecision",
            precision.word(),
            "clusterID",
            clusterId.toString(),
            "username",
            user,
            "password",
            password,
            "convertOnTypeMismatch",
            "false",
            "loadTsFileStrategy",
            "sync");
    return request(HANDSHAKE_V2, out -> ReadWriteIOUtils.write(parameters, out));
  }

  /** Returns the only handshake that the first releases of IoTDB 1.3 know. */
  static TPipeTransferReq oldHandshake(TimePrecision precision) throws IOException {
    return request(HANDSHAKE_V1, out -> ReadWriteIOUtils.write(precision.word(), out));
  }

  static TPipeTransferReq piece(String fileName, long offset, byte[] bytes) throws IOException {
    return request(
        FILE_PIECE,
        out -> {
          ReadWriteIOUtils.write(fileName, out);
          out.writeLong(offset);
          out.writeInt(bytes.length);
          out.write(bytes);
        });
  }

  static TPipeTransferReq seal(String fileName, long lengthBytes) throws IOException {
    return request(
        FILE_SEAL,
        out -> {
          ReadWriteIOUtils.write(fileName, out);
          out.writeLong(lengthBytes);
        });
  }

  static TPipeTransferReq tablets(RowBatch batch, IotdbVersion version) throws IOException {
    List<DenseTablet> tablets = DenseTablet.of(batch);
    return request(
        TABLET_BATCH,
        out -> {
          out.writeInt(0); // WAL entries
          out.writeInt(0); // plan nodes
          out.writeInt(tablets.size());
          for (DenseTablet tablet : tablets) {
            tablet.write(out, version);
          }
        });
  }

  /** Returns the compressed request, or the request itself if that is not longer. */
  static TPipeTransferReq compressed(TPipeTransferReq request, Compression method)
      throws IOException {
    if (method == Compression.NONE) {
      return request;
    }
    byte[] body = request.getBody();
    byte[] plain =
        ByteBuffer.allocate(Byte.BYTES + Short.BYTES + body.length)
            .put(request.getVersion())
            .putShort(request.getType())
            .put(body)
            .array();
    boolean zstd = method == Compression.ZSTD;
    byte[] packed =
        zstd ? Zstd.compress(plain) : LZ4Factory.fastestInstance().fastCompressor().compress(plain);
    TPipeTransferReq wrapped =
        request(
            COMPRESSED,
            out -> {
              out.writeByte(1); // the number of compressors
              out.writeByte(zstd ? ZSTD : LZ4);
              out.writeInt(plain.length);
              out.write(packed);
            });
    return wrapped.body.remaining() < body.length ? wrapped : request;
  }

  private static TPipeTransferReq request(short type, Body body) throws IOException {
    var bytes = new ByteArrayOutputStream();
    body.write(new DataOutputStream(bytes));
    return new TPipeTransferReq(VERSION, type, ByteBuffer.wrap(bytes.toByteArray()));
  }
}
