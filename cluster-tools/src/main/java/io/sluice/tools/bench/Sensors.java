package io.sluice.tools.bench;

import io.sluice.tools.mqtt.MqttPublisher;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends a load over HTTP or MQTT. MQTT messages have QoS 1. Only those of the mix have a timestamp.
 * Not thread-safe.
 */
final class Sensors extends Readings {
  private final Plant plant = new Plant();
  private final PlantMix mix = new PlantMix(Plant.DEVICES);
  private final DeviceRows rows = load == SensorLoad.MIX ? mix : plant;
  private final long startMs = System.currentTimeMillis();

  private final int inFlightMax;
  private final LineProtocolClient lines;
  private final List<MqttPublisher> clients = new ArrayList<>();
  private List<Object> row = List.of();
  private long points;
  private long lastMs;

  Sensors(SensorLoad load, InetSocketAddress input, int inFlightMax) throws IOException {
    super(load);
    this.inFlightMax = inFlightMax;
    this.lines =
        new LineProtocolClient(
            input.getPort(), Plant.DATABASE, JoinedSite.SENSOR_USER + ":" + JoinedSite.PASSWORD);
    for (int i = 0; i < load.mqttClients(); i++) {
      clients.add(MqttPublisher.connect(input, JoinedSite.SENSOR_USER, JoinedSite.PASSWORD));
    }
  }

  @Override
  void sendNext() throws IOException {
    if (clients.isEmpty()) {
      // Requests that catch up after a pause must not overwrite each other's rows.
      lastMs = Math.max(lastMs + 1, System.currentTimeMillis());
      lines.send(plant.lines(lastMs));
    } else {
      publish();
    }
    points += load.valuesPerMessage;
  }

  private void publish() throws IOException {
    int device = (int) (points / Plant.SERIES_PER_DEVICE % load.devices());
    int series = (int) (points % Plant.SERIES_PER_DEVICE);
    if (series == 0) {
      row = rows.nextRow(device);
    }
    String topic = load.databases().get(device % load.databases().size()) + "/d" + device;
    MqttPublisher client = clients.get(device % clients.size());
    client.awaitAllBut(inFlightMax - 1);
    if (load.valuesPerMessage == 1) {
      client.send(topic + "/s" + series, row.get(series).toString());
    } else {
      client.send(
          topic,
          IntStream.range(0, row.size())
              .mapToObj(i -> "\"s" + i + "\":" + row.get(i))
              .collect(Collectors.joining(",", "{" + timestampField(), "}")));
    }
  }

  private String timestampField() {
    long dueMs = startMs + points / load.valuesPerMessage * load.intervalMs;
    return load == SensorLoad.MIX ? "\"ts\":" + mix.withJitter(dueMs) + "," : "";
  }

  @Override
  void awaitAcknowledgements() throws IOException {
    for (MqttPublisher client : clients) {
      client.awaitAllBut(0);
    }
  }

  @Override
  long points() {
    return points;
  }

  @Override
  double sum() {
    return rows.sum();
  }

  @Override
  public void close() throws IOException {
    for (MqttPublisher client : clients) {
      client.close();
    }
  }
}
