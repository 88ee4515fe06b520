package io.sluice.datanode;

import io.netty.handler.ssl.SslContext;
import io.sluice.common.collect.LastUsed;
import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.RestParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.net.MalformedWhiteListException;
import io.sluice.common.net.WhiteList;
import io.sluice.common.node.PlainNetworks;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.CertificateRenewal;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.join.ManagedCertificates;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.sync.sender.port.TlsContexts;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's certificate, and its trusted authorities, for connections with clients, senders and
 * receivers. A new configuration applies to new connections. Since no client can log in to run LOAD
 * CONFIGURATION once the certificate has expired, the node also looks for a renewed one by itself.
 * Thread-safe.
 */
final class NodeCertificates implements Reconfiguration.Listener, TlsContexts {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCertificates.class);

  /** Limit of cached trust stores of sinks; others are read for each connection. */
  private static final int TRUST_STORES_MAX = 100;

  private final Map<String, TlsIdentity> bySinksTrust = new LastUsed<>(TRUST_STORES_MAX);

  /**
   * Whether the HTTP port requires TLS regardless of the client port. Only a restart changes it.
   */
  private final boolean https;

  private final ManagedCertificates managed;
  private final PlainNetworks plainNetworks;
  private volatile Settings settings;
  private volatile TlsIdentity identity;
  private volatile PortSecurity port;

  /** The new identity that was checked and is to be applied next. */
  private TlsIdentity checked;

  private NodeCertificates(Settings settings, TlsIdentity identity) throws SettingsException {
    this.managed = new ManagedCertificates(settings);
    this.https = settings.get(RestParameters.ENABLED) && settings.get(RestParameters.HTTPS);
    prepareHttps(identity);
    this.settings = settings;
    this.identity = identity;
    this.port = port(settings, identity);
    this.plainNetworks = new PlainNetworks(settings);
  }

  /**
   * @throws SettingsException naming key, file and cause
   */
  static NodeCertificates open(Settings settings) throws SettingsException {
    TlsIdentity read = TlsIdentity.load(keys(settings), trust(settings));
    return new NodeCertificates(settings, read);
  }

  private static StoreFile keys(Settings settings) {
    return StoreFile.of(
        settings, ClientTlsParameters.KEY_STORE_PATH, ClientTlsParameters.KEY_STORE_PASSWORD);
  }

  private static StoreFile trust(Settings settings) {
    return StoreFile.of(
        settings, ClientTlsParameters.TRUST_STORE_PATH, ClientTlsParameters.TRUST_STORE_PASSWORD);
  }

  private PortSecurity port(Settings settings, TlsIdentity identity) throws SettingsException {
    WhiteList proxies;
    try {
      proxies = WhiteList.parse(settings.get(Parameters.PROXY_PROTOCOL_ADDRESSES));
    } catch (MalformedWhiteListException e) {
      throw new SettingsException(e.messageFor(Parameters.PROXY_PROTOCOL_ADDRESSES.key()), e);
    }
    if (!settings.get(ClientTlsParameters.CLIENT_TLS)) {
      return new PortSecurity(null, true, null, proxies, WhiteList.ALL);
    }
    prepareToListen(identity, ClientTlsParameters.CLIENT_TLS.key());
    return new PortSecurity(
        identity, settings.get(ClientTlsParameters.PLAIN_CLIENTS), null, proxies, WhiteList.ALL);
  }

  private void prepareHttps(TlsIdentity candidate) throws SettingsException {
    if (https) {
      prepareToListen(candidate, RestParameters.HTTPS.key());
    }
  }

  private void prepareToListen(TlsIdentity configured, String key) throws SettingsException {
    TlsIdentity identity = orManaged(configured);
    if (identity.subject() == null) {
      throw new SettingsException(key + "=true requires a certificate. Set key_store_path.", null);
    }
    identity.listening(); // Done now, since the first connection would do it on an event loop.
  }

  /** Looks for a renewed certificate regularly, until the lane is shut down. */
  void lookingBy(Lane lane) {
    new CertificateRenewal(this::replaceExpired, WallClock.SYSTEM).lookingBy(lane);
  }

  synchronized void replaceExpired(Instant now) throws SettingsException {
    if (identity.replaceExpired(now)) {
      bySinksTrust.clear();
      LOG.info("others see {} until {}", identity.subject(), identity.expiresAt());
    }
  }

  TlsIdentity identity() {
    return identity;
  }

  PlainNetworks plainNetworks() {
    return plainNetworks;
  }

  ManagedCertificates managed() {
    return managed;
  }

  /** Returns the identity whose expiry the node reports. */
  TlsIdentity watched() {
    return identity.subject() != null
        ? identity
        : managed.box().or(managed::server).orElse(identity);
  }

  /** Returns the client port's settings. A cluster with an authority always offers TLS. */
  PortSecurity port() {
    PortSecurity configured = port;
    TlsIdentity builtIn = managed.server().orElse(null);
    Optional<TlsIdentity> operators = operators();
    return new PortSecurity(
        operators.orElse(builtIn),
        configured.plainClients(),
        operators.isPresent() ? builtIn : null,
        configured.proxies(),
        PlainLogins.restricts(settings) ? plainNetworks.listed() : WhiteList.ALL);
  }

  /** Returns the operator's certificate, if the client port presents one. */
  Optional<TlsIdentity> operators() {
    return Optional.ofNullable(port.identity()).filter(configured -> configured.subject() != null);
  }

  /** Returns whether other hosts depend on a certificate of the built-in authority for TLS. */
  boolean needsAuthority() {
    return (operators().isEmpty() && PlainLogins.isOpen(settings))
        || !settings.get(Parameters.METRICS_TOKEN_FILE).isEmpty();
  }

  private TlsIdentity orManaged(TlsIdentity configured) {
    return configured.subject() != null ? configured : managed.server().orElse(configured);
  }

  PortSecurity httpPort() {
    return https
        ? new PortSecurity(orManaged(identity), false, null, port.proxies(), WhiteList.EMPTY)
        : port();
  }

  /**
   * The TLS settings for a sink. Its own trust store is a PEM file, or has the same password as
   * this node's.
   */
  @Override
  public synchronized SslContext context(String trustStore) throws SettingsException {
    if (trustStore.isEmpty()) {
      return identity.connecting();
    }
    TlsIdentity known = managed.forSink(trustStore).orElseGet(() -> bySinksTrust.get(trustStore));
    if (known == null) {
      known =
          identity.trusting(
              StoreFile.of(
                  ClientTlsParameters.TRUST_STORE_PATH.key(),
                  settings.belowHome(trustStore),
                  settings.get(ClientTlsParameters.TRUST_STORE_PASSWORD)));
      bySinksTrust.put(trustStore, known);
    }
    return known.connecting();
  }

  @Override
  public Optional<String> joinedTrustStore(String name) {
    return managed.boxName().filter(own -> own.equals(name)).map(own -> managed.sinkTrustStore());
  }

  @Override
  public synchronized void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    plainNetworks.reload(fresh, dryRun);
    try {
      if (dryRun) {
        checked = identity.renewed(keys(fresh), trust(fresh));
        port(fresh, checked);
        prepareHttps(checked);
      } else {
        port = port(fresh, checked);
        identity = checked;
        settings = fresh;
        bySinksTrust.clear();
      }
    } catch (SettingsException e) {
      throw new Reconfiguration.SettingsRefusedException(e.getMessage());
    }
  }
}
