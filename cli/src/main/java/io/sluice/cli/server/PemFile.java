package io.sluice.cli.server;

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
 * The text of a PEM file (RFC 7468). The JDK's reader is not used on the whole file, because it
 * stops at a private key or a byte-order mark, both of which nodes accept.
 */
record PemFile(String text) {
  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN ((?:X509 )?CERTIFICATE|PKCS7|CMS)-----([^-]*)(-----END \\1-----)?");

  /** Returns null if the bytes are not a PEM file. */
  static PemFile of(byte[] bytes) {
    // PEM is ASCII, so removing the zero bytes decodes UTF-16 in either byte order.
    String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
    return text.contains("-----BEGIN ") ? new PemFile(text) : null;
  }

  /** Returns all certificates, including those in PKCS#7 bundles. */
  List<Certificate> certificates() throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> found = new ArrayList<>();
    for (Matcher block = BLOCK.matcher(text); block.find(); ) {
      String damaged = "certificate " + (found.size() + 1) + " is damaged or incomplete";
      boolean added;
      try {
        byte[] encoded = Base64.getMimeDecoder().decode(block.group(2));
        added = found.addAll(factory.generateCertificates(new ByteArrayInputStream(encoded)));
      } catch (CertificateException | IllegalArgumentException e) {
        throw new CertificateException(damaged, e);
      }
      if (!added || block.group(3) == null) {
        throw new CertificateException(damaged);
      }
    }
    if (found.isEmpty()) {
      throw new CertificateException("the PEM file contains no certificate");
    }
    return found;
  }
}
