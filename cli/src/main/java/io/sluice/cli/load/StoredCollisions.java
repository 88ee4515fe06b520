package io.sluice.cli.load;

import io.sluice.cli.server.RefusedException;
import io.sluice.cli.server.StoredPoints;
import io.sluice.cli.server.UnreachableException;
import io.sluice.cli.value.SeriesPath;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds a line whose time is rounded to that of a stored point with another value. That point may
 * come from another time of the same millisecond. Confined to one thread.
 */
final class StoredCollisions {
  private final StoredPoints stored;
  private final IdentityHashMap<DevicePlan, NavigableMap<Long, List<Line>>> waiting =
      new IdentityHashMap<>();
  private int waitingRows;
  private String found;

  private record Line(long number, RowReader.Part part) {}

  StoredCollisions(StoredPoints stored) {
    this.stored = stored;
  }

  /** Returns whether a row can collide with a stored point. */
  static boolean concerns(RowReader.Row row) {
    return row.residue() != 0
        && row.parts().stream().anyMatch(part -> part.target().plan().exists());
  }

  void see(RowReader.Row row) throws RefusedException, UnreachableException {
    if (found != null || !concerns(row)) {
      return;
    }
    for (RowReader.Part part : row.parts()) {
      waiting
          .computeIfAbsent(part.target().plan(), first -> new TreeMap<>())
          .computeIfAbsent(row.time(), first -> new ArrayList<>(1))
          .add(new Line(row.line(), part));
      waitingRows++;
    }
    if (waitingRows >= RowGathering.WAITING_ROWS_MAX) {
      compare();
    }
  }

  /** Returns the error for one such line, after all rows were seen. */
  Optional<String> error() throws RefusedException, UnreachableException {
    compare();
    return Optional.ofNullable(found);
  }

  private void compare() throws RefusedException, UnreachableException {
    for (Map.Entry<DevicePlan, NavigableMap<Long, List<Line>>> device : waiting.entrySet()) {
      for (int column = 0; found == null && column < device.getKey().values().size(); column++) {
        compare(device.getKey(), column, device.getValue());
      }
    }
    waiting.clear();
    waitingRows = 0;
  }

  private void compare(DevicePlan plan, int column, NavigableMap<Long, List<Line>> lines)
      throws RefusedException, UnreachableException {
    String series = new SeriesPath(plan.device(), plan.values().get(column).measurement()).path();
    stored.read(
        series,
        lines.firstKey(),
        lines.lastKey(),
        (time, old) -> {
          List<Line> rivals =
              lines.getOrDefault(time, List.of()).stream()
                  .filter(line -> line.part().values()[column] != null)
                  .toList();
          // If one of the lines has the stored value, the file was imported before.
          if (found == null
              && !rivals.isEmpty()
              && rivals.stream().noneMatch(line -> old.equals(line.part().values()[column]))) {
            found =
                "line %d would replace a stored point of %s, because its time is rounded to that point's timestamp. Import it into another series or a server with a finer timestamp_precision, or pass --last-wins to replace such points"
                    .formatted(rivals.get(0).number(), series);
          }
        });
  }
}
