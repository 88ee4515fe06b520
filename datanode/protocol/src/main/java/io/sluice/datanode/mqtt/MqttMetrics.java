package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.Supplier;

/** Registers the metrics of the MQTT service. No label contains text from a client. */
record MqttMetrics(MeterRegistry registry) {
  /** The counters for the messages from one source. */
  record Messages(
      Counter stored, Counter rejected, Counter ignored, Counter abandoned, Counter retries) {}

  Messages messages(String source) {
    return new Messages(
        messages(source, "stored"),
        messages(source, "rejected"),
        messages(source, "ignored"),
        messages(source, "abandoned"),
        Counter.builder("sluice.mqtt.retries")
            .description("Writes of MQTT messages that were repeated after a temporary failure")
            .tag("source", source)
            .register(registry));
  }

  private Counter messages(String source, String result) {
    return Counter.builder("sluice.mqtt.messages")
        .description("Received MQTT messages")
        .tags("source", source, "result", result)
        .register(registry);
  }

  Counter doubtfulMessages() {
    return Counter.builder("sluice.mqtt.doubtful.messages")
        .description(
            "MQTT messages with a failed reading, or an ambiguous or implausible timestamp")
        .register(registry);
  }

  Counter forcedSyncs() {
    return Counter.builder("sluice.mqtt.forced.syncs")
        .description("Writes of MQTT messages whose publisher could not wait for a shared sync")
        .register(registry);
  }

  Counter rebirthRequests() {
    return Counter.builder("sluice.mqtt.sparkplug.rebirth.requests")
        .description("Requests to Sparkplug edge nodes to publish their births again")
        .register(registry);
  }

  Counter unresolvedValues() {
    return Counter.builder("sluice.mqtt.sparkplug.unresolved.values")
        .description("Sparkplug values that were stored under the number of their alias")
        .register(registry);
  }

  void heldValues(Supplier<Number> count) {
    Gauge.builder("sluice.mqtt.sparkplug.held.values", count)
        .description("Sparkplug values that wait for a birth")
        .register(registry);
  }

  Counter disconnects(Fault fault) {
    return Counter.builder("sluice.mqtt.disconnects")
        .description("Connections of MQTT clients that this node refused or closed")
        .tag("cause", fault.name().toLowerCase(Locale.ROOT))
        .register(registry);
  }

  void connections(Supplier<Number> count) {
    Gauge.builder("sluice.mqtt.connections", count)
        .description("Open connections of MQTT clients")
        .register(registry);
  }

  void subscribed(Supplier<Number> state) {
    Gauge.builder("sluice.mqtt.broker.subscribed", state)
        .description("1 while this node is subscribed to all its topics at the broker")
        .register(registry);
  }
}
