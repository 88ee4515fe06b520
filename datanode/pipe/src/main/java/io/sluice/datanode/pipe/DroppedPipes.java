package io.sluice.datanode.pipe;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers dropped pipes whose receivers have not confirmed the drop, so that they are told after
 * a restart too. One file for each, in the format of {@link PipeTableFile}. Thread-safe.
 */
final class DroppedPipes {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /**
   * The newest pipes are kept; receivers of others list them until another pipe replaces them. Not
   * limited by age, since a wrong clock must not delete entries.
   */
  static final int KEPT_MAX = 100;

  private final Path folder;

  DroppedPipes(Path folder) {
    this.folder = folder;
  }

  /** Durable on return. */
  void add(PipeInfo pipe) throws IOException {
    Path file = file(pipe.getNumber());
    if (!Files.exists(file)) {
      new PipeTableFile(file).write(new PipeTable(0, List.of(pipe)));
    }
  }

  /** The receiver has confirmed the drop. */
  void told(long pipeNumber) {
    try {
      Files.deleteIfExists(file(pipeNumber));
    } catch (IOException e) {
      LOG.warn("dropped pipe number {} stays written down: {}", pipeNumber, e.toString());
    }
  }

  /**
   * Pipes whose receivers have not confirmed the drop. Removes files beyond the limit and
   * unreadable ones.
   */
  List<PipeInfo> untold() throws IOException {
    List<PipeInfo> untold = new ArrayList<>();
    if (!Files.exists(folder)) {
      return untold;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(DroppedPipes::isOwnFile).sorted().toList()) {
        if (DurableFiles.unfinished(file)) {
          Files.delete(file);
          continue;
        }
        try {
          new PipeTableFile(file).read().ifPresent(table -> untold.addAll(table.getPipes()));
        } catch (IOException e) {
          LOG.warn("a dropped pipe's receiver will not be told of it: {}", e.getMessage());
          Files.delete(file);
        }
      }
    }
    untold.sort(Comparator.comparingLong(PipeInfo::getNumber).reversed());
    while (untold.size() > KEPT_MAX) {
      told(untold.remove(untold.size() - 1).getNumber());
    }
    return untold;
  }

  private static boolean isOwnFile(Path file) {
    return Files.isRegularFile(file) && file.getFileName().toString().matches("pipe-\\d+(\\.new)?");
  }

  private Path file(long pipeNumber) {
    return folder.resolve("pipe-" + pipeNumber);
  }
}
