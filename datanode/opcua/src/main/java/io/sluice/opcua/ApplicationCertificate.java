package io.sluice.opcua;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.security.CertificateGroup;
import org.eclipse.milo.opcua.stack.core.security.CertificateValidator;
import org.eclipse.milo.opcua.stack.core.security.DefaultCertificateGroup;
import org.eclipse.milo.opcua.stack.core.security.MemoryCertificateQuarantine;
import org.eclipse.milo.opcua.stack.core.security.MemoryTrustListManager;
import org.eclipse.milo.opcua.stack.core.util.CertificateUtil;
import org.eclipse.milo.opcua.stack.core.util.SelfSignedCertificateBuilder;
import org.eclipse.milo.opcua.stack.core.util.SelfSignedCertificateGenerator;

/** The self-signed certificate with which an OPC UA application identifies itself. */
public record ApplicationCertificate(KeyPair keys, X509Certificate certificate) {
  private static final int KEY_BITS = 2_048;

  // An edge and a PLC can both have a wrong clock, and nobody is there to renew a certificate.
  private static final Instant VALID_FROM = Instant.EPOCH;
  private static final Instant VALID_UNTIL = Instant.parse("2099-12-31T00:00:00Z");

  public static ApplicationCertificate generate(String name) throws IOException {
    try {
      KeyPair keys = SelfSignedCertificateGenerator.generateRsaKeyPair(KEY_BITS);
      String id = UUID.randomUUID().toString();
      return new ApplicationCertificate(
          keys,
          new SelfSignedCertificateGenerator()
              .generateSelfSigned(
                  keys,
                  Date.from(VALID_FROM),
                  Date.from(VALID_UNTIL),
                  name + " " + id.substring(0, 8),
                  "Sluice",
                  null,
                  null,
                  null,
                  null,
                  "urn:sluice:" + id,
                  List.of("localhost"),
                  List.of("127.0.0.1"),
                  SelfSignedCertificateBuilder.SA_SHA256_RSA));
    } catch (Exception e) {
      throw new IOException("cannot create a certificate: " + e.getMessage(), e);
    }
  }

  /** Returns this certificate as Milo takes it, together with the check of the peer's. */
  public CertificateGroup group(CertificateValidator peers) {
    return DefaultCertificateGroup.forIdentity(
        keys,
        new X509Certificate[] {certificate},
        new MemoryTrustListManager(),
        new MemoryCertificateQuarantine(),
        peers);
  }

  /** Returns the file that an operator gives to a server. */
  static Path publicFile(Settings node) {
    return node.folder(Parameters.DN_SYSTEM_DIR).resolve("opcua-client.der");
  }

  /** Returns the certificate of a node, and creates it if there is none. */
  static synchronized ApplicationCertificate of(Settings node) throws IOException {
    Path publicFile = publicFile(node);
    Path keyFile = publicFile.resolveSibling("opcua-client.key");
    try {
      if (!Files.exists(publicFile)) {
        ApplicationCertificate created = generate("Sluice edge");
        Files.createDirectories(publicFile.getParent());
        DurableFiles.replacePrivately(keyFile, created.keys.getPrivate().getEncoded());
        DurableFiles.replace(publicFile, created.certificate.getEncoded());
      }
      X509Certificate certificate =
          CertificateUtil.decodeCertificate(Files.readAllBytes(publicFile));
      PrivateKey key =
          KeyFactory.getInstance("RSA")
              .generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(keyFile)));
      return new ApplicationCertificate(new KeyPair(certificate.getPublicKey(), key), certificate);
    } catch (GeneralSecurityException | UaException e) {
      throw new IOException(
          publicFile + " or its key is damaged. Delete it to get a new one: " + e.getMessage(), e);
    }
  }

  public String uri() {
    return CertificateUtil.getSanUri(certificate).orElse("urn:sluice");
  }

  public static String fingerprint(X509Certificate certificate) {
    try {
      return "sha256:"
          + HexFormat.of()
              .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encode a decoded certificate", e);
    }
  }
}
