package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures the start of a node after a few deletions in all series of a site, and after many. A
 * start includes the first query of one device.
 */
final class DeletionStarts {
  private static final int FEW = 30;
  private static final int MANY = 300;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  private final ServerPair servers;
  private final int rounds;
  private final Plant plant = new Plant();
  private int deletions;
  private long points;

  DeletionStarts(ServerPair servers, int rounds) {
    this.servers = servers;
    this.rounds = rounds;
  }

  void measure(YearsTable table) throws Exception {
    double few = startCpuSecondsAfter(FEW);
    table.add("Start after %s deletions in 1,000 series, CPU s".formatted(FEW), few);
    table.add(
        "Start after %s deletions, as a multiple of that".formatted(MANY),
        startCpuSecondsAfter(MANY) / few);
  }

  /** Each deletion names a minute of another day. It is recorded although it finds no point. */
  private double startCpuSecondsAfter(int total) throws Exception {
    try (BenchClient client = servers.connect()) {
      writeRows(client, total * DAY_MS - 1);
      for (; deletions < total; deletions++) {
        client.execute(
            "DELETE FROM %s.** WHERE time >= %s AND time < %s"
                .formatted(Plant.DATABASE, deletions * DAY_MS, deletions * DAY_MS + 60_000));
      }
      // These rows keep the deletions out of the part of the log that a start replays.
      writeRows(client, total * DAY_MS - 2);
      client.flush();
    }
    LocalNode node = servers.node();
    List<Double> seconds = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      node.stop();
      node.start();
      try (BenchClient client = servers.connect()) {
        client.awaitSum("SELECT count(*) FROM " + Plant.DATABASE + ".d0", points / Plant.DEVICES);
        seconds.add(node.cpuSeconds());
        client.awaitCount(Plant.DATABASE, points);
      }
    }
    return Figures.percentile(seconds, 50);
  }

  private void writeRows(BenchClient client, long timeMs) throws Exception {
    for (int call = 0; call < Plant.CALLS_PER_SECOND; call++) {
      plant.writeRecords(client.session(), timeMs);
      points += Plant.POINTS_PER_CALL;
    }
  }
}
