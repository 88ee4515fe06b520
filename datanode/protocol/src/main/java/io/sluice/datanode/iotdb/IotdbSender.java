package io.sluice.datanode.iotdb;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.Sessions;
import io.sluice.sync.receiver.ForeignSender;
import io.sluice.sync.receiver.contact.ForeignPipe;
import io.sluice.sync.receiver.staging.IncomingFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A client connection in the role of an IoTDB sender. Used by one call at a time; {@link #admitted}
 * and {@link #hasPartialFiles} may be called from other threads.
 */
public final class IotdbSender implements AutoCloseable {
  /** The name under which a received file is loaded. Its deletion file has it as a prefix. */
  private static final String LOCAL_NAME = "received.tsfile";

  private final ForeignSender receiver;
  private final Sessions sessions;
  private final RequestMemory memory;
  private final Supplier<Optional<String>> passwordRefusal;

  /** Null unless the sender is admitted. */
  private volatile Session session;

  /**
   * Creates the state of a connection that has not shaken hands.
   *
   * @param receiver null on a port that accepts no senders
   * @param passwordRefusal tells why the connection must not carry a password
   */
  public IotdbSender(
      ForeignSender receiver,
      Sessions sessions,
      RequestMemory memory,
      Supplier<Optional<String>> passwordRefusal) {
    this.passwordRefusal = passwordRefusal;
    this.memory = memory;
    this.receiver = receiver;
    this.sessions = sessions;
  }

  /** Returns the peer's IP address, or the empty text on a port that accepts no senders. */
  public String address() {
    return receiver == null ? "" : receiver.address();
  }

  /** Returns whether a sender must and can log in as root with the password root. */
  public boolean needsDefaultLogin() {
    return receiver != null && receiver.needsDefaultLogin();
  }

  /**
   * Admits the sender. A further handshake replaces the earlier one and discards its files.
   *
   * @param user null for none; such a sender is not restricted, if the receiver accepts it
   * @throws StatusException with the reason, which has been logged and reported
   */
  public void admit(ForeignPipe pipe, String user, String password) throws StatusException {
    if (receiver == null) {
      throw new StatusException(StatusCode.PIPESERVER_ERROR, "This port accepts no senders");
    }
    close();
    session = receiver.admit(pipe, user, () -> logIn(user, password));
  }

  private Session logIn(String user, String password) throws StatusException {
    Optional<String> refusal = user == null ? Optional.empty() : passwordRefusal.get();
    if (refusal.isPresent()) {
      throw new StatusException(StatusCode.EXECUTE_ERROR, refusal.get());
    }
    return sessions.logInSender(user, password, address());
  }

  /** Returns whether a handshake has succeeded. */
  public boolean admitted() {
    return session != null;
  }

  /**
   * Must precede every request but a handshake. If it throws, the sender is not admitted, and the
   * caller must close the connection so that the sender shakes hands again.
   */
  public void requireAdmitted() throws StatusException {
    if (!admitted()) {
      throw new StatusException(
          StatusCode.PIPESERVER_ERROR, "a request of a pipe without a successful handshake");
    }
    try {
      receiver.check();
    } catch (StatusException e) {
      close();
      throw e;
    }
  }

  /** Returns the session of the admitted sender. */
  public Session session() {
    return session;
  }

  /** Returns the memory that the senders of this node share. */
  public RequestMemory memory() {
    return memory;
  }

  /** Returns the files that the admitted sender is transferring. */
  public IncomingFiles files() {
    return receiver.files();
  }

  /** Returns whether a transfer has begun and is not finished. */
  public boolean hasPartialFiles() {
    return admitted() && !files().isEmpty();
  }

  /**
   * Loads a transferred TsFile, reports the outcome, and deletes all files of the connection. The
   * points are durable on return.
   *
   * @param deletions the name of its {@code .mods} or {@code .mods2} file; null for none
   */
  public void load(String tsFile, String deletions) throws StatusException {
    try {
      Path path = files().rename(tsFile, LOCAL_NAME);
      if (deletions != null) {
        files().rename(deletions, LOCAL_NAME + (deletions.endsWith(".mods2") ? ".mods2" : ".mods"));
      }
      load(path, tsFile);
      applied(List.of(tsFile));
    } catch (IOException e) {
      throw notLoaded(tsFile, StatusCode.EXECUTE_ERROR, e.getMessage(), e);
    } finally {
      files().clear();
    }
  }

  private void load(Path path, String name) throws StatusException {
    try {
      session.loadReceived(path);
    } catch (StatusException e) {
      // The local path means nothing to the sender.
      String reason =
          e.getMessage().replaceAll("(file )?" + Pattern.quote(path.toString()), "the file");
      throw notLoaded(name, e.code(), reason, e);
    }
  }

  private StatusException notLoaded(String name, int code, String reason, Exception cause) {
    String text = "cannot load %s: %s".formatted(name, reason);
    refused(name, text);
    return new StatusException(code, text, cause);
  }

  /** Reports that a request is durable, which ends earlier refusals of the same subjects. */
  public void applied(Collection<String> subjects) {
    receiver.applied(subjects);
  }

  /** Logs and reports why a request concerning a subject, such as a device, was not applied. */
  public void refused(String subject, String cause) {
    receiver.refused(subject, cause);
  }

  /** Ends the admission and deletes the files in transfer. Idempotent. */
  @Override
  public void close() {
    Session closing = session;
    if (closing != null) {
      session = null;
      closing.close();
      receiver.leave();
    }
  }
}
