package io.sluice.datanode;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.net.HostNetwork;
import io.sluice.sync.receiver.MalformedWhiteListException;
import io.sluice.sync.receiver.WhiteList;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives from the settings which other hosts may send passwords without TLS (ADR 122). */
final class PlainLogins {
  private static final Logger LOG = LoggerFactory.getLogger(PlainLogins.class);
  private static final String KEY = ClientTlsParameters.PLAIN_LOGIN_NETWORKS.key();

  private final Settings settings;
  private final WhiteList listed;

  /**
   * @throws SettingsException naming the invalid entry of {@code plain_login_networks}
   */
  PlainLogins(Settings settings) throws SettingsException {
    this.settings = settings;
    try {
      this.listed = WhiteList.parse(String.join(",", entries(settings)));
    } catch (MalformedWhiteListException e) {
      throw new SettingsException(e.messageFor(KEY), e);
    } catch (IOException e) {
      throw new SettingsException(KEY + ": cannot find the gateway: " + e.getMessage(), e);
    }
  }

  private static List<String> entries(Settings settings) throws IOException {
    List<String> entries = new ArrayList<>();
    for (String entry : settings.get(ClientTlsParameters.PLAIN_LOGIN_NETWORKS).split(",", -1)) {
      if (entry.strip().equals("gateway")) {
        List<String> gateways = HostNetwork.gateways();
        if (gateways.isEmpty()) {
          LOG.warn("{} names the gateway, but this machine has no default route", KEY);
        }
        entries.addAll(gateways);
      } else if (!entry.strip().equals("none")) {
        entries.add(entry);
      }
    }
    return entries;
  }

  /** Returns the other hosts that need no TLS. */
  WhiteList networks() {
    return restricts(settings) ? listed : WhiteList.ALL;
  }

  /** With {@code enable_thrift_ssl}, the parameters that accept plain connections decide. */
  private static boolean restricts(Settings settings) {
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
