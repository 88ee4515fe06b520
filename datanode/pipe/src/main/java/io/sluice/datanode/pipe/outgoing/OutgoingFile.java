package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.StoredSeries;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileDialect;
import io.sluice.sync.sender.port.ChangesetFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file to be sent: a hard link to a region's file, or a reduced copy. */
public record OutgoingFile(Path path, long lengthBytes, int crc32c) implements ChangesetFile {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private static final TsFileCutter CUTTER = new ChunkCutter(SealOptions.DEFAULT);

  /** Copies the chunks of this TsFile without decoding them (ADR 49). */
  @Override
  public ChangesetFile withPrefix(PathPrefix prefix) throws IOException {
    return copy(TsFileDialect.COMPACT, prefix);
  }

  @Override
  public boolean isCompact() throws IOException {
    try (OpenTsFile file = OpenTsFile.open(path)) {
      return !file.definitions().isEmpty();
    }
  }

  @Override
  public ChangesetFile expanded(PathPrefix prefix) throws IOException {
    return copy(TsFileDialect.SLUICE, prefix);
  }

  @Override
  public ChangesetFile forIotdb(int majorVersion, PathPrefix prefix) throws IOException {
    return copy(majorVersion < 2 ? TsFileDialect.IOTDB_1 : TsFileDialect.IOTDB_2, prefix);
  }

  private ChangesetFile copy(TsFileDialect dialect, PathPrefix prefix) throws IOException {
    Path target = prefixedPath();
    SealedFileWriter.Facts facts =
        CUTTER
            .temporaryCopy(path, target, dialect, prefix::map, Long.MIN_VALUE, series -> List.of())
            .orElseThrow(() -> new IOException("the outgoing file " + path + " has no points"));
    return new OutgoingFile(target, facts.lengthBytes(), facts.crc32c());
  }

  @Override
  public List<StoredSeries> series() throws IOException {
    return CUTTER.series(path).stream().map(SeriesInfo::stored).toList();
  }

  Path prefixedPath() {
    return path.resolveSibling("prefixed-" + path.getFileName());
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      // It is deleted at the next start.
      LOG.warn("{} stays until the next start", path, e);
    }
  }

  /** Writes a small changeset to a file that does not exist. */
  static OutgoingFile write(Path target, byte[] bytes) throws IOException {
    try {
      Files.write(target, bytes);
    } catch (IOException e) {
      Files.deleteIfExists(target);
      throw e;
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return new OutgoingFile(target, bytes.length, (int) crc.getValue());
  }
}
