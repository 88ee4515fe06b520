package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.Settings;
import io.sluice.datanode.rpc.PortSecurity;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private PortSecurity port(String lines) throws Exception {
    return NodeCertificates.open(settings(lines)).port();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                        | 198.51.100.7 | false
          ''                                        | 2001:db8::7  | false
          ''                                        | 127.0.0.2    | true
          plain_login_networks=none                 | 198.51.100.7 | false
          plain_login_networks=gateway              | 198.51.100.7 | false
          plain_login_networks=gateway,198.51.100.7 | 198.51.100.7 | true
          plain_login_networks=198.51.100.0/25      | 198.51.100.200 | false
          thrift_ssl_accept_plain_clients=true      | 198.51.100.7 | true
          """)
  void decidesWhoNeedsTls(String lines, String peer, boolean plain) throws Exception {
    PortSecurity port = port(lines);

    assertThat(port.passwordRefusal(InetAddress.getByName(peer), false).isEmpty()).isEqualTo(plain);
    assertThat(port.passwordRefusal(InetAddress.getByName(peer), true)).isEmpty();
  }

  @Test
  void everyAddressOfThisMachineNeedsNoTls() throws Exception {
    PortSecurity port = port("");

    assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
        .allMatch(address -> port.passwordRefusal(address, false).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "enable_mqtt_service=true, false",
    "dn_rpc_address=0.0.0.0, true",
    "metrics_token_file=token, true",
    "enable_mqtt_service=true mqtt_host=0.0.0.0, true",
    "proxy_protocol_addresses=127.0.0.1, true"
  })
  void onlyANodeThatOtherHostsReachCreatesAnAuthority(String lines, boolean needed)
      throws Exception {
    assertThat(NodeCertificates.open(settings(lines)).needsAuthority()).isEqualTo(needed);
  }

  @Test
  void namesAnInvalidNetwork() {
    assertThatThrownBy(() -> port("plain_login_networks=office"))
        .hasMessageContainingAll("plain_login_networks", "office");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                          | 0
          dn_rpc_address=0.0.0.0                                      | 1
          mqtt_host=0.0.0.0                                           | 0
          proxy_protocol_addresses=127.0.0.1                          | 1
          mqtt_host=0.0.0.0 enable_mqtt_service=true                  | 1
          dn_rpc_address=0.0.0.0 plain_login_networks=none            | 0
          dn_rpc_address=0.0.0.0 enable_thrift_ssl=true               | 0
          dn_rpc_address=0.0.0.0 thrift_ssl_accept_plain_clients=true | 0
          """)
  void holdsBackAnUpgradeUntilTheOperatorHasDecided(String lines, int texts) throws Exception {
    Settings settings = settings(lines);

    assertThat(PlainLogins.lockouts(settings))
        .hasSize(texts)
        .allMatch(text -> text.contains("plain_login_networks") && text.length() < 250);
  }
}
