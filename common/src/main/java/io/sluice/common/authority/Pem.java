package io.sluice.common.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/** Converts one certificate to and from its PEM text. */
public final class Pem {
  private Pem() {}

  /** Reads the first certificate of a text. */
  public static X509Certificate parse(String text) throws IOException {
    return parseAll(text).stream()
        .findFirst()
        .orElseThrow(() -> new IOException("cannot read a certificate: the text is empty"));
  }

  /** Reads all certificates of a text. */
  public static List<X509Certificate> parseAll(String text) throws IOException {
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(text.getBytes(UTF_8)))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (CertificateException e) {
      throw new IOException("cannot read a certificate: " + e.getMessage(), e);
    }
  }

  /** Returns the text of a certificate. */
  public static String of(X509Certificate certificate) throws IOException {
    try {
      return "-----BEGIN CERTIFICATE-----\n"
          + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
          + "\n-----END CERTIFICATE-----\n";
    } catch (CertificateException e) {
      throw new IOException("cannot encode a certificate: " + e.getMessage(), e);
    }
  }
}
