package io.sluice.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("security")
@Tag("essential")
class CertificateWatchTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final Logger log = (Logger) LoggerFactory.getLogger(CertificateWatch.class);
  private final ListAppender<ILoggingEvent> said = new ListAppender<>();
  @TempDir private Path folder;
  private Instant now;

  @BeforeEach
  void listen() {
    said.start();
    log.addAppender(said);
  }

  @AfterEach
  void leave() {
    log.detachAppender(said);
  }

  private void look(CertificateWatch watch, Duration later) {
    now = now.plus(later);
    watch.look();
  }

  @Test
  void warnsEachDayOfTheLastThirtyUntilItIsRenewed() throws Exception {
    TestAuthority authority = TestAuthority.create(folder, "plant");
    Path store = Files.copy(authority.issue("edge-1", 0, 100), folder.resolve("own.p12"));
    TlsIdentity identity =
        TlsIdentity.load(StoreFile.of("key_store_path", store, TestAuthority.PASSWORD), null);
    CertificateWatch watch = new CertificateWatch(() -> identity, () -> now.toEpochMilli());
    now = identity.expiresAt().minus(Duration.ofDays(31));
    watch.look();
    assertThat(said.list).isEmpty();
    assertThat(watch.secondsLeft()).isEqualTo(31 * DAY.toSeconds());

    look(watch, DAY);
    look(watch, DAY.dividedBy(2));
    assertThat(said.list).hasSize(1);
    assertThat(said.list.get(0).getFormattedMessage()).contains("CN=edge-1", "in 30 days");
    look(watch, DAY);
    assertThat(said.list).hasSize(2);

    Files.copy(authority.issue("edge-1", 0, 300), store, StandardCopyOption.REPLACE_EXISTING);
    identity.reload();
    look(watch, DAY);
    assertThat(said.list).hasSize(2);
    look(watch, Duration.ofDays(300));
    assertThat(said.list.get(2).getFormattedMessage()).contains("CN=edge-1", "expired at");
    assertThat(watch.secondsLeft()).isNegative();
  }

  /** An hour before it was said for that day. */
  @Test
  void saysAtOnceThatItHasEnded() throws Exception {
    Path store = TestAuthority.create(folder, "plant").issue("edge-1", 0, 100);
    TlsIdentity identity =
        TlsIdentity.load(StoreFile.of("key_store_path", store, TestAuthority.PASSWORD), null);
    CertificateWatch watch = new CertificateWatch(() -> identity, () -> now.toEpochMilli());
    now = identity.expiresAt().minus(Duration.ofHours(1));
    watch.look();
    look(watch, Duration.ofHours(1));
    look(watch, Duration.ofHours(1));
    assertThat(said.list.stream().map(ILoggingEvent::getLevel))
        .containsExactly(Level.WARN, Level.ERROR);
  }

  @Test
  void saysOnceThatTheCertificateOfWhoSignedItIsMissing() throws Exception {
    TestAuthority authority = TestAuthority.create(folder, "intermediate");
    char[] password = TestAuthority.PASSWORD.toCharArray();
    Path whole = authority.issue("edge-1", 0, 100);
    KeyStore store = KeyStore.getInstance(whole.toFile(), password);
    Certificate[] alone = {store.getCertificate("own")};
    store.setKeyEntry("own", store.getKey("own", password), password, alone);
    Path file = folder.resolve("alone.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password);
    }
    StoreFile keys = StoreFile.of("key_store_path", file, TestAuthority.PASSWORD);
    now = Instant.now();
    assertThat(saidOf(TlsIdentity.load(keys, null)))
        .singleElement()
        .asString()
        .contains("CN=edge-1", "without that of CN=intermediate");
    StoreFile trust = StoreFile.of("trust_store_path", authority.pem(), "");
    assertThat(saidOf(TlsIdentity.load(keys, trust))).isEmpty();
    StoreFile both = StoreFile.of("key_store_path", whole, TestAuthority.PASSWORD);
    assertThat(saidOf(TlsIdentity.load(both, null))).isEmpty();
  }

  private List<String> saidOf(TlsIdentity identity) {
    said.list.clear();
    CertificateWatch watch = new CertificateWatch(() -> identity, () -> now.toEpochMilli());
    watch.look();
    watch.look();
    return said.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}
