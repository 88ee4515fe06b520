package io.sluice.tools.bench;

import java.util.List;

/** The ways in which the readings of a {@link Plant} or a {@link PlantMix} reach an edge. */
enum SensorLoad {
  LINES("10 requests of line protocol", 100, 100),
  TEN_VALUES("100 MQTT messages of ten values", 10, 10),
  ONE_VALUE("1,000 MQTT messages of one value", 1, 1),
  BROKER("1,000 messages of one value through Mosquitto", 1, 1),
  CLIENTS("100 messages of ten values from 100 clients", 10, 10),
  DATABASES("100 messages of ten values for five databases", 10, 10),
  MIX("100 MQTT messages with a plant's mix of ten values", 10, 10),
  OPCUA("1,000 OPC UA variables, ten for each timestamp", 10, 10),
  OPCUA_INDIVIDUAL("1,000 OPC UA variables with individual timestamps", 1, 1),
  OPCUA_LARGE("10,000 OPC UA variables, ten for each timestamp", 1, 10),
  MINUTE("One row of ten values a minute", 60_000, 10);

  final String title;
  final int intervalMs;
  final int valuesPerMessage;

  SensorLoad(String title, int intervalMs, int valuesPerMessage) {
    this.title = title;
    this.intervalMs = intervalMs;
    this.valuesPerMessage = valuesPerMessage;
  }

  int devices() {
    return switch (this) {
      case MINUTE -> 1;
      case OPCUA_LARGE -> 10 * Plant.DEVICES;
      default -> Plant.DEVICES;
    };
  }

  boolean usesOpcUa() {
    return this == OPCUA || this == OPCUA_INDIVIDUAL || this == OPCUA_LARGE;
  }

  int mqttClients() {
    return switch (this) {
      case LINES -> 0;
      case CLIENTS -> Plant.DEVICES;
      default -> 1;
    };
  }

  /** Returns their names without {@code root}. */
  List<String> databases() {
    return this == DATABASES
        ? List.of("plant", "energy", "water", "air", "yard")
        : List.of("plant");
  }
}
