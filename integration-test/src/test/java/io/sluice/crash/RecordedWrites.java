package io.sluice.crash;

import io.sluice.crash.disk.Recorder;
import io.sluice.it.Sql;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iotdb.session.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main class of a recorded process with one node that receives each {@link WriteKind} in turn.
 * Notes record when each write starts, when it is acknowledged, and what a query returns then.
 */
final class RecordedWrites {
  private static final Logger LOG = LoggerFactory.getLogger(RecordedWrites.class);

  /** The recorded machine's directory. */
  static final String NODE = "node";

  private RecordedWrites() {}

  /** The arguments are the ports of the node. */
  public static void main(String[] arguments) {
    List<Integer> ports = Stream.of(arguments).map(Integer::valueOf).toList();
    int status = 1;
    try {
      run(EmbeddedNode.start(Path.of(System.getProperty(Recorder.DISK), NODE), ports));
      Recorder.finish();
      status = 0;
    } catch (Exception | LinkageError e) {
      LOG.error("A write failed", e);
    }
    System.exit(status); // the node is still running
  }

  private static void run(EmbeddedNode node) throws Exception {
    // The client's tablet compression needs an older TsFile library than the server's.
    try (Sql sql = Sql.at("127.0.0.1", node.clientPort());
        Session tablets =
            new Session.Builder()
                .host("127.0.0.1")
                .port(node.clientPort())
                .enableAutoFetch(false)
                .enableIoTDBRpcCompression(false)
                .build()) {
      tablets.open(false);
      for (WriteKind kind : WriteKind.values()) {
        Recorder.note(started(kind));
        kind.write(sql, tablets);
        Recorder.note(acknowledged(kind));
        Recorder.note(result(kind, kind.read(sql)));
      }
    }
  }

  static String started(WriteKind kind) {
    return "started " + kind;
  }

  static String acknowledged(WriteKind kind) {
    return "acknowledged " + kind;
  }

  static String result(WriteKind kind, Sql.Table table) {
    return "result " + kind + " " + table.rows().hashCode();
  }
}
