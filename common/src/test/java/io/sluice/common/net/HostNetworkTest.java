package io.sluice.common.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteOrder;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostNetworkTest {
  @Test
  void findsTheGatewayOfTheDefaultRouteOnly() {
    List<String> routes =
        List.of(
            "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
            "eth0\t00000000\tFE0011AC\t0003\t0\t0\t0\t00000000\t0\t0\t0",
            "eth0\t0000000A\t020011AC\t0003\t0\t0\t0\t000000FF\t0\t0\t0",
            "ppp0\t00000000\t00000000\t0001\t0\t0\t0\t00000000\t0\t0\t0");

    assertThat(HostNetwork.gateways(routes, ByteOrder.LITTLE_ENDIAN))
        .containsExactly("172.17.0.254");
  }
}
