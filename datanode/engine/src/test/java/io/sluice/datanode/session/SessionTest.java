package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.credential.Verifier;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drives the session API as a protocol adapter would. */
@Tag("input")
@Tag("essential")
class SessionTest extends SessionFixture {
  private static final String DEVICE = "root.db.d";
  private static final String INSERT = "INSERT INTO root.db.d(time, s) VALUES (9, 9)";

  private Cursor select(Session session) throws StatusException {
    return (Cursor) execute(session, "SELECT s FROM root.db.d");
  }

  private void writeThreeRows() throws StatusException {
    assertThat(root.writer().writeRows(3, i -> row(DEVICE, i, (long) i)))
        .containsOnly(WriteOutcome.DONE);
  }

  @Test
  void everyKindOfWriteIsReadThroughACursor() throws StatusException {
    SessionWriter writer = root.writer();
    assertThat(writer.writeRow(row(DEVICE, 1, 1L), Runnable::run).join().done()).isTrue();
    writer.writeRows(1, i -> row(DEVICE, 2, 2L));
    writer.writeTextRows(1, i -> new TextRow(DEVICE, false, 3, List.of("`s`"), List.of("3")));
    writer.writeTablet(tablet(DEVICE, 4, 4));
    writer.writeTablets(List.of(tablet(DEVICE, 5, 5)));
    assertThat(execute(root, INSERT)).isEqualTo(new Result.Done(""));

    Cursor cursor = select(root);
    assertThat(cursor.columns()).extracting(ResultColumn::name).containsExactly("root.db.d.s");
    assertThat(read(cursor, 4)).containsExactly(1L, 2L, 3L, 4L);
    assertThat(cursor.isClosed()).isFalse();
    assertThat(cluster.queryMemory.usedBytes()).isPositive();
    assertThat(read(cursor, 2)).containsExactly(5L, 9L);
    assertThat(cursor.isClosed()).isTrue();
    assertThat(cluster.queryMemory.usedBytes()).isZero();
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void aRowDoesNotBlockItsCallerAndATabletIsNotCopied() throws StatusException {
    FakeRegionAccess region = (FakeRegionAccess) cluster.regionForWriting(DEVICE);
    region.onDisk = new CompletableFuture<>();
    CompletableFuture<WriteOutcome> pending =
        root.writer().writeRow(row(DEVICE, 1, 1L), Runnable::run);
    assertThat(pending).isNotDone();
    region.onDisk.complete(null);
    assertThat(pending).isCompletedWithValue(WriteOutcome.DONE);

    Tablet tablet = tablet(DEVICE, 2, 2);
    root.writer().writeTablet(tablet);
    assertThat(cluster.entries(LogEntry.InsertTablet.class).get(0).values().array())
        .isSameAs(tablet.values().array());
  }

  @Test
  void privilegesApplyToEveryOperation() throws StatusException {
    writeThreeRows();
    Session ann = createAnn();
    cluster.grant("ann", "root.other.**", Privilege.INSERT_TIMESERIES);
    for (ThrowingCallable operation : operations(ann)) {
      assertFails(StatusCode.NO_PERMISSION, operation);
    }
    assertThat(ann.writer().writeTablet(tablet("root.other.d", 1, 1)).done()).isTrue();
  }

  private List<ThrowingCallable> operations(Session session) {
    List<String> series = List.of("root.db.d.s");
    return List.of(
        () -> execute(session, INSERT),
        () -> select(session),
        () -> session.selectRows(series, TimeRange.ALL, Session.NO_TIMEOUT),
        () -> session.selectLast(series, 0, Session.NO_TIMEOUT),
        () -> session.writer().writeRow(row(DEVICE, 1, 1L), Runnable::run).join(),
        () -> session.writer().writeRows(1, i -> row(DEVICE, 1, 1L)),
        () ->
            session
                .writer()
                .writeTextRows(1, i -> new TextRow(DEVICE, false, 1, List.of("s"), List.of("1"))),
        () -> session.writer().writeTablet(tablet(DEVICE, 1, 1)),
        () -> session.writer().writeTablets(List.of(tablet(DEVICE, 1, 1))),
        () -> session.schema().findSeries("root.db.**"),
        () -> session.schema().deleteCheckedRange(series, TimeRange.ALL),
        () -> session.schema().deleteSeries(series),
        () -> session.schema().deleteDatabases(List.of("root.db")),
        () -> session.schema().dropTemplate("t"));
  }

  @Test
  void aWriteToAnAliasNeedsThePrivilegeForItsSeries() throws StatusException {
    execute(root, "CREATE TIMESERIES root.db.d.secret(s) INT64");
    Session ann = createAnn();
    cluster.grant("ann", "root.db.d.s", Privilege.INSERT_TIMESERIES);
    assertFails(StatusCode.NO_PERMISSION, () -> ann.writer().writeTablet(tablet(DEVICE, 1, 1)));
  }

  @Test
  void aSessionAndItsCursorsEndWhenItsUserIsRecreated() throws StatusException {
    writeThreeRows();
    Session old = createAnn();
    Cursor cursor = select(old);
    assertThat(read(cursor, 1)).containsExactly(0L);

    execute(root, "DROP USER ann");
    Session recreated = createAnn();

    assertFails(StatusCode.NOT_LOGGED_IN, () -> read(cursor, 1));
    assertThat(cluster.openScans()).isZero();
    for (ThrowingCallable operation : operations(old)) {
      assertFails(StatusCode.NOT_LOGGED_IN, operation);
    }
    assertThat(read(select(recreated), 10)).hasSize(3);
  }

  @Test
  void aBatchSetsTheZoneForItsLaterStatementsAndForTheSession() throws StatusException {
    String insert = "INSERT INTO root.db.d(time, s) VALUES (1970-01-01T05:00:00, 1)";
    assertThat(
            root.executeBatch(
                List.of("SET TIME_ZONE = +04:00", insert, "SET TIME_ZONE = +03:00", insert)))
        .containsOnly(WriteOutcome.DONE);

    String query = "SELECT count(s) FROM root.db.d WHERE time = 3600000 OR time = 7200000";
    assertThat(read((Cursor) execute(root, query), 10)).containsExactly(2L);
    assertThat(root.zone().getId()).isEqualTo("+03:00");
  }

  @Test
  void aRunningBatchDoesNotContinueAsTheRecreatedUser() throws StatusException {
    writeThreeRows();
    Session old = createAnn();
    UserInfo recreated = cluster.users.get(0).deepCopy().setSalt(new byte[Verifier.SALT_BYTES]);
    ((FakeRegionAccess) cluster.regionOf(DEVICE)).beforeEach =
        () -> cluster.users.set(0, recreated);
    List<String> batch =
        List.of("DELETE FROM root.db.d.s", INSERT, "ALTER USER ann SET PASSWORD 'stolen'");
    assertThat(old.executeBatch(batch))
        .extracting(WriteOutcome::code)
        .containsExactly(StatusCode.SUCCESS, StatusCode.NOT_LOGGED_IN, StatusCode.NOT_LOGGED_IN);
  }

  @Test
  void aCachedLoginDoesNotOutliveItsUser() throws StatusException {
    createAnn().close();
    execute(root, "DROP USER ann");
    execute(root, "CREATE USER ann 'another'");
    assertFails(StatusCode.WRONG_PASSWORD, () -> logIn("ann", "secret"));
  }

  @Test
  void aSessionSurvivesAChangeOfItsPassword() throws StatusException {
    Session ann = createAnn();
    byte[] salt = cluster.users.get(0).getSalt();
    execute(root, "ALTER USER ann SET PASSWORD 'changed'");
    assertThat(cluster.users.get(0).getSalt()).isNotEqualTo(salt);
    assertThat(execute(ann, INSERT)).isInstanceOf(Result.Done.class);
  }

  @Test
  void sessionsAreLimitedAndClosingOneTwiceFreesOneSlot() throws StatusException {
    for (int i = 1; i < SESSIONS_MAX; i++) {
      logIn("root", "root");
    }
    assertFails(StatusCode.EXECUTE_ERROR, () -> logIn("root", "root"));
    root.close();
    root.close();
    assertFails(StatusCode.NOT_LOGGED_IN, () -> execute(root, INSERT));
    logIn("root", "root");
    assertFails(StatusCode.EXECUTE_ERROR, () -> logIn("root", "root"));
  }

  @Test
  void cursorsAreLimitedAndExpireUnlessTheirRowsAreInTransit() throws StatusException {
    writeThreeRows();
    List<Cursor> cursors = new ArrayList<>();
    for (int i = 0; i < Session.CURSORS_MAX; i++) {
      cursors.add(select(root));
    }
    assertFails(717, () -> select(root));
    cursors.get(0).beginDelivery();

    nowMs.addAndGet(CURSOR_IDLE_MS + 1);
    assertThat(root.hasIdleCursors()).isTrue();
    root.expireIdleCursors();

    assertFails(StatusCode.NO_SUCH_QUERY, () -> read(cursors.get(1), 1));
    assertThat(read(cursors.get(0), 10)).hasSize(3);
    assertThat(cluster.queryMemory.usedBytes()).isZero();
    assertThat(root.hasCursors()).isFalse();
    assertThat(cluster.openScans()).isZero();
  }
}
