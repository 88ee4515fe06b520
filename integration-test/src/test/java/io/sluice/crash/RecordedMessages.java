package io.sluice.crash;

import io.sluice.crash.disk.Recorder;
import io.sluice.tools.mqtt.MqttPublisher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main class of a recorded node whose MQTT clients share their syncs. Each client has a
 * database of its own, and a note records each acknowledgement as soon as it arrives.
 */
final class RecordedMessages {
  static final int CLIENTS = 3;
  static final int MESSAGES = 300;

  private static final Logger LOG = LoggerFactory.getLogger(RecordedMessages.class);
  private static final long INTERVAL_MS = 20;

  private RecordedMessages() {}

  /** The arguments are the ports of the node. */
  public static void main(String[] arguments) {
    int status = 1;
    try {
      publishTo(
          EmbeddedNode.start(
              Path.of(System.getProperty(Recorder.DISK), RecordedWrites.NODE),
              Stream.of(arguments).map(Integer::valueOf).toList(),
              Map.of("SLUICE_enable_mqtt_service", "true")));
      Recorder.finish();
      status = 0;
    } catch (Exception | LinkageError e) {
      LOG.error("A client failed", e);
    }
    System.exit(status);
  }

  private static void publishTo(EmbeddedNode node) throws Exception {
    ScheduledExecutorService sending = Executors.newSingleThreadScheduledExecutor();
    List<Callable<Void>> readers = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      String database = database(i);
      MqttPublisher client = MqttPublisher.connect(node.mqtt());
      for (int value = 1; value <= MESSAGES; value++) {
        String payload = "{\"ts\":%d,\"v\":%d}".formatted(1_700_000_000 + value, value);
        var _ =
            sending.schedule(
                () -> {
                  client.send(database + "/d", payload);
                  return null;
                },
                INTERVAL_MS * value,
                TimeUnit.MILLISECONDS);
      }
      readers.add(
          () -> {
            for (int value = 1; value <= MESSAGES; value++) {
              client.awaitAcknowledgement();
              Recorder.note(database);
            }
            return null;
          });
    }
    for (Future<Void> reader : Executors.newCachedThreadPool().invokeAll(readers)) {
      reader.get();
    }
  }

  static String database(int client) {
    return "site" + client;
  }
}
