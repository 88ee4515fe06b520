package io.sluice.it.mqtt;

import io.sluice.datanode.mqtt.sparkplug.TahuPayloads;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;
import org.eclipse.tahu.message.model.Metric;
import org.eclipse.tahu.message.model.MetricDataType;

/**
 * A Sparkplug edge node of the group "works" with one device, "pump". Tahu encodes its payloads.
 */
final class EdgeNodeClient implements AutoCloseable {
  private final String node;
  private final int qos;
  private final MqttClient client;
  private final AtomicInteger rebirthRequests = new AtomicInteger();
  private long seq;

  EdgeNodeClient(int port, String node, int qos) throws Exception {
    this.node = node;
    this.qos = qos;
    client = new MqttClient("tcp://127.0.0.1:" + port, node, new MemoryPersistence());
    MqttConnectOptions options = new MqttConnectOptions();
    options.setWill(
        topic("NDEATH"),
        TahuPayloads.encode("NDEATH", TahuPayloads.payload(null, 1, bdSeq())),
        1,
        false);
    client.connect(options);
    client.subscribe(
        topic("NCMD"),
        (topic, command) -> {
          if (TahuPayloads.isRebirthRequest(command.getPayload())) {
            rebirthRequests.incrementAndGet();
          }
        });
  }

  private static Metric bdSeq() throws Exception {
    return TahuPayloads.metric("bdSeq", null, MetricDataType.Int64, 3L);
  }

  private String topic(String type) {
    return "spBv1.0/works/" + type + "/" + node + (type.startsWith("D") ? "/pump" : "");
  }

  /** Publishes both births. The metrics get the aliases 1, 2 and so on. */
  void birth(String... names) throws Exception {
    seq = 0;
    publish("NBIRTH", 1, bdSeq());
    publish("DBIRTH", 1, TahuPayloads.aliases(List.of(names)));
  }

  void data(long timeMs, Metric... metrics) throws Exception {
    publish("DDATA", timeMs, metrics);
  }

  void skipMessage() {
    seq++;
  }

  /** Returns whether a rebirth was requested since the last call. */
  boolean takeRebirthRequest() {
    return rebirthRequests.getAndSet(0) > 0;
  }

  private void publish(String type, long timeMs, Metric... metrics) throws Exception {
    byte[] payload = TahuPayloads.encode(type, TahuPayloads.payload(seq++, timeMs, metrics));
    client.publish(topic(type), payload, qos, false);
  }

  /** Returns when the broker has processed all earlier messages. */
  void flush() throws MqttException {
    client.unsubscribe("none");
  }

  /** Breaks the connection, so that the broker publishes the will. */
  @Override
  public void close() throws MqttException {
    client.disconnectForcibly(1, 1, false);
    client.close(true);
  }
}
