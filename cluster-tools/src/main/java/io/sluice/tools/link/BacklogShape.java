package io.sluice.tools.link;

import java.util.List;
import java.util.Random;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** How a backlog is divided. Its values are random bytes, so that compression gains nothing. */
enum BacklogShape {
  /** As few files as the memtable's size allows. */
  LARGE(1, 1),

  /** Nearly as many files as a region keeps without merging them. */
  SMALL(1, 30),

  /** Several regions, whose connections share the link. */
  REGIONS(4, 2);

  private static final int VALUE_BYTES_MAX = 256 << 10;

  private final int databases;
  private final int filesEach;

  BacklogShape(int databases, int filesEach) {
    this.databases = databases;
    this.filesEach = filesEach;
  }

  /**
   * Writes about {@code bytes} into databases whose paths begin with {@code stem}; counts the
   * points.
   */
  long write(Session edge, String stem, long bytes)
      throws IoTDBConnectionException, StatementExecutionException {
    Random random = new Random(1);
    long fileBytes = bytes / databases / filesEach;
    long rowsEach = fileBytes / VALUE_BYTES_MAX + 1;
    long points = 0;
    for (int file = 0; file < filesEach; file++) {
      for (long row = 0; row < rowsEach * databases; row++) {
        byte[] value = new byte[(int) (fileBytes / rowsEach)];
        random.nextBytes(value);
        edge.insertRecord(
            stem + row % databases + ".d",
            ++points,
            List.of("v"),
            List.of(TSDataType.BLOB),
            List.<Object>of(new Binary(value)));
      }
      edge.executeNonQueryStatement("FLUSH");
    }
    return points;
  }
}
