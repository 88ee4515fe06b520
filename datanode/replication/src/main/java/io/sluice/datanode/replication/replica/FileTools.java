package io.sluice.datanode.replication.replica;

import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What the regions of a node make files with.
 *
 * @param merger null: files are never merged
 * @param removed told of each file that is no more, by whoever read it last; must not block
 */
public record FileTools(
    SealedFileWriter writer,
    SealedFileMerger merger,
    Consumer<Path> removed,
    BackedUpFiles backups) {
  /** For a node without scheduled backups. */
  public FileTools(SealedFileWriter writer, SealedFileMerger merger, Consumer<Path> removed) {
    this(writer, merger, removed, BackedUpFiles.NONE);
  }

  /** Files are written and never merged. */
  public static FileTools writing(SealedFileWriter writer) {
    return new FileTools(writer, null, path -> {});
  }
}
