package io.sluice.tools.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.tsfile.read.common.RowRecord;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;

/** Measures the files that a day of the {@link PlantMix} takes with default settings. */
final class MixSize {
  private static final int DEVICES = 10;
  private static final int HOURS = 24;
  private static final int ROWS_PER_HOUR = 3_600;
  private static final List<IMeasurementSchema> SERIES =
      IntStream.range(0, PlantMix.TYPES.size())
          .<IMeasurementSchema>mapToObj(i -> new MeasurementSchema("s" + i, PlantMix.TYPES.get(i)))
          .toList();

  private final ServerPair servers;
  private final PlantMix mix = new PlantMix(DEVICES);

  /** For each device, a hash of its timestamps and of all bits of its values. */
  private final long[] hashes = new long[DEVICES];

  MixSize(ServerPair servers) {
    this.servers = servers;
  }

  void measure(YearsTable table) throws Exception {
    long dayMs = TimeUnit.DAYS.toMillis(1);
    // With the jitter, all rows stay in one month, which the peer stores apart from the others.
    long startMs = (System.currentTimeMillis() / dayMs - 2) * dayMs + 500;
    try (BenchClient client = servers.connect()) {
      for (int hour = 0; hour < HOURS; hour++) {
        for (int device = 0; device < DEVICES; device++) {
          write(client, device, startMs + TimeUnit.HOURS.toMillis(hour));
        }
      }
      client.flush();
      for (int device = 0; device < DEVICES; device++) {
        check(client, device);
      }
    }
    servers.node().stop();
    long points = (long) DEVICES * SERIES.size() * HOURS * ROWS_PER_HOUR;
    long bytes = servers.node().tsFiles().stream().mapToLong(file -> file.toFile().length()).sum();
    List<Double> beside = new ArrayList<>();
    for (Peer peer : servers.peer().stream().toList()) {
      peer.merge(points);
      beside.add(peer.storedBytes() / (double) points);
    }
    table.add("A plant's mix, bytes per point", List.of((double) bytes / (double) points), beside);
  }

  private void write(BenchClient client, int device, long fromMs) throws Exception {
    var tablet = new Tablet(path(device), SERIES, ROWS_PER_HOUR);
    List<List<Object>> rows = new ArrayList<>();
    long[] timesMs = new long[ROWS_PER_HOUR];
    Arrays.setAll(timesMs, row -> mix.withJitter(fromMs + 1_000L * row));
    for (int row = 0; row < ROWS_PER_HOUR; row++) {
      List<Object> values = mix.nextRow(device);
      rows.add(values);
      hashes[device] = hash(hashes[device], timesMs[row], values);
      tablet.addTimestamp(row, timesMs[row]);
      for (int i = 0; i < SERIES.size(); i++) {
        tablet.addValue(SERIES.get(i).getMeasurementName(), row, values.get(i));
      }
    }
    client.session().insertTablet(tablet, true);
    if (servers.peer().isPresent()) {
      writeToPeer(servers.peer().get(), device, timesMs, rows);
    }
  }

  /** A FLOAT is sent with the fewest digits that identify it. */
  private static void writeToPeer(Peer peer, int device, long[] timesMs, List<List<Object>> rows)
      throws IOException {
    for (int i = 0; i < SERIES.size(); i++) {
      int column = i;
      peer.write(
          "s" + i,
          "d" + device,
          timesMs,
          rows.stream().map(row -> PlantMix.numberOf(row.get(column))).toList());
    }
  }

  private void check(BenchClient client, int device) throws Exception {
    String select =
        SERIES.stream()
            .map(IMeasurementSchema::getMeasurementName)
            .collect(Collectors.joining(", ", "SELECT ", " FROM "));
    long hash = 0;
    try (SessionDataSet rows = client.session().executeQueryStatement(select + path(device))) {
      while (rows.hasNext()) {
        RowRecord row = rows.next();
        hash =
            hash(
                hash,
                row.getTimestamp(),
                row.getFields().stream()
                    .map(field -> field.getObjectValue(field.getDataType()))
                    .toList());
      }
    }
    if (hash != hashes[device]) {
      throw new WrongResultException(path(device) + " has other rows than were written");
    }
  }

  private static long hash(long before, long timeMs, List<Object> values) {
    return 31 * (31 * before + timeMs) + values.hashCode();
  }

  private static String path(int device) {
    return Plant.DATABASE + ".d" + device;
  }
}
