package io.sluice.sync.receiver;

import io.sluice.common.net.WhiteList;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.tls.TlsIdentity;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Who may send, besides whom {@link io.sluice.sync.receiver.port.SenderUsers} asks for.
 *
 * @param addresses where senders may come from
 * @param plain whether they may come without TLS
 * @param certificates which of them may come; empty: none is asked for
 * @param denied revoked certificates, which are rejected whatever {@code certificates} says
 * @param identity judges certificates; null where there is no TLS
 * @param closed whether all senders must wait
 */
public record SenderRules(
    WhiteList addresses,
    boolean plain,
    CertificateList certificates,
    CertificateList denied,
    TlsIdentity identity,
    boolean closed) {

  /** By address alone. */
  public static SenderRules of(WhiteList addresses) {
    return new SenderRules(
        addresses, true, CertificateList.NONE, CertificateList.NONE, null, false);
  }

  /**
   * Why a sender may not come in; null when it may.
   *
   * @param tls its connection's; null for a plain one
   */
  Frame.Refused refusal(InetAddress sender, SSLSession tls) {
    String address = sender.getHostAddress();
    if (!addresses.allows(sender)) {
      return new Frame.Refused(
          Refusal.WHITE_LIST, address + " is not on the receiver's white list");
    }
    if (tls == null && !plain) {
      return uncertain(
          "the receiver takes senders with TLS only (thrift_ssl_accept_plain_senders=false): give"
              + " the PIPESINK of "
              + address
              + " ssl='true'");
    }
    Frame.Refused revoked = denial(sender, tls);
    return revoked != null || certificates.isEmpty() ? revoked : certificateRefusal(address, tls);
  }

  /** Applies the deny list, which is the only one of these rules that holds for enrolled boxes. */
  Frame.Refused denial(InetAddress sender, SSLSession tls) {
    // The name counts even if the certificate is not trusted, for example because it has expired.
    String presented = RefusedCertificates.shown(tls);
    return denied.matches(presented)
        ? uncertain(
            "%s from %s is revoked: it is on the receiver's sync_certificate_deny_list"
                .formatted(presented, sender.getHostAddress()))
        : null;
  }

  private Frame.Refused certificateRefusal(String address, SSLSession tls) {
    Optional<String> subject;
    try {
      subject = shown(tls);
    } catch (CertificateException e) {
      return uncertain("the receiver refuses " + address + ": " + e.getMessage());
    }
    if (subject.isEmpty()) {
      return uncertain(
          "a sender from %s needs a certificate here (sync_certificate_white_list): %s"
              .formatted(
                  address,
                  tls == null
                      ? "give its PIPESINK ssl='true'"
                      : "its DataNode has none (key_store_path)"));
    }
    return certificates.matches(subject.get())
        ? null
        : uncertain(
            "%s from %s is not on the receiver's sync_certificate_white_list"
                .formatted(subject.get(), address));
  }

  private static Frame.Refused uncertain(String text) {
    return new Frame.Refused(Refusal.CREDENTIALS, text);
  }

  private Optional<String> shown(SSLSession tls) throws CertificateException {
    return tls == null || identity == null
        ? Optional.empty()
        : identity.clientSubject(tls).map(subject -> subject.getName());
  }

  /** Whose certificate a sender has shown that was let in; empty for none that is believed. */
  String subject(SSLSession tls) {
    try {
      return shown(tls).orElse("");
    } catch (CertificateException e) {
      // None was asked for.
      return "";
    }
  }

  /** Whether a sender that came before would be refused, as far as is known of it. */
  boolean refuses(String address, String subject) {
    if (BoxName.isSubject(subject)) {
      return denied.matches(subject);
    }
    return !addresses.allows(address)
        || denied.matches(subject)
        || !certificates.isEmpty() && !certificates.matches(subject);
  }
}
