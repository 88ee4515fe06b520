package io.sluice.common.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sluice.common.credential.ClusterSecret;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate whose signature is an HMAC of its key under the cluster secret. A node puts it at
 * the end of its chain. The TLS handshake proves that the node owns the key, so a copy of the
 * certificate is useless. See {@code docs/formats/membership.md}.
 *
 * <p>The few fields are encoded here, because loading a certificate library would slow every start.
 */
final class MemberProof {
  private static final X500Principal NAME = new X500Principal("CN=Sluice cluster member");
  private static final String HMAC_WITH_SHA256 = "2a864886f70d0209";

  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;

  private MemberProof() {}

  static X509Certificate of(PublicKey key, ClusterSecret secret) {
    byte[] algorithm =
        der(SEQUENCE, der(OBJECT_IDENTIFIER, HexFormat.of().parseHex(HMAC_WITH_SHA256)));
    byte[] validity =
        der(
            SEQUENCE,
            der(UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
            der(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
    byte[] serial = der(INTEGER, new byte[] {1});
    byte[] name = NAME.getEncoded();
    byte[] certificate =
        der(
            SEQUENCE,
            der(SEQUENCE, serial, algorithm, name, validity, name, key.getEncoded()),
            algorithm,
            der(BIT_STRING, new byte[1], secret.sign(key)));
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(certificate));
    } catch (CertificateException e) {
      throw new IllegalStateException("this Java cannot read the proof of membership", e);
    }
  }

  /** Returns whether a chain ends with the proof for the key of its first certificate. */
  static boolean isValid(X509Certificate[] chain, ClusterSecret secret) {
    return MessageDigest.isEqual(
        chain[chain.length - 1].getSignature(), secret.sign(chain[0].getPublicKey()));
  }

  /** Returns the operator's certificates in a chain. */
  static X509Certificate[] without(X509Certificate[] chain) {
    boolean present = chain[chain.length - 1].getSubjectX500Principal().equals(NAME);
    return Arrays.copyOf(chain, chain.length - (present ? 1 : 0));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    byte[] digits = BigInteger.valueOf(length).toByteArray();
    int start = digits.length > 1 && digits[0] == 0 ? 1 : 0;
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > Byte.MAX_VALUE) {
      out.write(0x80 | (digits.length - start));
    }
    out.write(digits, start, digits.length - start);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
