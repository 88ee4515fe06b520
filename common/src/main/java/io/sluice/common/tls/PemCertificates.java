package io.sluice.common.tls;

import io.sluice.common.file.ByteOrderMarks;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificates in a PEM file (RFC 7468), each by itself or several as PKCS#7, whose name some
 * programs leave out. Whatever stands around them is passed over: the JDK's own reader stops at a
 * byte order mark, and at a private key.
 */
final class PemCertificates {
  private static final String BEGIN = "-----BEGIN ";

  private static final Pattern CERTIFICATES =
      Pattern.compile(
          "-----BEGIN ((?:X509 )?CERTIFICATE|PKCS7|CMS)-----([^-]*)(-----END \\1-----)?");

  private PemCertificates() {}

  static boolean isPem(byte[] bytes) {
    return text(bytes).contains(BEGIN);
  }

  private static String text(byte[] bytes) {
    return new String(
        bytes,
        ByteOrderMarks.isUtf16(bytes) ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
  }

  /**
   * @return all of them, perhaps none
   * @throws CertificateException saying which one cannot be read
   */
  static List<Certificate> read(byte[] bytes) throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> found = new ArrayList<>();
    Matcher each = CERTIFICATES.matcher(text(bytes));
    while (each.find()) {
      int number = found.size() + 1;
      if (each.group(3) == null) {
        throw new CertificateException("certificate " + number + " in it has no END line");
      }
      try {
        byte[] encoded = Base64.getMimeDecoder().decode(each.group(2));
        if (!found.addAll(factory.generateCertificates(new ByteArrayInputStream(encoded)))) {
          throw new CertificateException("nothing between its lines");
        }
      } catch (CertificateException | IllegalArgumentException e) {
        throw new CertificateException("certificate " + number + " in it is damaged", e);
      }
    }
    return found;
  }
}
