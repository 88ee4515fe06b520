package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.WireReader.malformed;

import io.sluice.common.status.StatusException;
import io.sluice.sync.receiver.staging.IncomingFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Decodes the requests that transfer files. */
final class FileRequests {
  private FileRequests() {}

  /** A part of a file. */
  record Piece(String name, long offset, ByteBuffer bytes) {
    static Piece read(WireReader in) throws StatusException {
      Piece piece = new Piece(in.readString(), in.readLong(), in.readBinary());
      in.requireEnd();
      return piece;
    }

    long end() {
      return offset + bytes.remaining();
    }
  }

  /** A file as the sender has it. The name is null for an optional file that does not exist. */
  record SentFile(String name, long lengthBytes) {
    /** A sender transfers no piece of an empty file. */
    boolean hasContent() {
      return name != null && lengthBytes != 0;
    }
  }

  /** The end of the transfer of one or more files. */
  record Seal(List<SentFile> files, Map<String, String> parameters) {
    static Seal read(Request request) throws StatusException {
      WireReader in = request.reader();
      if (request.type() == Request.FILE_SEAL) {
        return new Seal(List.of(new SentFile(in.readString(), in.readLong())), Map.of());
      }
      List<String> names = new ArrayList<>();
      for (int left = in.readListSize(); left > 0; left--) {
        names.add(in.readNullableString());
      }
      if (names.isEmpty() || in.readInt() != names.size()) {
        throw malformed("a seal needs files and a length for each");
      }
      List<SentFile> files = new ArrayList<>();
      for (String name : names) {
        files.add(new SentFile(name, in.readLong()));
      }
      return new Seal(files, in.readMap());
    }

    void requireComplete(IncomingFiles received) throws IOException {
      for (SentFile file : files) {
        if (file.hasContent() && received.length(file.name()) != file.lengthBytes()) {
          throw new IOException(
              "%s has %s bytes, but %s have arrived"
                  .formatted(
                      file.name(), file.lengthBytes(), Math.max(0, received.length(file.name()))));
        }
      }
    }

    /** Returns the name of the TsFile, which is the last file. */
    String tsFile() throws StatusException {
      String name = files.get(files.size() - 1).name();
      if (name == null || files.size() > 2) {
        throw malformed("a seal needs one TsFile and at most one file of deletions");
      }
      WireReader.requireTreeModel(parameters.get("DATABASE_NAME_" + name));
      return name;
    }

    /** Returns the name of the TsFile's deletions, or null if it has none. */
    String deletions() {
      return files.size() == 2 && files.get(0).hasContent() ? files.get(0).name() : null;
    }
  }
}
