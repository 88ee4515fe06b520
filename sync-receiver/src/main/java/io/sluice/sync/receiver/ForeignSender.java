package io.sluice.sync.receiver;

import io.netty.channel.Channel;
import io.sluice.common.credential.Verifier;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.sync.receiver.contact.ForeignContact;
import io.sluice.sync.receiver.contact.ForeignPipe;
import io.sluice.sync.receiver.contact.SenderContacts;
import io.sluice.sync.receiver.net.ReceiverConnection;
import io.sluice.sync.receiver.net.RevocationGate;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.staging.IncomingFiles;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the receiver's rules and limits to a connection on which a sender speaks one of IoTDB's
 * protocols, and reports the sender for SHOW SENDERS. Not thread-safe.
 */
public final class ForeignSender {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final Channel channel;
  private final String address;
  private final ReceiverConnection.Admission admission;
  private final Supplier<Frame.Refused> brokenRule;
  private final SenderUsers users;
  private final SenderContacts contacts;
  private final IncomingFiles files;

  /** Null unless the sender is admitted. */
  private ForeignContact contact;

  private UUID cluster;

  /** Both null for a sender without a user. */
  private String user;

  private Verifier verifier;

  /** Checks the password of a sender whose address and certificate are acceptable. */
  @FunctionalInterface
  public interface Login<S> {
    /** Returns the sender's session. */
    S logIn() throws StatusException;
  }

  ForeignSender(
      Channel channel,
      ReceiverConnection.Admission admission,
      Supplier<Frame.Refused> brokenRule,
      SenderUsers users,
      SenderContacts contacts,
      IncomingFiles files) {
    this.channel = channel;
    this.address =
        channel.remoteAddress() instanceof InetSocketAddress remote
            ? remote.getAddress().getHostAddress()
            : "";
    this.admission = admission;
    this.brokenRule = brokenRule;
    this.users = users;
    this.contacts = contacts;
    this.files = files;
  }

  /** Returns the peer's IP address. */
  public String address() {
    return address;
  }

  /** Returns whether a sender must and can log in as root with the password root. */
  public boolean needsDefaultLogin() {
    return users.requirement().isPresent() && users.hasDefaultRootPassword();
  }

  /**
   * Admits a sender that is not admitted at present.
   *
   * @param name of the sender's user; null for none
   * @throws StatusException with the reason, which has been logged and reported
   */
  public <S> S admit(ForeignPipe pipe, String name, Login<S> login) throws StatusException {
    if (address.isEmpty()) {
      throw new StatusException(StatusCode.PIPESERVER_ERROR, "the connection is closed");
    }
    var claimed =
        new ForeignContact(
            contacts, pipe, address, name == null ? "" : name, admission.subject(channel));
    Frame.Refused refused = admission.admit(channel);
    if (refused != null) {
      throw reject(claimed, refused);
    }
    try {
      if (users.isRevoked(pipe.clusterId(), admission.subject(channel))) {
        throw reject(claimed, RevocationGate.REFUSAL);
      }
      Frame.Refused missing = name == null ? missingUser() : null;
      if (missing != null) {
        throw reject(claimed, missing);
      }
      S session = logIn(claimed, name, login);
      user = name;
      cluster = pipe.clusterId();
      verifier = name == null ? null : users.verifier(name).orElse(null);
      contact = claimed;
      contact.heard();
      return session;
    } finally {
      if (contact == null) {
        admission.left(channel);
      }
    }
  }

  private <S> S logIn(ForeignContact claimed, String name, Login<S> login) throws StatusException {
    try {
      return login.logIn();
    } catch (StatusException e) {
      throw reject(claimed, userRefused(name, e.getMessage()));
    }
  }

  /** Checks a request of an admitted sender against the current rules and users. */
  public void check() throws StatusException {
    Frame.Refused refused = brokenRule.get();
    if (users.isRevoked(cluster, admission.subject(channel))) {
      refused = RevocationGate.REFUSAL;
    } else if (refused == null && user == null) {
      refused = missingUser();
    } else if (refused == null && (verifier == null || !users.holds(user, verifier))) {
      refused = userRefused(user, "the user was dropped or has another password");
    }
    if (refused != null) {
      throw reject(contact, refused);
    }
    contact.heard();
  }

  /** Returns the refusal of a sender without a user, or null if it needs none. */
  private Frame.Refused missingUser() {
    return users
        .requirement()
        .map(
            reason ->
                new Frame.Refused(
                    Refusal.CREDENTIALS,
                    "an IoTDB sender from "
                        + address
                        + " needs a user and password here."
                        + " Set 'username' and 'password' in its sink, if its version has them. "
                        + reason.explanation()))
        .orElse(null);
  }

  private Frame.Refused userRefused(String name, String reason) {
    return new Frame.Refused(
        Refusal.CREDENTIALS, "user '%s' from %s is refused: %s".formatted(name, address, reason));
  }

  private StatusException reject(ForeignContact claimed, Frame.Refused refused) {
    if (refused.code() != Refusal.STOPPING) {
      claimed.rejected(refused.text(), refused.code() == Refusal.WHITE_LIST);
    }
    log(refused.text());
    return new StatusException(StatusCode.PIPESERVER_ERROR, refused.text());
  }

  private void log(String cause) {
    String text = address + ": " + ForeignContact.sanitize(cause);
    if (admission.isNews(new Frame.Refused(Refusal.PROTOCOL, text))) {
      LOG.warn("Refused the IoTDB sender {}", text);
    }
  }

  /** Returns the files in transfer. */
  public IncomingFiles files() {
    return files;
  }

  /** Reports that a request is durable, which ends earlier refusals of the same subjects. */
  public void applied(Collection<String> subjects) {
    contact.applied(subjects);
  }

  /** Logs and reports why a request concerning a subject, such as a file, was not applied. */
  public void refused(String subject, String cause) {
    contact.refused(subject, cause);
    log(cause);
  }

  /** Ends the admission and deletes the files in transfer. Idempotent. */
  public void leave() {
    if (contact != null) {
      files.clear();
      contact.closed();
      contact = null;
      admission.left(channel);
    }
  }
}
