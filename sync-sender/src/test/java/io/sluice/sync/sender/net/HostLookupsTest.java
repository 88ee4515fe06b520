package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostLookupsTest {
  @Test
  void aPendingLookUpBlocksNoCallerAndServesAllWhoWantTheName() {
    List<Runnable> lookUps = new ArrayList<>();
    var resolver =
        new HostLookups(host -> InetAddress.getLoopbackAddress(), lookUps::add)
            .newResolver(ImmediateEventExecutor.INSTANCE);
    var first = resolver.resolve(InetSocketAddress.createUnresolved("cloud.invalid", 1));
    var second = resolver.resolve(InetSocketAddress.createUnresolved("cloud.invalid", 2));

    assertThat(resolver.resolve(InetSocketAddress.createUnresolved("127.0.0.1", 3)).isSuccess())
        .isTrue();
    assertThat(first.isDone()).isFalse();
    assertThat(lookUps).hasSize(1);
    lookUps.get(0).run();
    assertThat(first.isSuccess()).isTrue();
    assertThat(second.getNow())
        .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 2));
  }
}
