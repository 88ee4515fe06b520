package io.sluice.datanode.pipe.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.StateFile;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.datanode.pipe.copy.core.Fingerprint;
import io.sluice.datanode.pipe.copy.core.HardwareId;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a DataNode's fingerprint with the one that it has recorded, and replaces the record
 * unless the node must wait. Format: {@code docs/formats/membership.md}. Thread-safe.
 */
public final class CopyCheck {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final String IF_UNREAD = "The node cannot tell whether it is a copy.";
  private static final String IF_UNWRITTEN =
      "The node may ask for a confirmation at its next start.";

  private final StateFile file;
  private final Fingerprint present;
  private final Optional<Stored> stored;
  private Optional<WaitingCopy> waiting = Optional.empty();

  /**
   * The content of the file.
   *
   * @param salt random since the node began to wait, and otherwise empty. It keeps an earlier
   *     confirmation on the same machine from counting again.
   */
  private record Stored(Fingerprint fingerprint, String salt) {}

  /**
   * Makes the check.
   *
   * @param directory the node's system directory
   * @param hasPipes whether the cluster has any. A node without pipes has no series to spoil.
   * @param othersWait whether the other DataNodes are waiting copies. A new node then waits too.
   */
  public CopyCheck(Path directory, Fingerprint present, boolean hasPipes, boolean othersWait) {
    this.file = new StateFile(directory.resolve(WaitingCopy.FINGERPRINT_FILE));
    this.present = present;
    this.stored = file.readHint(CopyCheck::parse, IF_UNREAD);
    Optional<Stored> recorded =
        stored.isEmpty() && othersWait ? Optional.of(new Stored(Fingerprint.NONE, "")) : stored;
    Optional<Fingerprint.Change> change =
        recorded
            .filter(before -> hasPipes || othersWait || !before.salt().isEmpty())
            .flatMap(before -> present.changeFrom(before.fingerprint()));
    if (change.isPresent()) {
      beginToWait(recorded.orElseThrow(), change.get());
    } else {
      store(
          new Stored(stored.map(Stored::fingerprint).map(present::succeeding).orElse(present), ""));
    }
  }

  private void beginToWait(Stored before, Fingerprint.Change change) {
    String salt = before.salt().isEmpty() ? UUID.randomUUID().toString() : before.salt();
    store(new Stored(before.fingerprint(), salt));
    // The copies of a waiting copy have its salt, but other fingerprints.
    int code = UUID.nameUUIDFromBytes(text(new Stored(present, salt)).getBytes(UTF_8)).hashCode();
    waiting =
        Optional.of(
            new WaitingCopy(
                code,
                switch (change) {
                  case HARDWARE -> "the edge runs on other hardware than before";
                  case DIRECTORY -> "the edge runs on a copy of its home directory";
                  case INHERITED -> "the DataNode was added to a copy of the edge";
                }));
  }

  /** Returns the copy, until it is confirmed. */
  public synchronized Optional<WaitingCopy> waiting() {
    return waiting;
  }

  /** Records that this node has taken the place of the original. Idempotent. */
  public synchronized void confirm() {
    if (waiting.isPresent()) {
      file.writeHint(text(new Stored(present, "")), IF_UNWRITTEN);
      waiting = Optional.empty();
      LOG.info("This copy is confirmed as the edge, so its pipes continue");
    }
  }

  private void store(Stored next) {
    if (!stored.equals(Optional.of(next))) {
      file.writeHint(text(next), IF_UNWRITTEN);
    }
  }

  private static String text(Stored content) {
    Fingerprint fingerprint = content.fingerprint();
    return "path=%s\ninode=%s\ndetachable=%s\nsalt=%s\n"
            .formatted(
                URLEncoder.encode(fingerprint.path(), UTF_8),
                fingerprint.inode(),
                fingerprint.detachable(),
                content.salt())
        + fingerprint.hardware().stream()
            .map(id -> id.part() + "=" + id.value() + "\n")
            .sorted()
            .collect(Collectors.joining());
  }

  private static Stored parse(List<String> lines) {
    Map<String, String> fields = StateFile.fields(lines.subList(0, 4));
    return new Stored(
        new Fingerprint(
            URLDecoder.decode(fields.get("path"), UTF_8),
            Long.parseLong(fields.get("inode")),
            lines.stream()
                .skip(4)
                .map(line -> line.split("=", 2))
                .map(words -> new HardwareId(HardwareId.Part.valueOf(words[0]), words[1]))
                .collect(Collectors.toSet()),
            Boolean.parseBoolean(fields.get("detachable"))),
        fields.getOrDefault("salt", ""));
  }
}
