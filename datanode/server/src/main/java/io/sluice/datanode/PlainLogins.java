package io.sluice.datanode;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Derives from the settings whether the passwords of other hosts need TLS (ADR 122). */
final class PlainLogins {
  private PlainLogins() {}

  /** With {@code enable_thrift_ssl}, the parameters that accept plain connections decide. */
  static boolean restricts(Settings settings) {
    return !settings.get(ClientTlsParameters.CLIENT_TLS)
        && !settings.get(ClientTlsParameters.PLAIN_CLIENTS);
  }

  /** Returns whether other hosts can reach a port that takes passwords. */
  static boolean isOpen(Settings settings) {
    return !isLoopback(settings.get(Parameters.DN_RPC_ADDRESS))
        || !settings.get(Parameters.PROXY_PROTOCOL_ADDRESSES).isBlank()
        || (settings.get(MqttParameters.ENABLED) && !isLoopback(settings.get(MqttParameters.HOST)));
  }

  /** Returns the step to take if an upgrade from 0.6.0 could lock out clients without TLS. */
  static List<String> lockouts(Settings settings) {
    boolean undecided = settings.get(ClientTlsParameters.PLAIN_LOGIN_NETWORKS).isBlank();
    return isOpen(settings) && undecided && restricts(settings)
        ? List.of(
            "Clients and sensors on other hosts will need TLS to log in. In"
                + " iotdb-common.properties, set plain_login_networks to the networks of those"
                + " without TLS, or to none.")
        : List.of();
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return false;
    }
  }
}
