package io.sluice.common.tls;

import java.io.EOFException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Why a handshake failed, in words for operators of either end. */
public final class TlsFailure {
  /**
   * What the JDK and the native engine write when the other end gave up, with the alert's name in
   * RFC 8446.
   */
  private static final Pattern ALERT =
      Pattern.compile(
          "(?:Received fatal alert|Level: fatal; Alert): (\\w+)"
              + "|OPENSSL_internal:(?:SSLV3|TLSV1|TLSV13)_ALERT_(\\w+)");

  /** What the native engine itself did not like, such as UNSUPPORTED_PROTOCOL. */
  private static final Pattern NATIVE = Pattern.compile("OPENSSL_internal:(\\w+)");

  /**
   * What they write of an alert, two bytes long, that came in plain text. OpenSSL's clients, such
   * as Python's, refuse a certificate like that: they begin to encrypt later.
   */
  private static final Pattern PLAIN_ALERT =
      Pattern.compile("OPENSSL_internal:BAD_PACKET_LENGTH|AEAD cipher fragment \\(2\\)");

  /** Recent JDKs begin a message with the name of the alert that they send. */
  private static final Pattern SENT_ALERT = Pattern.compile("^\\(\\w+\\) ");

  private static final String NO_TLS = "the other end does not speak TLS";

  /** The JDK tells these apart by their text only; one it words anew is shown as it is. */
  private static final Map<String, String> WORDED =
      Map.of(
          "Empty client certificate chain", "no certificate was sent",
          "Empty server certificate chain", "no certificate was sent",
          "Unsupported or unrecognized SSL message", NO_TLS);

  private static final Map<String, String> ALERTS =
      Map.of(
          "certificate_required", "it wants a certificate, and none was sent",
          "certificate_expired", "this end's certificate has expired",
          "certificate_revoked", "this end's certificate is revoked",
          "unknown_ca", "this end's certificate is of an authority that it does not trust",
          "certificate_unknown", "it does not accept this end's certificate",
          "bad_certificate", "it does not accept this end's certificate, or got none",
          "protocol_version", "it speaks other versions of TLS",
          "handshake_failure", "the two ends have no cipher in common, or it wants a certificate");

  private TlsFailure() {}

  /**
   * @param failure what ended the handshake, or the first use of the connection after it: with TLS
   *     1.3 a client learns only then that its certificate was refused
   */
  public static String reason(Throwable failure) {
    Throwable last = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      Optional<String> known = known(cause);
      if (known.isPresent()) {
        return known.get();
      }
      last = cause;
    }
    String message = last.getMessage();
    return message == null ? last.getClass().getSimpleName() : message;
  }

  /**
   * Returns whether a handshake has failed because one end did not accept the other's certificate.
   */
  public static boolean isRefusal(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof CertificateRefusedException
                    || (cause instanceof SSLException
                        && String.valueOf(cause.getMessage()).contains("certificate_unknown")));
  }

  private static Optional<String> known(Throwable cause) {
    if (cause instanceof CertificateRefusedException) {
      return Optional.of(cause.getMessage());
    }
    if (cause instanceof EOFException
        || cause instanceof ClosedChannelException
        || cause.getClass() == SocketException.class) {
      return Optional.of("the other end closed the connection; perhaps it does not speak TLS");
    }
    if (cause instanceof SocketTimeoutException) {
      return Optional.of("the other end did not finish the handshake in time");
    }
    if ((cause instanceof SSLException || cause instanceof GeneralSecurityException)
        && cause.getMessage() != null) {
      Matcher alert = ALERT.matcher(cause.getMessage());
      if (alert.find()) {
        String name =
            alert.group(1) != null ? alert.group(1) : alert.group(2).toLowerCase(Locale.ROOT);
        String meaning = ALERTS.get(name);
        return Optional.of(
            "the other end refused with the alert "
                + name
                + (meaning == null ? "" : ": " + meaning));
      }
      if (PLAIN_ALERT.matcher(cause.getMessage()).find()) {
        return Optional.of(
            "the other end gave up; most likely it does not accept this end's certificate");
      }
      Matcher ofNative = NATIVE.matcher(cause.getMessage());
      if (ofNative.find()) {
        return Optional.of(ofNative.group(1).toLowerCase(Locale.ROOT).replace('_', ' '));
      }
      // By its name: Raft brings a Netty of its own.
      return cause.getClass().getSimpleName().equals("NotSslRecordException")
          ? Optional.of(NO_TLS)
          : Optional.ofNullable(
              WORDED.get(SENT_ALERT.matcher(cause.getMessage()).replaceFirst("")));
    }
    return Optional.empty();
  }
}
