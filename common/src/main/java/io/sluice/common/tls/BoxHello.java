package io.sluice.common.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.sluice.common.sync.BoxName;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;

/** The mark by which a box asks for the certificate of its cloud's built-in authority (ADR 94). */
public final class BoxHello {
  /** The box offers this application protocol. No server selects it. */
  public static final String PROTOCOL = "sluice-box/1";

  private static final int RECORD_HEADER_BYTES = 5;
  private static final int RECORD_LENGTH_OFFSET = 3;

  private BoxHello() {}

  /** Returns whether the first TLS record has arrived whole. Its header must have arrived. */
  public static boolean isComplete(ByteBuf received) {
    return received.readableBytes()
        >= RECORD_HEADER_BYTES
            + received.getUnsignedShort(received.readerIndex() + RECORD_LENGTH_OFFSET);
  }

  /** Returns whether a ClientHello has the mark. It grants nothing, so a search is sufficient. */
  public static boolean isIn(ByteBuf clientHello) {
    return clientHello.toString(ISO_8859_1).contains(PROTOCOL);
  }

  /** Returns whether a key belongs to a box that trusts the authority that has certified it. */
  static boolean isSentBy(OwnKey own, X509ExtendedTrustManager authorities) {
    return own != null
        && BoxName.isSubject(own.certificate().getSubjectX500Principal().getName())
        && Stream.of(authorities.getAcceptedIssuers())
            .anyMatch(authority -> PeerCertificate.hasSigned(authority, own.certificate()));
  }
}
