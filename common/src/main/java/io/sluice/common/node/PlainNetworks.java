package io.sluice.common.node;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.net.HostNetwork;
import io.sluice.common.net.MalformedWhiteListException;
import io.sluice.common.net.WhiteList;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hosts in {@code plain_login_networks}, which need no TLS (ADR 122). Thread-safe. */
public final class PlainNetworks implements Reconfiguration.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(PlainNetworks.class);
  private static final String KEY = ClientTlsParameters.PLAIN_LOGIN_NETWORKS.key();

  private volatile WhiteList listed;

  /** The list that was checked and is to be applied next. */
  private WhiteList checked;

  /**
   * Reads the list.
   *
   * @throws SettingsException naming the invalid entry
   */
  public PlainNetworks(Settings settings) throws SettingsException {
    listed = read(settings);
  }

  private static WhiteList read(Settings settings) throws SettingsException {
    try {
      return WhiteList.parse(String.join(",", entries(settings)));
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

  public WhiteList listed() {
    return listed;
  }

  public boolean allows(InetAddress address) {
    return listed.allows(address);
  }

  @Override
  public synchronized void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    try {
      if (dryRun) {
        checked = read(fresh);
      } else {
        listed = checked;
      }
    } catch (SettingsException e) {
      throw new Reconfiguration.SettingsRefusedException(e.getMessage());
    }
  }
}
