package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.access.Users;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tsfile.enums.TSDataType;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;

/** The session API with real password checks over a fake cluster, and a session of root. */
abstract class SessionFixture {
  static final int SESSIONS_MAX = 4;
  static final long CURSOR_IDLE_MS = 60_000;
  static final String ADDRESS = "192.0.2.7";

  final AtomicLong nowMs = new AtomicLong(1_000);
  final FakeCluster cluster = new FakeCluster();
  final Sessions sessions =
      cluster.sessions(
          new Users(new FakeUsers(), nowMs::get),
          new Sessions.Options(SESSIONS_MAX, CURSOR_IDLE_MS),
          nowMs::get);
  Session root;

  private final class FakeUsers implements Users.Source {
    @Override
    public Optional<UserInfo> user(String name) {
      return CatalogRights.user(cluster.catalog(), name);
    }

    @Override
    public String initialRootPassword() {
      return "root";
    }

    @Override
    public long confirmedMsAgo() {
      return 0;
    }

    @Override
    public void refresh() {
      cluster.refresh();
    }
  }

  @BeforeEach
  void logInAsRoot() throws StatusException {
    root = logIn("root", "root");
  }

  Session logIn(String user, String password) throws StatusException {
    return sessions.logIn(user, password, ADDRESS, ZoneOffset.UTC);
  }

  /** Creates the user ann, who may access all data, and logs her in. */
  Session createAnn() throws StatusException {
    execute(root, "CREATE USER ann 'secret'");
    return logIn("ann", "secret");
  }

  static Result execute(Session session, String sql) throws StatusException {
    return session.execute(sql, Session.NO_TIMEOUT);
  }

  static TypedRow row(String device, long timeMs, Object value) {
    TSDataType type = value instanceof Boolean ? TSDataType.BOOLEAN : TSDataType.INT64;
    return new TypedRow(device, false, timeMs, List.of("s"), List.of(type), List.of(value));
  }

  static Tablet tablet(String device, long timeMs, long value) {
    return new Tablet(
        device,
        false,
        List.of("s"),
        List.of(TSDataType.INT64),
        1,
        LogEntry.TabletLayout.PLAIN,
        ByteBuffer.allocate(Long.BYTES).putLong(0, timeMs),
        ByteBuffer.allocate(Long.BYTES).putLong(0, value));
  }

  /** Reads at most {@code rowsMax} values of the first column. */
  static List<Long> read(Cursor cursor, int rowsMax) throws StatusException {
    List<Long> values = new ArrayList<>();
    cursor.read(
        block -> {
          int rows = Math.min(rowsMax - values.size(), block.getPositionCount());
          for (int i = 0; i < rows; i++) {
            values.add(block.getColumn(0).getLong(i));
          }
          return rows;
        });
    return values;
  }

  static void assertFails(int code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StatusException.class, e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
  }
}
