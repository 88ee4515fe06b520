package io.sluice.datanode.pipe.history;

import io.netty.handler.ssl.SslContext;
import io.sluice.common.config.SettingsException;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The TLS settings of simulated pipes. RSA signatures have a fixed length, which keeps histories
 * repeatable.
 */
record Certificates(SslContext receiver, Path rightAuthority, Path wrongAuthority) {
  static Certificates create(Path folder) throws Exception {
    TestAuthority authority;
    do {
      authority =
          TestAuthority.create(
              Files.createTempDirectory(folder, "tls"),
              "plant",
              List.of("-keyalg", "RSA", "-keysize", "2048"));
    } while (!hasUsualLength(authority.trustStore()));
    Path own;
    do {
      own = authority.issue("cloud", "ip:127.0.0.1");
    } while (!hasUsualLength(own));
    Path trusted = authority.trustStore();
    return new Certificates(
        TlsIdentity.load(store(own), store(trusted)).listening(),
        trusted,
        TestAuthority.create(folder, "other").trustStore());
  }

  /** Serial numbers are random, and one more byte on the link makes another history. */
  private static boolean hasUsualLength(Path file) throws Exception {
    KeyStore keys = KeyStore.getInstance(file.toFile(), TestAuthority.PASSWORD.toCharArray());
    var certificate = (X509Certificate) keys.getCertificate(keys.aliases().nextElement());
    return certificate.getSerialNumber().toByteArray().length == Long.BYTES;
  }

  /** Returns a new context, so that a history resumes no TLS session of another. */
  SslContext sender(boolean trusting) {
    try {
      return TlsIdentity.load(null, store(trusting ? rightAuthority : wrongAuthority)).connecting();
    } catch (SettingsException e) {
      throw new AssertionError(e);
    }
  }

  private static StoreFile store(Path file) throws SettingsException {
    return StoreFile.of("store", file, TestAuthority.PASSWORD);
  }
}
