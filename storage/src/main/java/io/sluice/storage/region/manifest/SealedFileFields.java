package io.sluice.storage.region.manifest;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.EntryFields;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A sealed file as records of a manifest list it: {@code docs/formats/manifest.md}. Stateless. */
final class SealedFileFields {
  /** Smallest size, without the name. */
  static final int BYTES_MIN = 5 * Long.BYTES + 2 * Integer.BYTES + 2;

  private SealedFileFields() {}

  /** The route to write; an unknown one is expressed by the name of the file. */
  static Route route(SealedFile file) {
    return file.route().equals(SealedFile.UNKNOWN) ? Route.HERE : file.route();
  }

  static void write(DataOutputStream out, SealedFile file) throws IOException {
    out.writeLong(file.start());
    out.writeLong(file.end());
    EntryFields.writeText(out, file.path().getFileName().toString());
    out.writeLong(file.lengthBytes());
    out.writeInt(file.crc32c());
    EntryFields.writeRange(out, file.times());
    out.writeBoolean(!file.route().isHere());
  }

  static SealedFile read(ByteBuffer in, Route known, Path files) {
    long start = in.getLong();
    long end = in.getLong();
    String name = EntryFields.readText(in);
    if (name.isEmpty() || !Path.of(name).equals(Path.of(name).getFileName())) {
      throw new IllegalArgumentException("file name " + name);
    }
    long lengthBytes = in.getLong();
    int crc32c = in.getInt();
    TimeRange times = EntryFields.readRange(in);
    boolean loaded = EntryFields.readFlag(in);
    Route route = loaded && known.isHere() ? SealedFile.UNKNOWN : known;
    return new SealedFile(start, end, files.resolve(name), lengthBytes, crc32c, times, route);
  }
}
