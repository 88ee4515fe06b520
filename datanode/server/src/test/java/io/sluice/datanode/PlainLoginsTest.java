package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.sync.receiver.WhiteList;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainLoginsTest {
  @TempDir Path home;

  private Settings settings(String lines) throws Exception {
    Files.writeString(home.resolve("iotdb-common.properties"), lines.replace(' ', '\n'));
    return Settings.read(home, home, Map.of());
  }

  private PortSecurity port(String lines, boolean cloud) throws Exception {
    WhiteList networks = new PlainLogins(settings(lines)).networks(cloud);
    return new PortSecurity(null, true, null, WhiteList.EMPTY, networks);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                        | false | 198.51.100.7 | true
          ''                                        | false | 2001:db8::7  | true
          ''                                        | true  | 198.51.100.7 | false
          ''                                        | true  | 2001:db8::7  | false
          ''                                        | true  | 127.0.0.2    | true
          remote_logins_need_tls=true               | false | 198.51.100.7 | false
          plain_login_networks=none                 | true  | 198.51.100.7 | false
          plain_login_networks=gateway              | true  | 198.51.100.7 | false
          plain_login_networks=gateway,198.51.100.7 | true  | 198.51.100.7 | true
          plain_login_networks=198.51.100.0/25      | true  | 198.51.100.200 | false
          thrift_ssl_accept_plain_clients=true      | true  | 198.51.100.7 | true
          """)
  void decidesWhoNeedsTls(String lines, boolean cloud, String peer, boolean plain)
      throws Exception {
    PortSecurity port = port(lines, cloud);

    assertThat(port.passwordRefusal(InetAddress.getByName(peer), false).isEmpty()).isEqualTo(plain);
    assertThat(port.passwordRefusal(InetAddress.getByName(peer), true)).isEmpty();
  }

  @Test
  void everyAddressOfThisMachineNeedsNoTls() throws Exception {
    PortSecurity port = port("", true);

    assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
        .allMatch(address -> port.passwordRefusal(address, false).isEmpty());
  }

  @Test
  void namesAnInvalidNetwork() {
    assertThatThrownBy(() -> port("plain_login_networks=office", false))
        .hasMessageContainingAll("plain_login_networks", "office");
  }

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dn_rpc_address=0.0.0.0                                      | false | 0
          dn_rpc_address=0.0.0.0 remote_logins_need_tls=true          | false | 1
          dn_rpc_address=0.0.0.0                                      | true  | 1
          mqtt_host=0.0.0.0                                           | true  | 0
          proxy_protocol_addresses=127.0.0.1                          | true  | 1
          mqtt_host=0.0.0.0 enable_mqtt_service=true                  | true  | 1
          dn_rpc_address=0.0.0.0 plain_login_networks=none            | true  | 0
          dn_rpc_address=0.0.0.0 enable_thrift_ssl=true               | true  | 0
          dn_rpc_address=0.0.0.0 thrift_ssl_accept_plain_clients=true | true  | 0
          """)
  void holdsBackAnUpgradeUntilTheOperatorHasDecided(String lines, boolean cloud, int texts)
      throws Exception {
    Settings settings = settings(lines);
    if (cloud) {
      Path system = Files.createDirectories(settings.folder(Parameters.DN_SYSTEM_DIR));
      Files.createFile(system.resolve("authority.pem"));
    }

    assertThat(PlainLogins.lockouts(settings))
        .hasSize(texts)
        .allMatch(text -> text.contains("plain_login_networks") && text.length() < 250);
  }
}
