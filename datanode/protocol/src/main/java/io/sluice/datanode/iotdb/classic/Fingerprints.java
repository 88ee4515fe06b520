package io.sluice.datanode.iotdb.classic;

import io.sluice.common.rpc.Receipt;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Derives the receipts for the changes of one pipe. They are stored, so the derivation must never
 * change.
 */
record Fingerprints(String pipe, long createdAtMs) {
  /**
   * A file is identified by its name and content. Its serial number would not do, because a sender
   * uses numbers again after a power cut.
   *
   * @param database from the handshake
   */
  Receipt of(PipeData.TsFile file, long lengthBytes, int crc32c, String database) {
    long fingerprint = hash(lengthBytes + "/" + crc32c + "/" + file.name());
    // The legacy sink tells the time of the handshake, not that of the pipe's creation.
    return file.legacy()
        ? new Receipt(stream("legacy"), fingerprint, database)
        : new Receipt(stream("files/" + createdAtMs), fingerprint, "");
  }

  /**
   * Deletions have a separate stream, because one statement can cause thousands of them.
   *
   * @param address tells the sender's DataNodes apart, whose replicas queue equal deletions after
   *     different files
   */
  Receipt of(PipeData.Deletion deletion, String address) {
    String content =
        String.join(
            "/",
            address,
            Long.toString(deletion.serial()),
            Long.toString(deletion.times().first()),
            Long.toString(deletion.times().last()),
            deletion.database(),
            deletion.path());
    return new Receipt(stream("deletions/" + createdAtMs), hash(content), "");
  }

  private String stream(String kind) {
    return digest(kind + "/" + pipe).toString();
  }

  private static long hash(String text) {
    UUID digest = digest(text);
    return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
  }

  private static UUID digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
  }
}
