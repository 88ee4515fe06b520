package io.sluice.datanode.pipe.history;

import io.netty.handler.ssl.SslContext;
import io.sluice.common.config.SettingsException;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import java.nio.file.Path;
import java.util.List;

/**
 * The TLS settings of simulated pipes. RSA signatures have a fixed length, which keeps histories
 * repeatable.
 */
record Certificates(SslContext receiver, Path rightAuthority, Path wrongAuthority) {
  static Certificates create(Path folder) throws Exception {
    TestAuthority authority =
        TestAuthority.create(folder, "plant", List.of("-keyalg", "RSA", "-keysize", "2048"));
    Path trusted = authority.trustStore();
    return new Certificates(
        TlsIdentity.load(store(authority.issue("cloud", "ip:127.0.0.1")), store(trusted))
            .listening(),
        trusted,
        TestAuthority.create(folder, "other").trustStore());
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
