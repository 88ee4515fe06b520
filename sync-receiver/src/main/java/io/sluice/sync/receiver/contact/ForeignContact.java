package io.sluice.sync.receiver.contact;

import static io.sluice.sync.receiver.contact.ContactRecorder.name;
import static io.sluice.sync.receiver.contact.ContactRecorder.text;

import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.sync.PipeCondition;
import java.util.Collection;
import java.util.UUID;

/**
 * Records what happens on one connection of an IoTDB sender. Not thread-safe.
 *
 * <p>Such a sender repeats a refused request on any of its connections, and sends other requests in
 * between. A refusal is therefore reported under its subject, such as a device or a file, and only
 * a success for the same subject ends it.
 */
public final class ForeignContact {
  private final SenderContacts contacts;
  private final SenderPipe pipe;
  private final SenderPeer peer;
  private final String connectionId = UUID.randomUUID().toString();

  /** Creates the recorder for one handshake. The user and the certificate are empty for none. */
  public ForeignContact(
      SenderContacts contacts, ForeignPipe pipe, String address, String user, String certificate) {
    this.contacts = contacts;
    this.pipe =
        new SenderPipe(
            pipe.clusterId().toString(), "", name(pipe.name()), 0, pipe.createdAtMs(), "", 0);
    this.peer = new SenderPeer(address, name(user), name(certificate), name(pipe.version()));
  }

  /** Returns a refusal as it may be logged: truncated, and without control characters. */
  public static String sanitize(String cause) {
    return text(cause, PipeCondition.CAUSE_CHARS_MAX);
  }

  /** Records that the peer was not admitted, or is no longer. */
  public void rejected(String cause, boolean byAddress) {
    contacts.add(
        new RefusedPeer(peer, sanitize(cause), contacts.nowMs(), byAddress).setClaimed(pipe));
  }

  /** Records a request of the admitted sender. */
  public void heard() {
    contacts.add(heard(connectionId, true));
  }

  /** Records that data has become durable. */
  public void applied(Collection<String> subjects) {
    contacts.add(heard(connectionId, true).setDataAtMs(contacts.nowMs()));
    for (String subject : subjects) {
      if (contacts.resolve(pipe, name(subject))) {
        contacts.add(heard(name(subject), false));
      }
    }
  }

  /** Records that a request of the admitted sender could not be applied. */
  public void refused(String subject, String cause) {
    contacts.awaitResolution(pipe, name(subject));
    contacts.add(heard(name(subject), false).setRefusal(sanitize(cause)));
  }

  /** Records the end of an admitted connection. */
  public void closed() {
    contacts.add(new SenderContact(connectionId, pipe, peer, PipeStatus.RUNNING, false));
  }

  private SenderContact heard(String channel, boolean open) {
    return new SenderContact(channel, pipe, peer, PipeStatus.RUNNING, open)
        .setHeardAtMs(contacts.nowMs());
  }
}
