package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.DropBytes;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.sender.config.RepeatableDrops;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DropExchangeTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);
  private static final Frame.DropsMissing DONE = new Frame.DropsMissing(List.of(), "");

  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new DropExchange(
              new PipeDrops(
                  CLUSTER,
                  1,
                  PathPrefix.parse("root.site"),
                  pipe ->
                      List.of(
                          new RepeatableDrops.Drop(
                              new DeliveredDrop(
                                  1,
                                  0,
                                  REGION,
                                  "root.a",
                                  0,
                                  9,
                                  new DropBytes(ByteBuffer.allocate(1))),
                              List.of())))));

  private static Frame.Hello hello(String database) {
    return new Frame.Hello(
        new Source(CLUSTER, CLUSTER), "p", 1, 0, database, 0, true, 1, EpochHistory.EMPTY, 0);
  }

  private static Frame.Heartbeat heartbeat(PipeCondition.State state) {
    return new Frame.Heartbeat(new PipeCondition(state, "", Optional.empty()));
  }

  private void greet(int version) {
    channel.freezeTime();
    channel.writeInbound(new Frame.Greeting(version, CLUSTER));
    channel.inboundMessages().clear();
  }

  private List<Object> sent() {
    List<Object> frames = List.copyOf(channel.outboundMessages());
    channel.outboundMessages().clear();
    return frames;
  }

  private List<Object> send(Frame frame) {
    channel.writeOutbound(frame);
    return sent();
  }

  private List<Object> receive(Frame frame) {
    channel.writeInbound(frame);
    return sent();
  }

  @Test
  void helloOfASuccessorWaitsUntilTheDropIsRepeated() {
    greet(Opening.VERSION_5);
    assertThat(send(hello("root.site.a.b")))
        .containsExactly(
            new Frame.Drops(CLUSTER, 1, List.of(new Frame.DropId(REGION, "root.site.a", 9))));
    channel.advanceTimeBy(1, TimeUnit.HOURS);
    channel.runPendingTasks();
    assertThat(receive(new Frame.DropsMissing(List.of(REGION), "")))
        .singleElement()
        .isInstanceOf(Frame.RepeatDrop.class);
    assertThat(receive(DONE)).containsExactly(hello("root.site.a.b"));
  }

  @Test
  void helloIsRefusedIfTheDropCannotBeChecked() {
    greet(Opening.VERSION_5);
    send(hello("root.site.a"));
    assertThat(receive(new Frame.DropsMissing(List.of(), "no leader"))).isEmpty();
    assertThat(channel.<Frame.Refused>readInbound().text()).endsWith("no leader");
  }

  @Test
  void otherDatabasesAndStoppedPipesListNothing() {
    greet(Opening.VERSION_5);
    assertThat(send(hello("root.site.ab"))).containsExactly(hello("root.site.ab"));
    assertThat(send(heartbeat(PipeCondition.State.STOPPED)))
        .containsExactly(heartbeat(PipeCondition.State.STOPPED));
  }

  @Test
  void olderReceiverGetsNoList() {
    greet(Opening.VERSION_4);
    assertThat(send(hello("root.site.a"))).containsExactly(hello("root.site.a"));
  }

  @Test
  void heartbeatsContinueAndListTheDropsUntilTheyAreConfirmed() {
    Frame heartbeat = heartbeat(PipeCondition.State.CURRENT);
    greet(Opening.VERSION_5);
    assertThat(send(heartbeat)).singleElement().isInstanceOf(Frame.Drops.class);
    assertThat(receive(new Frame.DropsMissing(List.of(), "no leader"))).containsExactly(heartbeat);

    assertThat(send(heartbeat)).singleElement().isInstanceOf(Frame.Drops.class);
    channel.advanceTimeBy(DropExchange.HEARTBEAT_DELAY_MS_MAX, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
    assertThat(sent()).containsExactly(heartbeat);
    assertThat(receive(DONE)).isEmpty();

    assertThat(send(heartbeat)).containsExactly(heartbeat);
  }
}
