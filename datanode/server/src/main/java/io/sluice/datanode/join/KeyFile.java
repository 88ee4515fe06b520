package io.sluice.datanode.join;

import io.sluice.common.config.SettingsException;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TlsIdentity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;

/**
 * A PKCS12 file with one key that the node manages. Its permissions protect it, not its password.
 */
record KeyFile(Path path) {
  private static final String ALIAS = "key";
  private static final String PASSWORD = "sluice";

  boolean exists() {
    return Files.exists(path);
  }

  /** Replaces the file durably. */
  void write(PrivateKey key, X509Certificate... chain) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(ALIAS, key, PASSWORD.toCharArray(), chain);
      store.store(bytes, PASSWORD.toCharArray());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot write " + path + ": " + e.getMessage(), e);
    }
    DurableFiles.replacePrivately(path, bytes.toByteArray());
  }

  Content read() throws IOException {
    try {
      KeyStore store = KeyStore.getInstance(path.toFile(), PASSWORD.toCharArray());
      return new Content(
          (PrivateKey) store.getKey(ALIAS, PASSWORD.toCharArray()),
          (X509Certificate) store.getCertificate(ALIAS));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  /** Loads the key for connections that trust the authority in a PEM file. */
  TlsIdentity identity(Path authority) throws IOException {
    return load(StoreFile.of("the authority", authority, ""));
  }

  KeyManager keyManager() throws IOException {
    return load(null).keyManager();
  }

  private TlsIdentity load(StoreFile trust) throws IOException {
    try {
      return TlsIdentity.load(StoreFile.of("the managed key store", path, PASSWORD), trust);
    } catch (SettingsException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  record Content(PrivateKey key, X509Certificate certificate) {}
}
