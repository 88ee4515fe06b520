package io.sluice.datanode.iotdb.pipe;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;

/**
 * What a real IoTDB server sent through four pipes with different settings. The data is made up:
 * all ten types, aligned and not, written in every way, with deletions and schema changes.
 *
 * <p>None of the servers chose to send WAL entries. The recording of 2.0.1 therefore ends with such
 * requests, and with the rarer insert nodes, as the classes of that release serialize them.
 *
 * <p>{@code NAME.calls.gz} has, for each acknowledged call, the connection (int16), the request
 * type (int16), the length of the body (int32) and the body. {@code NAME.points.gz} has the points
 * that the server itself returned in the end, as sorted lines of path, timestamp, type and value.
 * All paths begin with {@code root.NAME}.
 */
public record Recording(String name) {
  /** The recordings of IoTDB 1.3.7, 2.0.1 and 2.0.7. */
  public static final List<Recording> ALL =
      List.of(new Recording("v137"), new Recording("v201"), new Recording("v207"));

  /** One call, and the number of the connection on which it was made. */
  public record Call(int connection, TPipeTransferReq request) {}

  /** Returns the calls in their order. */
  public List<Call> calls() throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(read(".calls.gz")));
    List<Call> calls = new ArrayList<>();
    while (in.available() > 0) {
      short connection = in.readShort();
      short type = in.readShort();
      ByteBuffer body = ByteBuffer.wrap(in.readNBytes(in.readInt()));
      calls.add(new Call(connection, new TPipeTransferReq(Request.VERSION, type, body)));
    }
    return calls;
  }

  /** Returns the points that a receiver must have after the calls. */
  public List<String> points() throws IOException {
    return new String(read(".points.gz"), StandardCharsets.UTF_8)
        .lines()
        .map(Recording::reprinted)
        .toList();
  }

  /** Java 17 made the recordings, and printed some numbers with more digits than later versions. */
  private static String reprinted(String point) {
    int value = point.lastIndexOf(' ') + 1;
    String head = point.substring(0, value);
    if (head.endsWith(" FLOAT ")) {
      return head + Float.parseFloat(point.substring(value));
    }
    return head.endsWith(" DOUBLE ") ? head + Double.parseDouble(point.substring(value)) : point;
  }

  private byte[] read(String suffix) throws IOException {
    try (InputStream in = new GZIPInputStream(Recording.class.getResourceAsStream(name + suffix))) {
      return in.readAllBytes();
    }
  }
}
