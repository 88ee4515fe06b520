package io.sluice.datanode.iotdb.classic;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.LogText;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.session.SessionSchema;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sync.receiver.contact.ForeignPipe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.apache.iotdb.service.rpc.thrift.TSyncIdentityInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receiving end of one connection. If {@link #sendFile} or {@link #sendPipeData} throws, the
 * caller must close the connection. Not thread-safe.
 */
public final class ClassicReceiver {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");
  private static final int LOGGED_NAME_CHARS_MAX = 200;
  private static final String MODS = ".mods";
  private static final String RESOURCE = ".resource";

  /** The subject of a refusal that concerns no file or path. */
  private static final String PROTOCOL = "PipeData";

  private final IotdbSender sender;

  /** Null until a handshake of this protocol has succeeded. */
  private Fingerprints fingerprints;

  /** The database of the sender's region; empty if it does not tell, or if it has tables. */
  private String database = "";

  /** Creates the adapter for a connection. */
  public ClassicReceiver(IotdbSender sender) {
    this.sender = sender;
  }

  /** Admits the sender, which has no credentials. A rejected sender keeps its data and retries. */
  public void handshake(TSyncIdentityInfo identity) throws StatusException {
    fingerprints = null;
    // The protocol has no cluster ID.
    UUID cluster =
        UUID.nameUUIDFromBytes(("classic/" + sender.address()).getBytes(StandardCharsets.UTF_8));
    String version = ForeignPipe.PRODUCT + " " + identity.version;
    sender.admit(
        new ForeignPipe(cluster, identity.pipeName, identity.createTime, version), null, null);
    database = identity.database.startsWith("root.") ? identity.database : "";
    fingerprints = new Fingerprints(identity.pipeName, identity.createTime);
  }

  /**
   * Stores a piece of a file. Every transfer starts at offset 0: a sender of 1.x that is told to
   * continue elsewhere does not seek, and sends the wrong bytes.
   */
  public void sendFile(String name, long offset, ByteBuffer bytes) throws StatusException {
    requireHandshake();
    if (name.endsWith(RESOURCE)) {
      // IoTDB's index of the file adds nothing to it.
      return;
    }
    try {
      sender.files().write(name, offset, bytes);
    } catch (IOException e) {
      String tsFile = name.endsWith(MODS) ? name.substring(0, name.length() - MODS.length()) : name;
      throw refused(tsFile, "cannot receive " + name, failure(e));
    }
  }

  /** Applies a change unless it was applied before. It is durable on return. */
  public void sendPipeData(ByteBuffer message) throws StatusException {
    requireHandshake();
    String subject = PROTOCOL;
    try {
      PipeData data = PipeData.decode(message);
      boolean applied;
      if (data instanceof PipeData.TsFile file) {
        subject = file.name();
        applied = sender.session().receipts().applyOnce(receipt(file), () -> load(file.name()));
      } else {
        PipeData.Deletion deletion = (PipeData.Deletion) data;
        subject = "the deletion of " + deletion.path();
        applied =
            sender
                .session()
                .receipts()
                .applyOnce(fingerprints.of(deletion, sender.address()), () -> delete(deletion));
      }
      if (!applied) {
        LOG.info(
            "Skipped {} from {}: it was applied before",
            LogText.sanitize(subject, LOGGED_NAME_CHARS_MAX),
            sender.address());
      }
      sender.applied(List.of(subject, PROTOCOL));
    } catch (StatusException e) {
      throw refused(subject, "cannot apply " + subject, e);
    } finally {
      sender.files().clear();
    }
  }

  private void requireHandshake() throws StatusException {
    sender.requireAdmitted();
    if (fingerprints == null) {
      throw new StatusException(
          StatusCode.PIPESERVER_ERROR, "the handshake was that of another protocol");
    }
  }

  private Receipt receipt(PipeData.TsFile file) throws StatusException {
    try {
      int crc32c = DurableFiles.crc32c(sender.files().path(file.name()));
      return fingerprints.of(
          file,
          sender.files().length(file.name()),
          crc32c,
          database.isEmpty() ? "" : LegalPath.of(database));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private void load(String name) throws StatusException {
    if (!database.isEmpty()) {
      try {
        sender.session().schema().createDatabase(database);
      } catch (StatusException e) {
        // The code also stands for a database above or below it, which then takes the points.
        ignore(StatusCode.DATABASE_ALREADY_EXISTS, e);
      }
    }
    sender.load(name, sender.files().length(name + MODS) < 0 ? null : name + MODS);
  }

  private void delete(PipeData.Deletion deletion) throws StatusException {
    if (deletion.times().empty()) {
      return;
    }
    SessionSchema schema = sender.session().schema();
    for (String path : pathsInDatabase(deletion)) {
      try {
        List<PathPattern> patterns = LegalPath.iotdbPatterns(List.of(path));
        schema.deleteData(patterns, deletion.times());
        if (deletion.times().equals(TimeRange.ALL)) {
          // The sender may create the series again with another type.
          for (WriteOutcome outcome : schema.deleteMatchingSeries(patterns)) {
            outcome.orThrow();
          }
        }
      } catch (StatusException e) {
        ignore(StatusCode.PATH_NOT_EXIST, e);
      }
    }
  }

  /** A deletion of {@code root.**} concerns only the sender's database, not those of others. */
  private List<String> pathsInDatabase(PipeData.Deletion deletion) throws StatusException {
    String name = deletion.database().isEmpty() ? database : deletion.database();
    PathPattern scope = LegalPath.pattern((name.isEmpty() ? "root" : name) + ".**");
    PathPattern pattern = LegalPath.pattern(deletion.path());
    if (scope.includes(pattern)) {
      return List.of(deletion.path());
    } else if (pattern.includes(scope)) {
      return List.of(scope.toString());
    }
    return sender.session().schema().findSeries(deletion.path()).stream()
        .map(series -> series.key().path())
        .filter(scope::matches)
        .toList();
  }

  private static void ignore(int code, StatusException failure) throws StatusException {
    if (failure.code() != code) {
      throw failure;
    }
  }

  private static StatusException failure(IOException cause) {
    return new StatusException(StatusCode.EXECUTE_ERROR, FileTrouble.textOf(cause), cause);
  }

  private StatusException refused(String subject, String what, StatusException cause) {
    String text = what + ": " + cause.getMessage();
    sender.refused(subject, text);
    return new StatusException(cause.code(), text, cause);
  }
}
