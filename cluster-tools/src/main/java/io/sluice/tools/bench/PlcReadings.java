package io.sluice.tools.bench;

import io.sluice.tools.local.SimulatedPlc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Sets each variable of a simulated PLC once per second. Either the variables of a device share
 * their timestamp, or each changes at a random time of the second. OPC UA reports only the values
 * that have changed.
 */
final class PlcReadings extends Readings {
  private final List<Plant> plants = new ArrayList<>();
  private final Random random = new Random(1);
  private final SimulatedPlc plc;

  /** The first variable of each change in a second, counted over all devices. */
  private final List<Integer> changes = new ArrayList<>();

  private List<Object> values = List.of();
  private List<Object> previous = List.of();
  private int next;
  private long points;
  private long thousandths;

  PlcReadings(SensorLoad load, JoinedSite site) throws Exception {
    super(load);
    plc = new SimulatedPlc(site.edge(), site.input().getPort(), Plant.DATABASE);
    while (plants.size() * Plant.DEVICES < load.devices()) {
      plants.add(new Plant(plants.size() + 1));
    }
    for (int i = 0; i < load.devices() * Plant.SERIES_PER_DEVICE; i += load.valuesPerMessage) {
      changes.add(i);
    }
    run(1);

    site.startCollector(points);
  }

  @Override
  void sendNext() throws IOException {
    if (next == 0) {
      beginSecond();
    }
    int first = changes.get(next);
    StringBuilder line = new StringBuilder("d").append(first / Plant.SERIES_PER_DEVICE);
    for (int i = first; i < first + load.valuesPerMessage; i++) {
      line.append(" s").append(i % Plant.SERIES_PER_DEVICE).append('=').append(values.get(i));
      if (previous.isEmpty() || !previous.get(i).equals(values.get(i))) {
        points++;
        thousandths += Math.round(1000 * ((Number) values.get(i)).doubleValue());
      }
    }
    plc.set(line.toString());
    next = (next + 1) % changes.size();
  }

  private void beginSecond() {
    previous = values;
    values =
        IntStream.range(0, load.devices())
            .mapToObj(device -> plants.get(device / Plant.DEVICES).nextRow(device % Plant.DEVICES))
            .flatMap(List::stream)
            .toList();
    if (load == SensorLoad.OPCUA_INDIVIDUAL) {
      Collections.shuffle(changes, random);
    }
  }

  @Override
  long points() {
    return points;
  }

  @Override
  double sum() {
    return (double) thousandths / 1000;
  }

  @Override
  public void close() {
    plc.close();
  }
}
