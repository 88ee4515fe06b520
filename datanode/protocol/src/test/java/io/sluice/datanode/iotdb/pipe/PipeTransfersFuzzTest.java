package io.sluice.datanode.iotdb.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.sluice.datanode.iotdb.pipe.FakeCloud.Connection;
import io.sluice.datanode.iotdb.pipe.Recording.Call;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Damages the recorded requests of real servers, including the files in them. */
@Tag("input")
@Tag("essential")
class PipeTransfersFuzzTest {
  private static final long SEED = Long.getLong("sluice.iotdb.seed", 1);
  private static final int ROUNDS = Integer.getInteger("sluice.iotdb.rounds", 3);

  /** An LZMA2 dictionary alone has 8 MB. No recorded request has more than 50 KB. */
  private static final long ALLOCATED_BYTES_MAX = 64 << 20;

  private static final int[] EXTREMES = {
    0, 1, -1, -2, 1 << 16, 1 << 24, 1 << 30, Integer.MAX_VALUE, Integer.MIN_VALUE
  };
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final Random random = new Random(SEED);

  @ParameterizedTest
  @FieldSource("io.sluice.datanode.iotdb.pipe.Recording#ALL")
  void aDamagedRequestIsAnsweredWithBoundedMemory(Recording recording, @TempDir Path directory)
      throws Exception {
    List<Call> calls = recording.calls();
    int refused = 0;
    for (int round = 0; round < ROUNDS; round++) {
      try (FakeCloud cloud = new FakeCloud(directory)) {
        for (Call call : calls) {
          try (Connection edge = cloud.admitted()) {
            refused += sendDamaged(edge, call, calls) ? 0 : 1;
          }
        }
        assertThat(cloud.receiver.stagingBytes()).isZero();
        assertThat(cloud.receiver.connections()).isZero();
      }
    }
    assertThat(refused).isBetween(ROUNDS * calls.size() / 10, ROUNDS * calls.size() - 1);
  }

  /**
   * Sends a damaged call within the transfer that it belongs to, so that a damaged piece of a file
   * is read at its seal. Returns whether everything was acknowledged.
   */
  private boolean sendDamaged(Connection edge, Call damaged, List<Call> calls) {
    List<Call> connection =
        calls.stream().filter(call -> call.connection() == damaged.connection()).toList();
    int index = connection.indexOf(damaged);
    int first = index;
    while (first > 0 && continues(connection.get(first - 1))) {
      first--;
    }
    boolean acknowledged = true;
    for (int i = first; i < connection.size(); i++) {
      TPipeTransferReq request = connection.get(i).request();
      acknowledged &= send(edge, i == index ? damage(request) : request);
      if (!continues(connection.get(i))) {
        break;
      }
    }
    return acknowledged;
  }

  private static boolean continues(Call call) {
    ByteBuffer body = call.request().body;
    return switch (call.request().type) {
      case Request.FILE_PIECE, Request.FILES_PIECE, Request.SCHEMA_PIECE -> true;
      case Request.SLICE -> body.getInt(body.limit() - 8) + 1 < body.getInt(body.limit() - 4);
      default -> false;
    };
  }

  private boolean send(Connection edge, TPipeTransferReq request) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    TSStatus status = edge.send(request);
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
    String context = "-Dsluice.iotdb.seed=%s, type %s: %s".formatted(SEED, request.type, status);
    assertThat(allocated).as(context).isLessThan(ALLOCATED_BYTES_MAX);
    assertThat(status.getCode()).as(context).isIn(200, 1802, 1808);
    assertThat(status.getMessage()).as(context).doesNotContain("failed in the receiver");
    return status.getCode() == 200;
  }

  private TPipeTransferReq damage(TPipeTransferReq request) {
    byte[] body = request.getBody().clone();
    short type = request.type;
    for (int changes = 1 + random.nextInt(2); changes > 0 && body.length > 4; changes--) {
      int at = random.nextInt(body.length - 3);
      switch (random.nextInt(8)) {
        case 0 -> body = Arrays.copyOf(body, at);
        case 1 -> type = (short) (2 + random.nextInt(12));
        case 2, 3, 4 -> ByteBuffer.wrap(body).putInt(at, EXTREMES[random.nextInt(EXTREMES.length)]);
        default -> body[at] = (byte) random.nextInt();
      }
    }
    return new TPipeTransferReq(request.version, type, ByteBuffer.wrap(body));
  }
}
