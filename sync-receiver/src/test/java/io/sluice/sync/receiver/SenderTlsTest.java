package io.sluice.sync.receiver;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.SettingsException;
import io.sluice.common.net.WhiteList;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.port.FakeSourceRegions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pipes over TLS, and what is wrong with certificates in words at the sender. */
@Tag("security")
class SenderTlsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final SyncSenderOptions FAST =
      new SyncSenderOptions(2, 5, 50, 200, 5_000, 5_000, 10_000, 4, 1, 1, 60_000);
  private static final String[] LOCAL = {"ip:127.0.0.1"};

  @TempDir private static Path certificates;
  private static TestAuthority authority;
  private static TlsIdentity cloud;
  private static TlsIdentity edge;

  @TempDir private Path folder;
  private final FakeSourceRegions regions = new FakeSourceRegions();
  private final FakeTargetCluster cluster = new FakeTargetCluster(1);
  private volatile TlsIdentity shown;
  private ReceiverServer server;
  private SyncSender sender;
  private int rows;

  @BeforeAll
  static void issue() throws Exception {
    authority = TestAuthority.create(certificates, "plant");
    cloud = identity(authority.issue("cloud", LOCAL));
    edge = identity(authority.issue("edge-1"));
  }

  private static TlsIdentity identity(Path keys) throws Exception {
    return TlsIdentity.load(
        keys == null ? null : StoreFile.of("key_store_path", keys, TestAuthority.PASSWORD),
        StoreFile.of("trust_store_path", authority.trustStore(), TestAuthority.PASSWORD));
  }

  @BeforeEach
  void start() throws Exception {
    server =
        new ReceiverServer(ReceiverServer.OPTIONS, "127.0.0.1", folder.resolve("staging"), cluster);
    server.identity = cloud;
    shown = edge;
    sender = new SyncSender(FAST, regions, trustStore -> shown.connecting(), MonotonicClock.SYSTEM);
  }

  @AfterEach
  void stop() {
    sender.close();
    server.close();
  }

  private void allow(String commonNames, boolean plain) throws Exception {
    allow(commonNames, "", plain);
  }

  private void allow(String commonNames, String denied, boolean plain) throws Exception {
    server
        .receiver()
        .replaceRules(
            new SenderRules(
                WhiteList.parse("127.0.0.1"),
                plain,
                CertificateList.parse(commonNames),
                CertificateList.parse(denied),
                cloud,
                false));
  }

  private void run(Optional<String> trustStore) {
    sender.start(
        new PipeSpec(
            "p",
            1,
            "127.0.0.1",
            server.port(),
            1_000,
            PipeScope.from(0),
            false,
            new SinkTerms(null, Compression.NONE, 0, trustStore)));
  }

  private void runWithTls() {
    run(Optional.of(""));
  }

  private void write() {
    FakeSourceRegion region =
        regions.led().isEmpty()
            ? regions.add("root.a", folder)
            : (FakeSourceRegion) regions.led().iterator().next();
    region.write("root.a.d", ++rows, "v");
    region.seal();
  }

  private void awaitError(String... parts) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              assertThat(sender.health(1).level()).isEqualTo(Health.Level.ERROR);
              assertThat(sender.health(1).cause()).contains(parts);
            });
  }

  private void awaitArrived() {
    await().atMost(PATIENCE).until(() -> cluster.points().size() == rows);
    await().atMost(PATIENCE).until(() -> sender.health(1).equals(Health.NORMAL));
  }

  @ParameterizedTest
  @EnumSource(Compression.class)
  void contentArrivesAsItWas(Compression compression) throws Exception {
    allow("edge-1", false);
    FakeSourceRegion region = regions.add("root.a", folder);
    // More than a chunk, and nothing that packs well at its end.
    for (int i = 0; i < 40_000; i++) {
      region.write("root.a.d", i, i % 3 == 0 ? "v" : Integer.toHexString(i * 0x9E3779B9));
    }
    region.seal();
    sender.start(
        new PipeSpec(
            "p",
            1,
            "127.0.0.1",
            server.port(),
            1_000,
            PipeScope.from(0),
            false,
            new SinkTerms(null, compression, 0, Optional.of(""))));
    rows = 40_000;
    awaitArrived();
    assertThat(cluster.checkpoints().get(0).pipe().subject()).isEqualTo("CN=edge-1");
  }

  @Test
  void aSenderThatIsTakenOffTheListIsToldAndGoesOnWhenItIsBack() throws Exception {
    allow("edge-*", false);
    write();
    runWithTls();
    awaitArrived();
    allow("edge-2, edge-3", false);
    write();
    awaitError("CN=edge-1 from 127.0.0.1 is not on the receiver's sync_certificate_white_list");
    assertThat(server.receiver().refuses(cluster.checkpoints().get(0).pipe())).isTrue();
    allow("edge-2, edge-1", false);
    awaitArrived();
  }

  @Test
  void theDenyListOverridesAPatternAndAnEmptyWhiteList() throws Exception {
    allow("edge-*", "edge-10", false);
    write();
    runWithTls();
    awaitArrived();

    allow("edge-*", "edge-10, edge-1", false);
    awaitError("CN=edge-1 from 127.0.0.1 is revoked", "sync_certificate_deny_list");
    assertThat(server.receiver().refuses(cluster.checkpoints().get(0).pipe())).isTrue();
    write();
    allow("", "", false);
    awaitArrived();

    // Without a white list, a certificate that has expired would count as none.
    shown = identity(authority.issue("edge-1", -20, 10));
    server.disconnectSenders();
    write();
    awaitArrived();
    allow("", "edge-1", false);
    awaitError("CN=edge-1 from 127.0.0.1 is revoked");
  }

  /** The list has its name all the while. */
  @Test
  void aPipeWhoseCertificateHasExpiredCountsAsRefusedUntilThereIsAnother() throws Exception {
    allow("edge-1", false);
    write();
    runWithTls();
    awaitArrived();
    SourceCheckpoint.PipeFacts pipe = cluster.checkpoints().get(0).pipe();

    // An open connection is not checked again. Replace the certificate first and then end the
    // connection, so that no attempt with the valid certificate can be in progress.
    shown = identity(authority.issue("edge-1", -20, 10));
    server.disconnectSenders();
    write();
    awaitError("the certificate of CN=edge-1 expired at ");
    assertThat(server.receiver().refuses(pipe)).isTrue();
    shown = edge;
    awaitArrived();
    assertThat(server.receiver().refuses(pipe)).isFalse();
  }

  @Test
  void aSenderIsToldWhatIsWrongWithItsCertificate() throws Exception {
    allow("*", false);
    shown = identity(null);
    write();
    runWithTls();
    awaitError("needs a certificate here", "key_store_path");
    shown = identity(authority.issue("edge-1", -20, 10));
    awaitError("the certificate of CN=edge-1 expired at ");
    shown = identity(authority.issue("edge-1", 10, 10));
    awaitError("the certificate of CN=edge-1 is not valid before ");
    shown = identity(TestAuthority.create(certificates, "stranger").issue("edge-1"));
    awaitError("the certificate of CN=edge-1 is of an authority that is not trusted here");
    shown = edge;
    awaitArrived();
  }

  @Test
  void aSenderSaysWhatIsWrongWithTheReceiversCertificate() throws Exception {
    write();
    server.identity = identity(authority.issue("cloud", -20, 10, LOCAL));
    runWithTls();
    awaitError("cannot establish TLS with 127.0.0.1:", "the certificate of CN=cloud expired at ");
    server.identity = identity(authority.issue("cloud", "dns:cloud.plant"));
    awaitError("the certificate of CN=cloud is for cloud.plant, not for the host 127.0.0.1");
    server.identity = identity(TestAuthority.create(certificates, "foreign").issue("cloud", LOCAL));
    awaitError("the certificate of CN=cloud is of an authority that is not trusted here");
    server.identity = cloud;
    awaitArrived();
  }

  @Test
  void aPlainSenderIsToldToUseTls() throws Exception {
    server.identity = null;
    allow("", false);
    write();
    run(Optional.empty());
    awaitError("takes senders with TLS only", "ssl='true'");
    server.identity = cloud;
    runWithTls();
    awaitArrived();
  }

  @Test
  void aReceiverWithoutTlsIsNamed() throws Exception {
    server.identity = null;
    write();
    runWithTls();
    awaitError("does not speak TLS");
    run(Optional.empty());
    awaitArrived();
  }

  @Test
  void aTrustStoreThatCannotBeReadIsNamed() throws Exception {
    sender.close();
    boolean[] there = {false};
    sender =
        new SyncSender(
            FAST,
            regions,
            trustStore -> {
              if (!there[0]) {
                throw new SettingsException("trust_store_path: " + trustStore + " is empty", null);
              }
              return edge.connecting();
            },
            MonotonicClock.SYSTEM);
    write();
    run(Optional.of("ca.pem"));
    awaitError("trust_store_path: ca.pem is empty");
    there[0] = true;
    awaitArrived();
  }
}
