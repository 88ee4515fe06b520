package io.sluice.tools.bench;

import io.sluice.tools.local.SimulatedPlc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sets the variables of a simulated PLC, one device at a time. OPC UA reports only the values that
 * have changed.
 */
final class PlcReadings extends Readings {
  private final List<Plant> plants = new ArrayList<>();
  private final Map<Integer, List<Object>> rows = new HashMap<>();
  private final SimulatedPlc plc;
  private int device;
  private long points;
  private long thousandths;

  PlcReadings(SensorLoad load, JoinedSite site) throws Exception {
    super(load);
    plc = new SimulatedPlc(site.edge(), site.input().getPort(), Plant.DATABASE);
    while (plants.size() * Plant.DEVICES < load.devices()) {
      plants.add(new Plant(plants.size() + 1));
    }
    run(1);

    site.startCollector(points);
  }

  @Override
  void sendNext() throws IOException {
    List<Object> row = plants.get(device / Plant.DEVICES).nextRow(device % Plant.DEVICES);
    List<Object> previous = rows.put(device, row);
    StringBuilder line = new StringBuilder("d").append(device);
    for (int i = 0; i < row.size(); i++) {
      line.append(" s").append(i).append('=').append(row.get(i));
      if (previous == null || !previous.get(i).equals(row.get(i))) {
        points++;
        thousandths += Math.round(1000 * ((Number) row.get(i)).doubleValue());
      }
    }
    plc.set(line.toString());
    device = (device + 1) % load.devices();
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
