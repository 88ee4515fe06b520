package io.sluice.datanode.session;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sluice.common.Patience;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.write.WriteOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that the operator sees rejected writes in the metrics and in the log. */
@Tag("input")
@Tag("essential")
class RejectedWritesTest extends SessionFixture {
  private static final long NANOSECONDS = 1_700_000_000_000_000_000L;

  private final Logger logger = (Logger) LoggerFactory.getLogger(RejectedWrites.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void captureLog() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void releaseLog() {
    logger.detachAppender(log);
  }

  private double rejected(int code) {
    return cluster
        .meters
        .get("sluice.writes.rejected")
        .tag("code", Integer.toString(code))
        .counter()
        .count();
  }

  private List<String> lines() {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void eachRowOfABatchIsCountedUnderItsOwnCode() throws StatusException {
    List<TypedRow> rows =
        List.of(
            row("root.db.d", 1, 1L),
            row("gateway7.d", 2, 1L),
            row("root.db.d", NANOSECONDS, 1L),
            row("root.db.d", 3, true));
    List<WriteOutcome> outcomes =
        root.writer()
            .writeRows(
                rows.size() + 1,
                i -> {
                  if (i == rows.size()) {
                    throw new StatusException(StatusCode.ILLEGAL_PARAMETER, "line 5 is cut off");
                  }
                  return rows.get(i);
                });

    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(200, 509, 701, 507, 303);
    assertThat(Stream.of(509, 701, 507, 303).map(this::rejected)).containsOnly(1.0);
    assertThat(lines()).hasSize(4);
    assertThat(lines().get(0)).contains("'root'", ADDRESS, "gateway7.d", "509");
    assertThat(lines().get(1)).contains("root.db.d", "too large for milliseconds");
  }

  @Test
  void everyKindOfWriteIsCountedOnceAndOtherErrorsAreNot() throws StatusException {
    String insert = " insert into root.db.d(time, s) values (" + NANOSECONDS + ", 1)";
    assertThat(root.writer().writeRow(row("root.db.d", NANOSECONDS, 1L), Runnable::run)).isDone();
    root.writer().writeTablet(tablet("root.db.d", NANOSECONDS, 1));
    root.writer().writeTablets(List.of(tablet("root.db.d", NANOSECONDS, 1)));
    assertFails(701, () -> execute(root, insert));
    root.executeBatch(List.of(insert, "not SQL"));
    assertThat(rejected(701)).isEqualTo(5);

    assertFails(700, () -> execute(root, "INSERT INTO gateway7.d(time, s) VALUES (1, 1)"));
    assertFails(700, () -> execute(root, "SELECT FROM"));
    assertThat(rejected(700)).isEqualTo(1);
  }

  @Test
  void loadAndSelectIntoAreCountedButQueriesAreNot() throws StatusException {
    execute(root, "INSERT INTO root.db.d(time, s) VALUES (1, 1)");
    String copy = "SELECT s INTO root.db.copy(s) FROM root.db.d";
    execute(root, "CREATE USER ann 'secret'");
    cluster.grant("ann", "root.other.**", Privilege.READ_TIMESERIES);
    Session ann = logIn("ann", "secret");

    assertFails(803, () -> execute(ann, copy));
    assertFails(803, () -> execute(ann, "LOAD '/import'"));
    ann.executeBatch(List.of("load \"/import\""));
    assertFails(803, () -> execute(ann, "LOAD CONFIGURATION"));
    assertFails(803, () -> execute(ann, "SELECT s FROM root.db.d"));
    assertThat(rejected(803)).isEqualTo(3);

    Cursor copying = (Cursor) execute(root, copy);
    cluster.databases.get("root.db").forEach(region -> region.schemaFull = true);
    assertFails(StatusCode.SERIES_LIMIT, () -> read(copying, 1));
    assertThat(rejected(StatusCode.SERIES_LIMIT)).isEqualTo(1);
  }

  @Test
  void anAsynchronousLoadThatFailsIsCountedAndLogged(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("a.tsfile"), "not a TsFile");

    execute(root, "LOAD '" + file + "' WITH ('async'='true')");

    Patience.await().until(() -> !log.list.isEmpty());
    assertThat(lines()).singleElement().asString().contains("[LOAD]", "a.tsfile");
    assertThat(rejected(StatusCode.EXECUTE_ERROR)).isEqualTo(1);
  }

  @Test
  void aRequestThatIsRejectedAsAWholeCountsAllItsRows() throws StatusException {
    Session ann = createAnn();
    cluster.grant("ann", "root.other.**", Privilege.INSERT_TIMESERIES);
    assertFails(803, () -> ann.writer().writeRows(3, i -> row("root.db.d", i, 1L)));
    execute(root, "DROP USER ann");
    assertFails(802, () -> ann.writer().writeRows(2, i -> row("root.db.d", i, 1L)));
    assertThat(rejected(803)).isEqualTo(3);
    assertThat(rejected(802)).isEqualTo(2);
  }

  @Test
  void aRepeatedRejectionIsLoggedOnceAMinuteInOneShortLine() throws StatusException {
    TypedRow forged = row("x\nERROR " + "y".repeat(10_000), 1, 1L);
    root.writer().writeRows(100, i -> forged);
    assertThat(lines()).hasSize(1);
    assertThat(lines().get(0)).doesNotContain("\n").hasSizeLessThan(1_200);

    nowMs.addAndGet(RejectedWrites.INTERVAL_MS);
    root.writer().writeRows(100, i -> forged);
    assertThat(lines()).hasSize(2);
    assertThat(rejected(509)).isEqualTo(200);
  }

  @Test
  void manyClientsTogetherCannotFloodTheLog() throws StatusException {
    for (int i = 0; i < 100; i++) {
      try (Session session = sessions.logIn("root", "root", "192.0.2." + i, ZoneOffset.UTC)) {
        assertFails(509, () -> session.writer().writeTablet(tablet("gateway7.d", 1, 1)));
      }
    }
    assertThat(lines()).hasSize(RejectedWrites.LINES_PER_INTERVAL_MAX);
  }
}
