package io.sluice.datanode.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyncWindowTest {
  private static final int WINDOW_MS = 250;

  @ParameterizedTest
  @CsvSource({
    // clients, messages in flight, messages in a burst, interval, jitter, syncs per second
    "1, 1000, 1, 1, 0, 5",
    "1, 1000, 1, 1, 15, 5",
    "1, 1000, 1, 10, 0, 5",
    "1, 1000, 1, 10, 8, 5",
    "1, 1000, 1, 100, 5, 5",
    "1, 1000, 50, 50, 5, 5",
    "1, 20, 1, 10, 1, 12",
    "1, 10, 1, 10, 1, 24",
    "10, 20, 1, 100, 3, 7",
    "25, 1, 1, 250, 3, 12",
    "20, 20, 1, 200, 3, 12",
    "15, 20, 1, 150, 3, 12",
    "50, 20, 1, 500, 3, 7",
    "100, 1, 1, 1000, 10, 5",
    "100, 20, 10, 1000, 10, 5"
  })
  void publishersOnAScheduleShareSyncs(
      int clients, int inFlight, int burst, int intervalMs, int jitterMs, int syncsPerSecond) {
    var site = new SimulatedPublishers(WINDOW_MS);
    var random = new Random(1);
    for (int i = 0; i < clients; i++) {
      var client = site.connect(inFlight, 0);
      site.after(
          (long) i * intervalMs / clients,
          () ->
              site.every(
                  intervalMs,
                  () -> site.after(random.nextInt(jitterMs + 1), () -> client.publish(burst))));
    }
    site.run(5).run(60);
    assertThat(site.syncs).isLessThanOrEqualTo(60 * syncsPerSecond);
    assertThat(site.acknowledged).isGreaterThan(59_500 * clients * burst / intervalMs);
    assertThat(site.longestWaitMs).isLessThanOrEqualTo(WINDOW_MS);
    assertThat(site.reads).isLessThan(60 * 120);
  }

  private static void assertKeepsUp(Consumer<SimulatedPublishers> load) {
    var with = new SimulatedPublishers(WINDOW_MS);
    var without = new SimulatedPublishers(0);
    load.accept(with);
    load.accept(without);
    assertThat(with.run(60).acknowledged)
        .isGreaterThanOrEqualTo(without.run(60).acknowledged * 96 / 100);
    assertThat(without.forcedSyncs).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1,0", "2,0", "10,0", "20,0", "21,1", "1,30", "10,5", "21,30", "20,100", "100,10"})
  void aPublisherAtItsLimitKeepsItsRate(int inFlight, int roundTripMs) {
    assertKeepsUp(site -> site.connect(inFlight, roundTripMs).publish(10_000_000));
  }

  @ParameterizedTest
  @CsvSource({"1,1", "1,10", "1,50", "1,100", "1,200", "5,0", "50,0", "50,20", "20,100"})
  void aPublisherThatWaitsAndThenSleepsKeepsItsRate(int messagesMax, int sleepMs) {
    assertKeepsUp(
        site -> {
          var random = new Random(1);
          var client = site.connect(1_000, 0);
          client.whenAcknowledged =
              () -> site.after(sleepMs, () -> client.publish(1 + random.nextInt(messagesMax)));
          client.publish(1);
        });
  }

  @ParameterizedTest
  @CsvSource({"1,100,1", "1,249,1", "10,100,5", "20,200,10"})
  void aSuddenLoadDoesNotFillTheQueueOfABroker(int inFlight, int formerIntervalMs, int burst) {
    var site = new SimulatedPublishers(WINDOW_MS);
    var broker = site.connect(inFlight, 0);
    site.every(formerIntervalMs, () -> broker.publish(1));
    site.run(10).every(3, () -> broker.publish(burst));
    assertThat(site.run(30).longestBacklog).isLessThan(500);
    assertThat(site.forcedSyncs).isGreaterThan(30 * 100);
  }

  @Test
  void neitherRareMessagesNorThoseOfNewConnectionsWait() {
    var site = new SimulatedPublishers(WINDOW_MS);
    var rare = site.connect(1, 0);
    site.every(1_000, () -> rare.publish(1));
    assertThat(site.run(10).longestWaitMs).isZero();

    var shell = new SimulatedPublishers(WINDOW_MS);
    shell.every(10, () -> shell.connect(1, 0).publish(1));
    assertThat(shell.run(10).longestWaitMs).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "3,1,0,0",
    "30,1,0,0",
    "30,1,20,0",
    "30,10,5,0",
    "300,1,1,0",
    "30,1,0,10",
    "30,10,20,100",
    "30,1,5,200",
    "30,1,5,1000"
  })
  void aGatewayThatWaitsAtEachOfItsConnectionsKeepsItsRate(
      int connections, int burst, int sleepMs, int otherIntervalMs) {
    assertKeepsUp(
        site -> {
          if (otherIntervalMs > 0) {
            var stream = site.connect(1_000, 0);
            site.every(otherIntervalMs, () -> stream.publish(1));
          }
          var devices = Stream.generate(() -> site.connect(20, 0)).limit(connections).toList();
          for (int i = 0; i < connections; i++) {
            var next = devices.get((i + 1) % connections);
            devices.get(i).whenAcknowledged = () -> site.after(sleepMs, () -> next.publish(burst));
          }
          site.after(3_000, () -> devices.get(0).publish(burst));
        });
  }

  @Test
  void unrelatedClientsOfOneHostStillShareSyncs() {
    var site = new SimulatedPublishers(WINDOW_MS);
    var random = new Random(1);
    for (int i = 0; i < 100; i++) {
      var client = site.connect(1, 0);
      site.after(random.nextInt(1_000), () -> site.every(1_000, () -> client.publish(1)));
    }
    assertThat(site.run(5).run(60).syncs).isLessThan(60 * 10);
  }
}
