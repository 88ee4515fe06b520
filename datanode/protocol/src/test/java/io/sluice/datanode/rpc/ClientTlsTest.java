package io.sluice.datanode.rpc;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.statement.FakeCluster;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.IoTDBConnectionException;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The published client library against a port with TLS. */
@Timeout(180)
@Tag("security")
class ClientTlsTest {
  private static final String[] LOCAL = {"dns:localhost", "ip:127.0.0.1"};
  private static final int TLS_HANDSHAKE = 0x16;

  @TempDir private static Path folder;
  private static TestAuthority authority;
  private static Path issued;
  private static Path trusted;

  private final Logger log = (Logger) LoggerFactory.getLogger(FirstBytes.class);
  private final ListAppender<ILoggingEvent> said = new ListAppender<>();
  private volatile PortSecurity security;
  private LoopbackServer server;

  @BeforeAll
  static void issue() throws Exception {
    authority = TestAuthority.create(folder, "plant");
    issued = authority.issue("node", LOCAL);
    trusted = authority.trustStore();
  }

  @BeforeEach
  void start() throws Exception {
    said.start();
    log.addAppender(said);
    security = new PortSecurity(identity(issued), false);
    server = LoopbackServer.start(Credentials.of("root", "root"), () -> security);
  }

  @AfterEach
  void stop() throws Exception {
    log.detachAppender(said);
    server.close();
  }

  private static TlsIdentity identity(Path keys) throws Exception {
    return TlsIdentity.load(StoreFile.of("key_store_path", keys, TestAuthority.PASSWORD), null);
  }

  private Session session(Path trust) {
    return server
        .session("root", "root")
        .useSSL(true)
        .trustStore(trust.toString())
        .trustStorePwd(TestAuthority.PASSWORD)
        .build();
  }

  private void assertServed() throws Exception {
    Session session = session(trusted);
    session.open();
    try (SessionDataSet versions = session.executeQueryStatement("show version")) {
      assertThat(versions.hasNext()).isTrue();
    }
    session.close();
  }

  private void assertSaid(String... words) {
    await()
        .untilAsserted(
            () ->
                assertThat(said.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .anySatisfy(line -> assertThat(line).contains(words)));
  }

  @Test
  void largeFramesGoBothWays() throws Exception {
    Session session = session(trusted);
    session.open();
    int rows = 200_000;
    Tablet tablet =
        new Tablet("root.db.d", List.of(new MeasurementSchema("s", TSDataType.INT64)), rows);
    for (int row = 0; row < rows; row++) {
      tablet.addTimestamp(row, row);
      tablet.addValue("s", row, (long) row);
    }
    session.insertTablet(tablet);
    session.setFetchSize(rows);
    int read = 0;
    try (SessionDataSet all = session.executeQueryStatement("select s from root.db.d")) {
      while (all.hasNext()) {
        assertThat(all.next().getFields().get(0).getLongV()).isEqualTo(read++);
      }
    }
    assertThat(read).isEqualTo(rows);
    session.close();
  }

  @Test
  void aPlainClientIsToldToUseTls() throws Exception {
    Session plain = server.session("root", "root").build();
    assertThatThrownBy(plain::open).hasMessageContaining("accepts only TLS clients");
    security = new PortSecurity(security.identity(), true);
    plain.open();
    plain.close();
    assertServed();
  }

  @Test
  void aClientWithTlsIsNamedOnAPlainPort() throws Exception {
    security = PortSecurity.NONE;
    assertThatThrownBy(session(trusted)::open).isInstanceOf(IoTDBConnectionException.class);
    assertSaid("speaks TLS, which this port does not");
  }

  @Test
  void aClientThatDoesNotBelieveTheNodeIsNamed() throws Exception {
    Path strange = TestAuthority.create(folder, "stranger").trustStore();
    assertThatThrownBy(session(strange)::open).isInstanceOf(IoTDBConnectionException.class);
    assertSaid("did not finish a TLS handshake", "certificate_unknown");
    assertServed();
  }

  /** New connections get the new certificate, open ones go on. */
  @Test
  void aRenewedCertificateHoldsForTheNextConnection() throws Exception {
    Path own = Files.copy(authority.issue("old", -20, 10, LOCAL), folder.resolve("own.p12"));
    TlsIdentity identity = identity(own);
    security = new PortSecurity(identity, false);
    assertThatThrownBy(session(trusted)::open).isInstanceOf(IoTDBConnectionException.class);
    assertSaid("did not finish a TLS handshake");
    Files.copy(issued, own, StandardCopyOption.REPLACE_EXISTING);
    identity.reload();
    assertServed();
  }

  @Test
  void aHandshakeThatStopsEndsInTime() throws Exception {
    ClientServerOptions usual = ClientServerOptions.defaults("127.0.0.1", 0);
    int waitMs = 500;
    try (ClientServer impatient =
            new ClientServer(
                new ClientServerOptions(
                    usual.host(),
                    usual.port(),
                    usual.clientsMax(),
                    usual.sendersMax(),
                    usual.workers(),
                    usual.loginFrameBytesMax(),
                    usual.frameBytesMax(),
                    usual.inFlightBytesMax(),
                    waitMs,
                    usual.frameStallMs(),
                    usual.queryIdleMs(),
                    usual.sessionIdleMs()),
                new FakeCluster().sessions(Credentials.of("root", "root")),
                new ProtocolSwitch.None(),
                () -> security,
                MonotonicClock.SYSTEM);
        Socket socket = new Socket("127.0.0.1", impatient.port())) {
      // The beginning of a record of 512 bytes, and no more.
      socket.getOutputStream().write(new byte[] {TLS_HANDSHAKE, 3, 1, 2, 0, 1});
      InputStream in = socket.getInputStream();
      in.readAllBytes();
      assertSaid("did not finish a TLS handshake", "timed out");
      await().until(() -> impatient.connections() == 0);
    }
  }
}
