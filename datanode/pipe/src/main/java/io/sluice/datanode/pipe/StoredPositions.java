package io.sluice.datanode.pipe;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.file.StateFile;
import io.sluice.common.sync.Holdings;
import io.sluice.common.value.Fields;
import io.sluice.datanode.pipe.plan.ReceiverReport;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the positions of pipes and the reports of their receivers across restarts, so that an edge
 * can free delivered files while its receiver is unreachable. They never decide what a pipe sends.
 * Thread-safe.
 */
final class StoredPositions {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final String NO_RECEIVER = "-";

  private final StateFile file;
  private final Map<Key, Position> positions = new HashMap<>();
  private Map<Key, Position> saved;
  private boolean due;

  /** What a receiver had at the last contact. IoTDB has no cluster ID. */
  record Position(LogPosition at, Optional<UUID> receiver, Optional<ReceiverReport> report) {
    static final Position NONE =
        new Position(new LogPosition(0, 0), Optional.empty(), Optional.empty());
  }

  private record Key(UUID pipe, UUID region) {}

  StoredPositions(Path file) {
    this.file = new StateFile(file);
    this.file
        .readHint(StoredPositions::parse, "No file is freed until the receivers have answered.")
        .ifPresent(positions::putAll);
    saved = Map.copyOf(positions);
  }

  private static Map<Key, Position> parse(List<String> lines) {
    Map<Key, Position> positions = new HashMap<>();
    for (String line : lines) {
      String[] fields = line.split(" ", -1);
      positions.put(
          new Key(UUID.fromString(fields[0]), UUID.fromString(fields[1])),
          new Position(
              new LogPosition(Long.parseLong(fields[2]), Long.parseLong(fields[3])),
              Optional.of(fields[4])
                  .filter(text -> !text.equals(NO_RECEIVER))
                  .map(UUID::fromString),
              fields.length > 5 ? Optional.of(parseReport(fields)) : Optional.empty()));
    }
    return positions;
  }

  private static ReceiverReport parseReport(String[] fields) {
    return new ReceiverReport(
        Fields.decode(Base64.getDecoder().decode(fields[7]), Holdings::read),
        Long.parseLong(fields[5]),
        Long.parseLong(fields[6]));
  }

  private static String textOf(ReceiverReport report) {
    byte[] holdings = Fields.bytesOf(Fields.encode(report.holdings()::write));
    return " %s %s %s"
        .formatted(report.believed(), report.atMs(), Base64.getEncoder().encodeToString(holdings));
  }

  /** A position is valid only for the same pipe and the same destination. */
  private static UUID identity(PipeSpec pipe) {
    return UUID.nameUUIDFromBytes(
        "%s %s %s %s %s"
            .formatted(
                pipe.number(),
                pipe.createdAtMs(),
                pipe.host(),
                pipe.port(),
                pipe.receiverCluster().orElse(null))
            .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Notes the position if the receiver has answered in this process, and returns the latest known
   * one.
   */
  synchronized Position update(PipeSpec pipe, Shipped shipped, UUID region, RegionImage image) {
    var key = new Key(identity(pipe), region);
    long index = shipped.position();
    if (shipped.receiver() != null || index > 0) {
      positions.put(
          key,
          new Position(
              new LogPosition(index, image.epochs().numberAt(index)),
              Optional.ofNullable(shipped.receiver()),
              positions.getOrDefault(key, Position.NONE).report));
      long savedIndex = valid(saved.get(key), image).at.index();
      // Streamed rows advance a position constantly, which is not worth a write to flash memory.
      due |=
          index < savedIndex
              || image.firstFileAfter(savedIndex).filter(next -> next.end() <= index).isPresent();
    }
    return valid(positions.get(key), image);
  }

  /** Notes the latest report of a pipe that has a position, or that it cannot get one. */
  synchronized void reported(PipeSpec pipe, UUID region, Optional<ReceiverReport> report) {
    positions.computeIfPresent(
        new Key(identity(pipe), region),
        (key, known) -> new Position(known.at, known.receiver, report));
    due = true;
  }

  /** A restored region reuses the indexes that it has lost. */
  private static Position valid(Position position, RegionImage image) {
    return position != null && position.at.isIn(image.epochs(), image.index())
        ? position
        : Position.NONE;
  }

  /**
   * Forgets the positions of all other pipes and regions, and writes the file if that is
   * worthwhile.
   */
  synchronized void save(List<PipeSpec> pipes, Predicate<UUID> regions) {
    Set<UUID> identities =
        pipes.stream().map(StoredPositions::identity).collect(Collectors.toSet());
    due |=
        positions
            .keySet()
            .removeIf(key -> !identities.contains(key.pipe) || !regions.test(key.region));
    if (!due) {
      return;
    }
    var text = new StringBuilder();
    positions.forEach(
        (key, position) ->
            text.append(
                "%s %s %s %s %s%s\n"
                    .formatted(
                        key.pipe,
                        key.region,
                        position.at.index(),
                        position.at.epoch(),
                        position.receiver.map(UUID::toString).orElse(NO_RECEIVER),
                        position.report.map(StoredPositions::textOf).orElse(""))));
    try {
      file.write(text);
      saved = Map.copyOf(positions);
      due = false;
    } catch (IOException e) {
      LOG.debug("Cannot write {}. The next check tries again.", file.path(), e);
    }
  }
}
