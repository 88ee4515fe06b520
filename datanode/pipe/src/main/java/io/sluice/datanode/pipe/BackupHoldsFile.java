package io.sluice.datanode.pipe;

import io.sluice.common.file.StateFile;
import io.sluice.common.sync.BackupRounds;
import io.sluice.sync.sender.core.BackupHold;
import io.sluice.sync.sender.core.FormerDeliveries;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Stores the {@link BackupHold} of each pipe. If the file is lost, the pipes only keep their files
 * for longer.
 */
record BackupHoldsFile(Path file) {
  private static final String IF_LOST = "After a restart, the pipes keep their files for longer.";

  /** Version 1 has no former deliveries. */
  private static final int VERSION = 2;

  Map<Long, BackupHold> read() {
    return new StateFile(file, VERSION)
        .readHint(BackupHoldsFile::parseAll, IF_LOST)
        .orElseGet(HashMap::new);
  }

  private static Map<Long, BackupHold> parseAll(List<String> lines) {
    Map<Long, BackupHold> holds = new HashMap<>();
    lines.forEach(
        line -> holds.put(Long.valueOf(line.substring(0, line.indexOf(' '))), parse(line)));
    return holds;
  }

  private static FormerDeliveries parseFormer(String text) {
    String[] fields = text.split(" ", -1);
    Map<UUID, Long> backedUpTo = new HashMap<>();
    for (int i = 3; i < fields.length; i += 2) {
      backedUpTo.put(UUID.fromString(fields[i]), Long.valueOf(fields[i + 1]));
    }
    return new FormerDeliveries(
        Integer.parseInt(fields[0]),
        Long.parseLong(fields[1]),
        backedUpTo,
        Boolean.parseBoolean(fields[2]));
  }

  private static void append(StringBuilder text, FormerDeliveries former) {
    text.append(";%s %s %s".formatted(former.revision(), former.round(), former.lost()));
    former.backedUpTo().forEach((region, index) -> text.append(" " + region + " " + index));
  }

  private static BackupHold parse(String line) {
    String[] parts = line.split(";", -1);
    String[] fields = parts[0].split(" ", -1);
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
        marks,
        Stream.of(parts).skip(1).findFirst().map(BackupHoldsFile::parseFormer));
  }

  void write(Map<Long, BackupHold> holds) {
    var text = new StringBuilder();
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
          hold.former().ifPresent(former -> append(text, former));
          text.append('\n');
        });
    new StateFile(file, VERSION).writeHint(text, IF_LOST);
  }
}
