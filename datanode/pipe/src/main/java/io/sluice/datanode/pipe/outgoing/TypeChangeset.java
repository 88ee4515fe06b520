package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.TypeChangeFields;
import io.sluice.sync.sender.port.ChangesetFile;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A file with a change of a data type: {@code docs/formats/type-changeset.md}. */
public record TypeChangeset(OutgoingFile file, TypeChange change) implements EncodedChangeset {
  private static final int MAGIC = 0x534C5459;
  private static final short VERSION = 1;

  static TypeChangeset write(Path target, TypeChange change) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      out.writeShort(VERSION);
      // The route travels in a VIA frame.
      TypeChangeFields.write(out, new TypeChange(change.device(), change.spec(), Route.HERE));
    }
    return new TypeChangeset(OutgoingFile.write(target, bytes.toByteArray()), change);
  }

  /**
   * Decodes the content of a changeset.
   *
   * @throws IOException if it is malformed or has another version
   */
  public static TypeChange read(byte[] bytes) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      if (in.getInt() != MAGIC || in.getShort() != VERSION) {
        throw new IOException("the changeset is not a type change of format version " + VERSION);
      }
      TypeChange change = TypeChangeFields.read(in);
      if (in.hasRemaining()) {
        throw new IOException(in.remaining() + " bytes follow a type change");
      }
      return change;
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("a type change is malformed", e);
    }
  }

  @Override
  public Frame.Content content() {
    return Frame.Content.TYPE_CHANGE;
  }

  @Override
  public ChangesetFile withPrefix(PathPrefix prefix) throws IOException {
    return write(
        file.prefixedPath(),
        new TypeChange(prefix.map(change.device()), change.spec(), change.route()));
  }
}
