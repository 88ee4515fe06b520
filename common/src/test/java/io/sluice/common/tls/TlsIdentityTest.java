package io.sluice.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.SslContext;
import io.sluice.common.config.SettingsException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("security")
class TlsIdentityTest {
  private static final String KEY = "key_store_path";

  @TempDir private static Path folder;
  private static TestAuthority authority;
  private static Path edge;

  @BeforeAll
  static void issue() throws Exception {
    authority = TestAuthority.create(folder, "plant");
    edge = authority.issue("edge-1", "dns:localhost");
  }

  private static StoreFile store(Path path) {
    return StoreFile.of(KEY, path, TestAuthority.PASSWORD);
  }

  private static void assertRefused(StoreFile keys, StoreFile trust, String... words) {
    assertThatThrownBy(() -> TlsIdentity.load(keys, trust))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining(KEY)
        .hasMessageContainingAll(words)
        .hasMessageNotContaining(TestAuthority.PASSWORD);
  }

  @Test
  void tellsWhoseItIsAndUntilWhen() throws Exception {
    TlsIdentity identity = TlsIdentity.load(store(edge), store(authority.trustStore()));
    assertThat(identity.subject()).isEqualTo("CN=edge-1");
    assertThat(identity.expiresAt())
        .isBetween(
            Instant.now().plus(Duration.ofDays(29)), Instant.now().plus(Duration.ofDays(31)));
  }

  @Test
  void onlyConnectsWithoutAKeyStore() throws Exception {
    TlsIdentity identity = TlsIdentity.load(null, null);
    assertThat(identity.subject()).isNull();
    assertThat(identity.expiresAt()).isNull();
    assertThat(identity.trustManager().getAcceptedIssuers())
        .as("the JDK's own authorities")
        .isNotEmpty();
  }

  @Test
  void readsTrustFromPemAndJks() throws Exception {
    assertThat(trusted(authority.pem())).isEqualTo(1);
    Path jks = folder.resolve("trust.jks");
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    KeyStore pkcs12 =
        KeyStore.getInstance(authority.trustStore().toFile(), TestAuthority.PASSWORD.toCharArray());
    store.setCertificateEntry("a", pkcs12.getCertificate(pkcs12.aliases().nextElement()));
    try (OutputStream out = Files.newOutputStream(jks)) {
      store.store(out, TestAuthority.PASSWORD.toCharArray());
    }
    assertThat(trusted(jks)).isEqualTo(1);
  }

  private static int trusted(Path path) throws SettingsException {
    return TlsIdentity.load(null, store(path)).trustManager().getAcceptedIssuers().length;
  }

  @Test
  void namesWhatIsWrongWithAStore() throws Exception {
    assertRefused(store(folder.resolve("none.p12")), null, "none.p12", "does not exist");
    assertRefused(store(folder), null, "is a folder");
    Path file = folder.resolve("file.p12");
    Files.write(file, new byte[0]);
    assertRefused(store(file), null, "is empty");
    Files.writeString(file, "key_store_path=");
    assertRefused(store(file), null, "neither a PKCS12 nor a JKS store");
    assertRefused(StoreFile.of(KEY, edge, "another"), null, "does not open with this password");
    // The JDK opens none of them, not even with the right one.
    assertRefused(StoreFile.of(KEY, edge, "Schl\u00fcssel"), null, "in ASCII only");
    assertRefused(store(authority.trustStore()), null, "has no private key");
    assertRefused(null, store(edge), "has no certificate to trust");
    assertRefused(store(authority.pem()), null, "is a PEM file, but must be a PKCS12 or JKS");
    byte[] whole = Files.readAllBytes(edge);
    Files.write(file, Arrays.copyOf(whole, whole.length / 2));
    assertRefused(store(file), null, "is cut short");
  }

  @Test
  void refusesACertificateThatBelongsToAnotherKey() throws Exception {
    char[] password = TestAuthority.PASSWORD.toCharArray();
    for (List<String> keys :
        List.of(List.of("-keyalg", "EC", "-groupname", "secp384r1"), List.of("-keyalg", "RSA"))) {
      TestAuthority same = TestAuthority.create(folder, "keys-of-" + keys.get(1), keys);
      KeyStore one = KeyStore.getInstance(same.issue("one").toFile(), password);
      assertRefused(
          store(withKeyOf(one, KeyStore.getInstance(same.issue("two").toFile(), password))),
          null,
          "has a certificate that belongs to another private key");
      assertRefused(
          store(withKeyOf(one, KeyStore.getInstance(edge.toFile(), password))),
          null,
          "has a certificate that belongs to another private key");
    }
  }

  private static Path withKeyOf(KeyStore certified, KeyStore keyed) throws Exception {
    return written(
        keyed.getKey("own", TestAuthority.PASSWORD.toCharArray()),
        certified.getCertificateChain("own"),
        folder.resolve("mixed.p12"));
  }

  private static Path written(Key key, Certificate[] chain, Path file) throws Exception {
    char[] password = TestAuthority.PASSWORD.toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", key, password, chain);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password);
    }
    return file;
  }

  @Test
  void startsWithAnExpiredCertificateButTakesNoneInPlaceOfAGoodOne() throws Exception {
    Path expired = authority.issue("expired", -20, 10);
    assertThat(TlsIdentity.load(store(expired), null).expiresAt()).isBefore(Instant.now());

    Path own = Files.copy(edge, folder.resolve("own.p12"));
    TlsIdentity identity = TlsIdentity.load(store(own), null);
    SslContext before = identity.connecting();
    Files.copy(expired, own, StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(identity::reload).hasMessageContainingAll(KEY, "expired at");
    Files.copy(authority.issue("early", 5, 10), own, StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(identity::reload).hasMessageContainingAll(KEY, "is not valid before");
    Files.write(own, new byte[0]);
    assertThatThrownBy(identity::reload).hasMessageContainingAll(KEY, "is empty");
    assertThat(identity.connecting()).isSameAs(before);
    assertThat(identity.subject()).isEqualTo("CN=edge-1");

    Files.copy(authority.issue("edge-2"), own, StandardCopyOption.REPLACE_EXISTING);
    identity.reload();
    assertThat(identity.connecting()).isNotSameAs(before);
    assertThat(identity.subject()).isEqualTo("CN=edge-2");
  }

  @Test
  void whatCannotListenTakesNoPlaceOfWhatDoes() throws Exception {
    Path own = Files.copy(authority.issue("ended", -20, 10), folder.resolve("listening.p12"));
    TlsIdentity identity = TlsIdentity.load(store(own), null);
    SslContext before = identity.listening();
    Files.copy(edge, own, StandardCopyOption.REPLACE_EXISTING);
    Provider broken = new WithoutContexts();
    Security.insertProviderAt(broken, 1);
    try {
      assertThatThrownBy(() -> identity.replaceExpired(Instant.now())).hasMessage("not now");
    } finally {
      Security.removeProvider(broken.getName());
    }
    assertThat(identity.listening()).isSameAs(before);
    assertThat(identity.replaceExpired(Instant.now())).isTrue();
    assertThat(identity.listening()).isNotSameAs(before);
  }

  /** Stands before the JDK's own, and fails. */
  private static final class WithoutContexts extends Provider {
    private static final long serialVersionUID = 1;

    WithoutContexts() {
      super("without-contexts", "1", "");
      putService(
          new Service(this, "SSLContext", "TLS", "none", null, null) {
            @Override
            public Object newInstance(Object parameter) {
              throw new IllegalStateException("not now");
            }
          });
    }
  }

  /** As public authorities did it: their new root was for years one that an old root had signed. */
  @Test
  void anOldRootThatHasEndedKeepsNoNewCertificateOut() throws Exception {
    TestAuthority oldRoot = TestAuthority.create(folder, "old-root");
    Certificate old = authority.signedBy(oldRoot, -100, 50);
    Path own = withIssuer(authority.issue("edge-1", -20, 10), old);
    TlsIdentity identity = TlsIdentity.load(store(own), null);
    assertThat(identity.expiresAt()).isBefore(Instant.now());
    assertThat(identity.replaceExpired(Instant.now())).as("the same").isFalse();

    Path renewed = authority.issue("edge-2");
    withIssuer(renewed, old);
    assertThat(identity.replaceExpired(Instant.now())).isTrue();
    assertThat(identity.subject()).isEqualTo("CN=edge-2");
    assertThat(identity.expiresAt()).isAfter(Instant.now().plus(Duration.ofDays(29)));

    Files.copy(renewed, own, StandardCopyOption.REPLACE_EXISTING);
    assertThat(identity.replaceExpired(Instant.now())).as("others may need the issuer").isTrue();
    assertThat(identity.replaceExpired(Instant.now())).isFalse();
  }

  @Test
  void endsWithTheIssuerThatItNeeds() throws Exception {
    Certificate issuer = authority.signedBy(TestAuthority.create(folder, "root"), -20, 25);
    assertThat(TlsIdentity.load(store(withIssuer(edge, issuer)), null).expiresAt())
        .isBefore(Instant.now().plus(Duration.ofDays(6)));
  }

  /** The key and certificate of {@code issued}, with another one of who signed it. */
  private static Path withIssuer(Path issued, Certificate issuer) throws Exception {
    char[] password = TestAuthority.PASSWORD.toCharArray();
    KeyStore store = KeyStore.getInstance(issued.toFile(), password);
    return written(
        store.getKey("own", password),
        new Certificate[] {store.getCertificate("own"), issuer},
        folder.resolve("with-issuer.p12"));
  }

  @Test
  void printsNoPassword() {
    assertThat(store(edge).toString()).contains("edge-1").doesNotContain(TestAuthority.PASSWORD);
  }
}
