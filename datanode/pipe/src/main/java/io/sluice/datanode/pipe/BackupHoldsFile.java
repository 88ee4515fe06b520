package io.sluice.datanode.pipe;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.sync.BackupRounds;
import io.sluice.sync.sender.core.BackupHold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link BackupHold} of each pipe. If the file is lost, the pipes only keep their files
 * for longer.
 */
record BackupHoldsFile(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final String VERSION = "version=1\n";

  Map<Long, BackupHold> read() {
    Map<Long, BackupHold> holds = new HashMap<>();
    try {
      if (Files.exists(file)) {
        ChecksummedText.open(Files.readString(file))
            .filter(text -> text.startsWith(VERSION))
            .orElseThrow(() -> new IOException("it is corrupt or has an unknown version"))
            .lines()
            .skip(1)
            .map(line -> line.split(" ", -1))
            .forEach(fields -> holds.put(Long.valueOf(fields[0]), parse(fields)));
      }
    } catch (IOException e) {
      LOG.warn("{} is ignored: {}", file, FileTrouble.textOf(e));
    }
    return holds;
  }

  private static BackupHold parse(String[] fields) {
    Map<UUID, BackupHold.Mark> marks = new HashMap<>();
    for (int i = 5; i < fields.length; i += 5) {
      marks.put(
          UUID.fromString(fields[i]),
          new BackupHold.Mark(
              Long.parseLong(fields[i + 1]),
              Long.parseLong(fields[i + 2]),
              Long.parseLong(fields[i + 3]),
              Long.parseLong(fields[i + 4])));
    }
    return new BackupHold(
        new BackupRounds(
            UUID.fromString(fields[1]), Long.parseLong(fields[2]), Long.parseLong(fields[3])),
        Integer.parseInt(fields[4]),
        marks);
  }

  void write(Map<Long, BackupHold> holds) {
    var text = new StringBuilder(VERSION);
    holds.forEach(
        (pipe, hold) -> {
          BackupRounds rounds = hold.rounds();
          text.append(
              "%s %s %s %s %s"
                  .formatted(
                      pipe, rounds.history(), rounds.begun(), rounds.completed(), hold.revision()));
          hold.marks()
              .forEach(
                  (region, mark) ->
                      text.append(
                          " %s %s %s %s %s"
                              .formatted(
                                  region,
                                  mark.backedUpTo(),
                                  mark.deliveredTo(),
                                  mark.round(),
                                  mark.lastPosition())));
          text.append('\n');
        });
    try {
      DurableFiles.replace(file, ChecksummedText.seal(text.toString()));
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", file, FileTrouble.textOf(e));
    }
  }
}
