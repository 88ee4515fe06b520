package io.sluice.common.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.config.NodeTlsParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.net.NodeSecret;
import io.sluice.common.net.NodeTls;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.CertificateRenewal;
import io.sluice.common.tls.CertificateWatch;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * By what the nodes of a cluster know each other: read from files, and again when they are renewed.
 * Once this node's certificate has expired, no other node can tell it to read another, so it looks
 * for one itself. Thread-safe.
 */
public final class ClusterCertificates implements AutoCloseable, Reconfiguration.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterCertificates.class);

  private final Settings settings;
  private final NodeTls tls;

  /** Null without TLS, as the next. */
  private final TlsIdentity identity;

  private final CertificateWatch watch;

  private final Lane checks = Lane.serial("certificate-expiry");

  private ClusterCertificates(Settings settings, NodeSecret secret, WallClock clock)
      throws SettingsException {
    this.settings = settings;
    NodeTls.Use use = use(settings);
    if (use == NodeTls.Use.OFF) {
      tls = new NodeTls(use, null, secret);
      identity = null;
      watch = null;

      return;
    }
    identity = TlsIdentity.load(keys(), trust());
    tls = new NodeTls(use, identity, secret);

    watch = new CertificateWatch(() -> identity, clock).lookingBy(checks);
    new CertificateRenewal(this::replaceExpired, clock).lookingBy(checks);
  }

  /**
   * LOAD CONFIGURATION renews them from now on. Nothing is written.
   *
   * @param roles of the process
   * @throws NodeStartException naming parameter, file and cause when they cannot be used
   */
  public static ClusterCertificates open(
      Reconfiguration reconfiguration, List<String> roles, Map<String, String> environment)
      throws NodeStartException, IOException {
    Settings settings = reconfiguration.running();
    NodeSecret secret = new SecretSources(settings, environment).forRoles(roles);
    try {
      ClusterCertificates opened = new ClusterCertificates(settings, secret, WallClock.SYSTEM);
      reconfiguration.onReload(opened);
      return opened;
    } catch (SettingsException e) {
      throw new NodeStartException(e.getMessage(), e);
    }
  }

  private static NodeTls.Use use(Settings settings) {
    return switch (settings.get(NodeTlsParameters.ENABLE_INTERNAL_SSL)) {
      case "optional" -> NodeTls.Use.OPTIONAL;
      case "preferred" -> NodeTls.Use.PREFERRED;
      case "true" -> NodeTls.Use.REQUIRED;
      default -> NodeTls.Use.OFF;
    };
  }

  private StoreFile keys() throws SettingsException {
    return store(NodeTlsParameters.KEY_STORE, NodeTlsParameters.KEY_STORE_PASSWORD);
  }

  private StoreFile trust() throws SettingsException {
    return store(NodeTlsParameters.TRUST_STORE, NodeTlsParameters.TRUST_STORE_PASSWORD);
  }

  private StoreFile store(Parameter<String> path, Parameter<String> password)
      throws SettingsException {
    if (settings.get(path).isEmpty()) {
      throw new SettingsException(
          path.key()
              + " is not set, but "
              + NodeTlsParameters.ENABLE_INTERNAL_SSL.key()
              + " is "
              + settings.get(NodeTlsParameters.ENABLE_INTERNAL_SSL),
          null);
    }
    return StoreFile.of(settings, path, password);
  }

  /** How this node speaks to the others. */
  public NodeTls tls() {
    return tls;
  }

  /** Shows for how long the others will know this node. */
  public void countDownIn(MeterRegistry registry) {
    Gauge.builder(
            "sluice.internal.certificate.seconds.left", this, ClusterCertificates::secondsLeft)
        .register(registry);
  }

  /** Returns the time until the certificate expires, or NaN without TLS. */
  public double secondsLeft() {
    return watch == null ? Double.NaN : watch.secondsLeft();
  }

  @Override
  public void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    if (identity == null) {
      return;
    }
    try {
      if (dryRun) {
        identity.renewed(keys(), trust());
      } else {
        identity.reload();
        sayWhoseItIs();
      }
    } catch (SettingsException e) {
      throw new Reconfiguration.SettingsRefusedException(e.getMessage());
    }
  }

  private void sayWhoseItIs() {
    LOG.info("other nodes see {} until {}", identity.subject(), identity.expiresAt());
  }

  private void replaceExpired(Instant now) throws SettingsException {
    if (identity.replaceExpired(now)) {
      sayWhoseItIs();
    }
  }

  @Override
  public void close() {
    checks.shutdownNow();
  }
}
